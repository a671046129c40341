package io.jofka.node.live.monitor;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.common.Clock;
import io.jofka.node.live.events.Event;
import io.jofka.node.live.events.EventCodec;
import io.jofka.node.live.feed.ChangeSignal;
import io.jofka.node.live.feed.ItemBuffer;
import io.jofka.node.live.proto.Load;
import io.jofka.node.live.proto.NodeReportRequest;
import io.jofka.node.live.proto.NodeReportResponse;
import io.jofka.node.live.proto.NodeStats;
import io.jofka.node.live.proto.RecordFlow;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reports the events and measurements of this node to the others. Thread-safe; a response is delayed until there is
 * something to report.
 */
public final class NodeReportServer {
    private static final int MAX_WAIT_MS = 10_000;
    private static final int MAX_EVENTS = 500;
    /** Number of intervals for which flow counts are kept for readers of other nodes. */
    private static final int MAX_COUNTS = 20;

    private static final long WATCHED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long incarnation;
    private final ItemBuffer<Event> events;
    private final ChangeSignal changes;
    private final Clock clock;
    private final ItemBuffer<List<RecordFlow>> flows = new ItemBuffer<>(0, MAX_COUNTS, Long.MAX_VALUE, _ -> 0);
    private volatile Load load = Load.getDefaultInstance();
    private final AtomicLong loadId = new AtomicLong();
    private volatile NodeStats stats = NodeStats.getDefaultInstance();
    private final AtomicLong statsId = new AtomicLong();
    private volatile long flowRequestedNanos;
    private volatile long loadRequestedNanos;
    private volatile Runnable firstLoadRequest = () -> {};

    /** @param incarnation identifies this incarnation of the node; never 0 */
    public NodeReportServer(long incarnation, ItemBuffer<Event> events, ChangeSignal changes, Clock clock) {
        this.incarnation = incarnation;
        this.events = events;
        this.changes = changes;
        this.clock = clock;
        this.flowRequestedNanos = clock.nanos() - 2 * WATCHED_NANOS;
        this.loadRequestedNanos = flowRequestedNanos;
    }

    /** Sets the latest load of this node; called by one thread. */
    void load(Load newestLoad) {
        load = newestLoad;
        loadId.incrementAndGet();
        changes.signal();
    }

    /** Sets the latest statistics, without waking requests; called by one thread. */
    void stats(NodeStats newestStats) {
        stats = newestStats;
        statsId.incrementAndGet();
    }

    void flows(List<RecordFlow> newFlows) {
        flows.add(newFlows);
        changes.signal();
    }

    /** Whether another node has requested flow counts recently. */
    boolean isFlowWanted() {
        return clock.nanos() - flowRequestedNanos < WATCHED_NANOS;
    }

    /** Whether another node has recently requested the load every second. */
    boolean isLoadWanted() {
        return clock.nanos() - loadRequestedNanos < WATCHED_NANOS;
    }

    /** Sets what to call when {@link #isLoadWanted} becomes true; it must not block. */
    void whenLoadIsWanted(Runnable listener) {
        firstLoadRequest = listener;
    }

    public CompletableFuture<byte[]> response(byte[] bytes) {
        NodeReportRequest request;
        try {
            request = NodeReportRequest.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("invalid request for a node report", e);
        }
        if (request.getFlow()) {
            flowRequestedNanos = clock.nanos();
        }
        if (request.getLoad()) {
            boolean first = !isLoadWanted();
            loadRequestedNanos = clock.nanos();
            if (first) {
                firstLoadRequest.run();
            }
        }
        long deadline = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(Math.clamp(request.getWaitMs(), 0, MAX_WAIT_MS));
        try {
            while (true) {
                long seen = changes.count();
                NodeReportResponse report = report(request);
                long leftMs = TimeUnit.NANOSECONDS.toMillis(deadline - clock.nanos());
                if (report.getEventsCount() > 0 || report.hasLoad() || report.getFlowsCount() > 0 || leftMs <= 0) {
                    return CompletableFuture.completedFuture(report.toByteArray());
                }
                changes.await(seen, leftMs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.completedFuture(report(request).toByteArray());
        }
    }

    /**
     * A new caller gets no old events; one that knows an earlier incarnation of this node gets all events of this one.
     */
    private NodeReportResponse report(NodeReportRequest request) {
        boolean known = request.getIncarnation() == incarnation;
        long eventsAfter = known ? request.getEventsAfter() : request.getIncarnation() == 0 ? events.lastId() : 0;
        ItemBuffer.Chunk<Event> newEvents = events.read(eventsAfter, MAX_EVENTS, _ -> true);
        NodeReportResponse.Builder report =
                NodeReportResponse.newBuilder().setIncarnation(incarnation).setLastEvent(newEvents.lastId());
        newEvents.items().forEach(item -> report.addEvents(EventCodec.of(item.value())));
        long newestLoad = loadId.get();
        report.setLastLoad(newestLoad);
        if (newestLoad > 0 && (!known || newestLoad > request.getLoadAfter())) {
            report.setLoad(load);
        }
        long newestStats = statsId.get();
        report.setLastStats(newestStats);
        if (newestStats > 0 && (!known || newestStats > request.getStatsAfter())) {
            report.setStats(stats);
        }
        if (request.getFlow()) {
            long flowAfter = known ? request.getFlowAfter() : flows.lastId();
            ItemBuffer.Chunk<List<RecordFlow>> newFlows = flows.read(flowAfter, MAX_COUNTS, _ -> true);
            report.setLastFlow(newFlows.lastId());
            newFlows.items().forEach(item -> report.addAllFlows(item.value()));
        } else {
            report.setLastFlow(flows.lastId());
        }
        return report.build();
    }
}
