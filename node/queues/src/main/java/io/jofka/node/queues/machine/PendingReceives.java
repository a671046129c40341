package io.jofka.node.queues.machine;

import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.AckResult;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The requests that wait for records of one queue. They are served in the order of their arrival. */
final class PendingReceives<T> {
    /** How long even a request without a wait time may wait for the first scan, before which no record is known. */
    private static final int FIRST_SCAN_MS = 1_000;

    private record Waiting<T>(T ticket, Exchange request, List<AckResult> results, long deadlineMs, long wantedMs) {}

    private final QueueState queue;
    private final Map<Long, Waiting<T>> byLock = new LinkedHashMap<>();
    private final TreeSet<Waiting<T>> byDeadline =
            new TreeSet<>(Comparator.<Waiting<T>>comparingLong(Waiting::deadlineMs)
                    .thenComparingLong(one -> one.request.getLockId()));

    /** Whether requests may be waiting for the first scan only. */
    private boolean awaitsScan;

    PendingReceives(QueueState queue) {
        this.queue = queue;
    }

    /** @param results of the request's acknowledgements */
    void add(T ticket, Exchange request, List<AckResult> results, ClockReading now, List<Effects.Reply<T>> replies) {
        Waiting<T> earlier = byLock.get(request.getLockId());
        if (earlier != null) {
            reply(earlier, List.of(), replies);
        }
        boolean unscanned = !isScanned();
        awaitsScan |= unscanned;
        long wantedMs = now.ms() + request.getWaitMs();
        Waiting<T> waiting = new Waiting<>(
                ticket,
                request,
                results,
                unscanned ? Math.max(wantedMs, now.ms() + FIRST_SCAN_MS) : wantedMs,
                wantedMs);
        if (queue.open.hasLock(request.getLockId())) {
            List<InFlightRange> same = queue.open.locks.stream()
                    .filter(run -> run.lock.id() == request.getLockId() && run.timeMs > now.wallMs())
                    .toList();
            reply(waiting, same, replies);
        } else {
            byLock.put(request.getLockId(), waiting);
            byDeadline.add(waiting);
        }
    }

    private boolean isScanned() {
        for (PartitionState partition : queue.roundRobin) {
            if (!partition.wasScanned) {
                return false;
            }
        }
        return true;
    }

    /** Answers those that get records, and those whose time is over. */
    void serve(ClockReading now, List<Effects.Reply<T>> replies) {
        Iterator<Waiting<T>> all = byLock.values().iterator();
        while (all.hasNext() && Acquisition.isPossible(queue)) {
            Waiting<T> waiting = all.next();
            if (queue.deliveriesLeft(waiting.request, now.wallMs()) <= 0) {
                continue;
            }
            List<InFlightRange> locked = Acquisition.of(queue, waiting.request, now.wallMs());
            if (!locked.isEmpty()) {
                all.remove();
                reply(waiting, locked, replies);
            }
        }
        if (awaitsScan && isScanned()) {
            awaitsScan = false;
            byLock.values().stream()
                    .filter(waiting -> waiting.wantedMs <= now.ms())
                    .toList()
                    .forEach(waiting -> reply(waiting, List.of(), replies));
        }
        while (deadlineMs() <= now.ms()) {
            reply(byDeadline.first(), List.of(), replies);
        }
    }

    private void reply(Waiting<T> waiting, List<InFlightRange> locked, List<Effects.Reply<T>> replies) {
        byLock.remove(waiting.request.getLockId());
        byDeadline.remove(waiting);
        Reply.Builder reply = Reply.newBuilder().addAllResults(waiting.results);
        locked.forEach(run -> reply.addRanges(run.range()));
        replies.add(new Effects.Reply<>(waiting.ticket, new Outcome.Ok<>(reply.build())));
    }

    /** Answers the requests that a member has sent through a node. */
    void cancel(long holder, int node, List<Effects.Reply<T>> replies) {
        byLock.values().stream()
                .filter(waiting -> waiting.request.getHolder() == holder && waiting.request.getNode() == node)
                .toList()
                .forEach(waiting -> reply(waiting, List.of(), replies));
    }

    long deadlineMs() {
        return byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.first().deadlineMs;
    }

    List<T> tickets() {
        return byLock.values().stream().map(Waiting::ticket).toList();
    }
}
