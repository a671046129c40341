package io.jofka.node.live.metrics;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.TrafficListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the records and bytes that pass through this node. Totals are always counted; the routes that records take are
 * counted only while they are being watched, which costs one more map lookup per request. Thread-safe.
 */
public final class TrafficMeter implements TrafficListener {
    /** Records on further routes are counted as left out. */
    private static final int MAX_ROUTES = 5_000;

    /** A route without records for this many samples is dropped. */
    private static final int MAX_IDLE = 40;

    static final String PRODUCE = "produce";
    static final String FETCH = "fetch";
    static final String REPLICATE = "replicate";

    final LongAdder producedRecords = new LongAdder();
    final LongAdder producedBytes = new LongAdder();
    final LongAdder fetchedRecords = new LongAdder();
    final LongAdder fetchedBytes = new LongAdder();
    final LongAdder failedProduces = new LongAdder();
    final LatencyHistogram latencies = new LatencyHistogram();
    private final Map<Route, Sum> routes = new ConcurrentHashMap<>();
    private final LongAdder leftOut = new LongAdder();
    private volatile boolean countRoutes;

    /** {@code peer} is the follower for replication, otherwise -1. */
    record Route(String kind, TopicPartition partition, int peer, String client, String group) {}

    record RouteCount(Route route, long records, long bytes) {}

    private static final class Sum {
        private final LongAdder records = new LongAdder();
        private final LongAdder bytes = new LongAdder();
        /** Used only by the thread that calls {@link #take}. */
        private int idle;
    }

    /** Turns counting by route on or off. */
    public void countRoutes(boolean wanted) {
        countRoutes = wanted;
        if (!wanted) {
            routes.clear();
        }
    }

    void produced(TopicPartition partition, long records, long bytes) {
        producedRecords.add(records);
        producedBytes.add(bytes);
        count(PRODUCE, partition, -1, "", "", records, bytes);
    }

    @Override
    public void fetched(TopicPartition partition, String client, String group, long records, long bytes) {
        fetchedRecords.add(records);
        fetchedBytes.add(bytes);
        count(FETCH, partition, -1, client, group, records, bytes);
    }

    @Override
    public void replicated(TopicPartition partition, int follower, long records, long bytes) {
        count(REPLICATE, partition, follower, "", "", records, bytes);
    }

    private void count(
            String kind, TopicPartition partition, int peer, String client, String group, long records, long bytes) {
        if (!countRoutes) {
            return;
        }
        Route route = new Route(kind, partition, peer, client, group);
        Sum sum = routes.get(route);
        if (sum == null) {
            if (routes.size() >= MAX_ROUTES) {
                leftOut.add(records);
                return;
            }
            sum = routes.computeIfAbsent(route, _ -> new Sum());
        }
        sum.records.add(records);
        sum.bytes.add(bytes);
    }

    /** Returns the counts since the last call; for one thread. */
    public List<RouteCount> take() {
        List<RouteCount> counts = new ArrayList<>();
        routes.forEach((route, sum) -> {
            long records = sum.records.sumThenReset();
            long bytes = sum.bytes.sumThenReset();
            if (records > 0 || bytes > 0) {
                sum.idle = 0;
                counts.add(new RouteCount(route, records, bytes));
            } else if (++sum.idle > MAX_IDLE) {
                routes.remove(route);
            }
        });
        return counts;
    }

    /** Returns the number of records left out since the last call, because there were too many routes. */
    public long takeLeftOut() {
        return leftOut.sumThenReset();
    }
}
