package io.jofka.node.lab;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.common.EventSink;
import io.jofka.node.lab.ActiveFaults.Active;
import io.jofka.node.lab.proto.ActiveFault;
import io.jofka.node.lab.proto.LabRequest;
import io.jofka.node.lab.proto.LabResponse;
import io.jofka.node.lab.proto.StartFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Carries out on this node what callers of any node request, and publishes events about it. Every node keeps a record
 * of a pause, since a suspended node cannot report it. Thread-safe.
 */
final class LocalLab {
    private final int self;
    private final ActiveFaults faults;
    private final ProcessFaults process;
    private final EventSink events;
    private final EventSink localEvents;
    private final Runnable healed;
    private volatile @Nullable BitFlips flips;

    /**
     * @param events for the readers of all nodes
     * @param localEvents for the readers of this node only
     * @param healed called when faults have ended
     */
    LocalLab(
            int self,
            ActiveFaults faults,
            ProcessFaults process,
            EventSink events,
            EventSink localEvents,
            Runnable healed) {
        this.self = self;
        this.faults = faults;
        this.process = process;
        this.events = events;
        this.localEvents = localEvents;
        this.healed = healed;
    }

    /** Called before the node answers requests. */
    void flipBitsWith(BitFlips logs) {
        flips = logs;
    }

    /** Handles a request of another node; fails if it cannot be read. */
    CompletableFuture<byte[]> handle(int from, byte[] request) {
        try {
            return CompletableFuture.completedFuture(
                    execute(LabRequest.parseFrom(request)).toByteArray());
        } catch (InvalidProtocolBufferException e) {
            return CompletableFuture.failedFuture(new IllegalArgumentException("invalid request to the failure lab"));
        }
    }

    LabResponse execute(LabRequest request) {
        return switch (request.getWhatCase()) {
            case BEGIN -> begin(request.getBegin());
            case END -> report(end(LabWire.scope(request.getEnd())), "");
            case KILL -> kill();
            case PAUSE_MS -> pause(request.getPauseMs());
            case FLIP_BIT -> report(0, Objects.requireNonNull(flips).flip());
            case CHECK_COPY -> Objects.requireNonNull(flips).check(request.getCheckCopy());
            case TELL -> report(0, "");
            case WHAT_NOT_SET -> report(0, "node " + self + " runs a version that does not support this request");
        };
    }

    private boolean isInvalidTtl(long ttlMs) {
        return ttlMs < 1 || ttlMs > 1_000L * LabConfig.MAX_TTL_SECONDS;
    }

    private LabResponse begin(StartFaults begin) {
        List<InjectedFault> requested = new ArrayList<>();
        for (ActiveFault what : begin.getWhatList()) {
            LabWire.of(what).ifPresent(requested::add);
        }
        if (requested.size() < begin.getWhatCount() || isInvalidTtl(begin.getTtlMs())) {
            return report(0, "node " + self + " runs a version that does not support this fault");
        }
        return begin(requested, begin.getTtlMs());
    }

    private LabResponse begin(List<InjectedFault> requested, long ttlMs) {
        if (!faults.begin(requested, ttlMs)) {
            return report(0, "node " + self + " already has " + LabConfig.MAX_FAULTS + " faults");
        }
        requested.forEach(fault -> publish(fault, "lab.begun", " for " + (ttlMs + 999) / 1_000 + " s"));
        return report(0, "");
    }

    private int end(InjectedFault.Scope scope) {
        List<InjectedFault> ended = faults.end(scope);
        ended.forEach(fault -> publish(fault, "lab.healed", " ended"));
        if (ended.contains(InjectedFault.paused(self))) {
            process.resumed();
        }
        if (!ended.isEmpty()) {
            healed.run();
        }
        return ended.size();
    }

    private LabResponse kill() {
        events.publish(
                "lab.killed",
                "Failure lab: node " + self + " is killed with kill -9.",
                Map.of("node", self, "afterMs", ProcessFaults.GRACE_MS));
        process.kill();
        return report(0, "");
    }

    private LabResponse pause(long ttlMs) {
        if (!process.canPause()) {
            return report(0, "node " + self + " cannot be paused, because it is embedded in another program");
        }
        if (isInvalidTtl(ttlMs)) {
            return report(0, "node " + self + " cannot be paused for " + ttlMs + " ms");
        }
        LabResponse report = begin(List.of(InjectedFault.paused(self)), ttlMs);
        if (report.getRefused().isEmpty()) {
            process.pause(ttlMs);
        }
        return report;
    }

    /** Reports expired faults; called about once a second. Faults end on time without it. */
    void sweep() {
        List<InjectedFault> expired = faults.sweep();
        expired.forEach(fault -> publish(fault, "lab.expired", " expired"));
        if (!expired.isEmpty()) {
            healed.run();
        }
    }

    private void publish(InjectedFault fault, String type, String end) {
        String message = fault.describe();
        Map<String, Object> details = new TreeMap<>(Map.of("verb", fault.kind().verb(), "node", fault.node()));
        if (fault.to() != InjectedFault.NO_NODE) {
            details.put("to", fault.to());
        }
        boolean pause = fault.kind() == InjectedFault.Kind.PAUSE;
        if (pause) {
            details.put("afterMs", ProcessFaults.GRACE_MS);
        }
        // every node has a record of a pause, and publishes it to its own readers
        (pause ? localEvents : events).publish(type, "Failure lab: " + message + end + ".", details);
    }

    private LabResponse report(int ended, String rejected) {
        LabResponse.Builder report = LabResponse.newBuilder().setEnded(ended).setRefused(rejected);
        for (Active active : faults.active()) {
            report.addActive(LabWire.of(active.fault(), faults.leftMs(active)));
        }
        return report.build();
    }
}
