package io.jofka.node.broker.replica;

import io.jofka.node.broker.ReplicaDescriptions.Follower;
import io.jofka.node.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Offset and time of each follower's last fetch from a partition led here. Thread-safe; never blocks a reader. */
final class FollowerPositions {
    /** The second fetch shows that the response to the first has arrived. */
    private static final int SETTLED_FETCHES = 2;

    private static final class LastFetch {
        private volatile long end;
        private volatile long atNanos;
        private volatile long compactedTo;
        private volatile int settledFetches;
        private volatile long readableFrom = Long.MAX_VALUE;
    }

    private volatile Map<Integer, LastFetch> followers = Map.of();

    private volatile int longer = -1;

    void fetched(int node, long end, long compactedTo, long nowNanos) {
        LastFetch known = followers.get(node);
        LastFetch seen = known == null ? add(node) : known;
        seen.end = end;
        seen.compactedTo = compactedTo;
        seen.atNanos = nowNanos;
    }

    /** Called after {@link #fetched} with the first offset that the follower serves to consumers. */
    void readableFrom(int node, long offset) {
        LastFetch seen = followers.get(node);
        if (seen != null) {
            seen.readableFrom = offset;
        }
    }

    /** Whether a consumer at this offset can read from the follower. */
    boolean serves(int node, long offset, long nowNanos) {
        LastFetch seen = followers.get(node);
        return seen != null && offset >= seen.readableFrom && !isSilent(node, nowNanos, FollowerView.SILENT_NANOS);
    }

    private synchronized LastFetch add(int node) {
        LastFetch known = followers.get(node);
        if (known != null) {
            return known;
        }
        LastFetch seen = new LastFetch();
        Map<Integer, LastFetch> more = new HashMap<>(followers);
        more.put(node, seen);
        followers = Map.copyOf(more);
        return seen;
    }

    /** Called when a follower has records that the leader lacks and that may be committed. */
    void markLongerLog(int node) {
        longer = node;
    }

    /** Whether such a follower can still be elected. */
    boolean hasElectableLongerLog(PartitionImage partition) {
        return partition.isElectable(longer);
    }

    /** The offset up to which all followers have compacted their logs; 0 while one of them has not fetched. */
    long compactedTo(PartitionImage partition) {
        long lowest = Long.MAX_VALUE;
        for (int node : partition.replicas()) {
            if (node != partition.leader()) {
                LastFetch seen = followers.get(node);
                lowest = Math.min(lowest, seen == null ? 0 : seen.compactedTo);
            }
        }
        return lowest;
    }

    /** @param settled whether the response will decide all appends that the follower made as an earlier leader */
    void countSettledFetch(int node, boolean settled) {
        LastFetch seen = followers.get(node);
        if (seen != null) {
            int before = seen.settledFetches;
            seen.settledFetches = settled ? Math.min(before + 1, SETTLED_FETCHES) : 0;
        }
    }

    /** Whether the in-sync followers that a move removes have no undecided appends left. */
    boolean leavingKnowOutcomes(PartitionImage partition) {
        return partition.removing().stream()
                .filter(node -> node != partition.leader() && partition.isr().contains(node))
                .allMatch(node -> {
                    LastFetch seen = followers.get(node);
                    return seen != null && seen.settledFetches == SETTLED_FETCHES;
                });
    }

    /** Whether the replicas that are being added have fetched, and so have no records that the leader lacks. */
    boolean addedHaveFetched(PartitionImage partition) {
        return partition.adding().stream().allMatch(node -> node == partition.leader() || followers.containsKey(node));
    }

    /** Whether the node has not fetched for {@code forNanos}, or never. */
    boolean isSilent(int node, long nowNanos, long forNanos) {
        LastFetch seen = followers.get(node);
        return seen == null || nowNanos - seen.atNanos > forNanos;
    }

    /** All followers, ordered by node id. */
    List<Follower> all(long nowNanos) {
        List<Follower> all = new ArrayList<>();
        followers.entrySet().stream().sorted(Map.Entry.comparingByKey()).forEach(entry -> {
            LastFetch seen = entry.getValue();
            long ago = Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - seen.atNanos));
            all.add(new Follower(entry.getKey(), seen.end, ago));
        });
        return all;
    }
}
