package io.jofka.node.broker.replica;

import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The invariants of replication. After every step: an epoch has one leader; epochs and high watermarks never decrease;
 * every electable replica has all records that were acknowledged, read, or below a leader's high watermark. A new
 * leader also has their values, and reports no end of the partition before them. At the end, the replicas are identical byte by byte, without gaps, duplicates or
 * records out of order.
 */
public final class ReplicaChecks {
    /** Prefix of values whose producer continues after an unknown outcome: an earlier value may be stored later. */
    static final String UNORDERED = "u";

    private final ReplicaWorld world;
    private final Map<Long, Integer> leaders = new HashMap<>();
    private final History[] partitions;
    private long hash;

    /** What clients and leaders have shown of a partition. */
    private static final class History {
        /** The value at each offset that was acknowledged with acks=all, or read. */
        final TreeMap<Long, String> values = new TreeMap<>();
        /** All offsets below are committed. */
        long committed;
        /** The highest last stable offset of any settled leader. */
        long stable;
        /** Records below may be deleted. */
        long start;
        /** No later leader may have records below. */
        long deleted;
        /** Latest offsets of leaders, and log end offsets of all replicas, by node. */
        final Map<Integer, PartitionOffsets> served = new HashMap<>();

        final Map<Integer, Long> ends = new HashMap<>();
        /** Nodes that have lost committed records without a trace, until they have them again. */
        final Set<Integer> shortened = new HashSet<>();
        /** When each node last began to lead. */
        final Map<Integer, Long> ledSinceNanos = new HashMap<>();
    }

    ReplicaChecks(ReplicaWorld world, int count) {
        this.world = world;
        this.partitions = new History[count];
        Arrays.setAll(partitions, p -> new History());
    }

    public int partitions() {
        return partitions.length;
    }

    long trace() {
        return hash;
    }

    long committed(int partition) {
        return partitions[partition].committed;
    }

    long start(int partition) {
        return partitions[partition].start;
    }

    /** Called when a leader confirms a deletion. */
    void deleted(int partition, long before) {
        partitions[partition].deleted = Math.max(partitions[partition].deleted, before);
    }

    /** Called when the end of a stopped node's log is cut off so that recovery cannot notice it. */
    void shortened(int partition, int node) {
        partitions[partition].shortened.add(node);
    }

    boolean isShortened(int partition) {
        return !partitions[partition].shortened.isEmpty();
    }

    private static AssertionError violation(String message) {
        return new AssertionError(message);
    }

    // ---------------------------------------------------------------- after every step

    void checkNode(int id) {
        ReplicaNode node = world.nodes.get(id);
        if (node == null) {
            return;
        }
        for (int p = 0; p < partitions.length; p++) {
            History history = partitions[p];
            PartitionOffsets current = node.leaderOffsets(p);
            PartitionOffsets before = history.served.get(id);
            if (!Objects.equals(current, before)) {
                history.served.put(id, current);
                if (current != null) {
                    checkLeader(p, history, node, before, current);
                }
            }
            long end = node.logEnd(p);
            if (end >= history.committed && world.hasDamage && current == null && node.hasConfirmedEnd(p)) {
                history.shortened.remove(id);
            }
            Long endBefore = history.ends.put(id, end);
            if (end >= 0 && (endBefore == null || end < endBefore)) {
                checkElectable(p, id);
            }
        }
    }

    private void checkLeader(
            int p, History history, ReplicaNode node, @Nullable PartitionOffsets before, PartitionOffsets current) {
        int epoch = current.leaderEpoch();
        hash = hash * 1_000_003 + node.id * 31L + current.highWatermark() * 7 + current.logEndOffset();
        if (node.isSettled(p)) {
            // before, no lookup is answered, and markers in its producer snapshot may not be committed
            history.stable = Math.max(history.stable, current.lastStableOffset());
        }
        if (before == null) {
            history.ledSinceNanos.put(node.id, world.now);
        }
        if (before == null || before.leaderEpoch() != epoch) {
            Integer other = leaders.putIfAbsent(((long) p << 32) + epoch, node.id);
            if (other != null && other != node.id) {
                throw violation(
                        "A6 nodes " + other + " and " + node.id + " lead partition " + p + " in epoch " + epoch);
            }
            if (epoch == world.controller.partition(p).leaderEpoch() && !history.shortened.contains(node.id)) {
                // a node that learns too late that it was the leader acknowledges nothing
                checkValues(p, history, node);
                if (current.logStartOffset() < history.deleted) {
                    throw violation("node " + node.id + " leads partition " + p
                            + " with records that were deleted: it starts at " + current.logStartOffset() + ", not "
                            + history.deleted);
                }
            }
        }
        if (before != null && (current.highWatermark() < before.highWatermark() || epoch < before.leaderEpoch())) {
            throw violation(
                    "A12 offsets of partition " + p + " on node " + node.id + " decreased: " + before + ", " + current);
        }
        if (current.highWatermark() > history.committed) {
            history.committed = current.highWatermark();
            for (int id : world.nodes.keySet()) {
                checkElectable(p, id);
            }
        }
    }

    /** The node has the right values, not only enough records. */
    private void checkValues(int p, History history, ReplicaNode node) {
        try {
            checkReadableValues(p, history, node);
        } catch (DamagedRecords e) {
            if (!world.hasDamage) {
                throw e;
            }
        }
    }

    private void checkReadableValues(int p, History history, ReplicaNode node) {
        Map<Long, String> log = node.withHealthyDisk(() -> values(Objects.requireNonNull(node.log(p))));
        for (Map.Entry<Long, String> expected :
                history.values.tailMap(history.start, true).entrySet()) {
            String found = log.get(expected.getKey());
            boolean removed = found == null && world.removable.test(expected.getValue());
            if (!removed && !expected.getValue().equals(found)) {
                throw violation("A1 node " + node.id + " leads partition " + p + " and has " + found + " instead of "
                        + expected);
            }
        }
    }

    private void checkElectable(int p, int id) {
        PartitionImage state = world.controller.partition(p);
        ReplicaNode node = world.nodes.get(id);
        if (node != null && (state.isr().contains(id) || state.eligible().contains(id))) {
            long end = node.logEnd(p);
            if (end >= 0 && end < partitions[p].committed && !partitions[p].shortened.contains(id)) {
                throw violation("A1 node " + id + " is electable for partition " + p + " but ends at " + end
                        + ", below the committed offset " + partitions[p].committed + ": " + state);
            }
        }
    }

    /** Called when the controller has changed a partition. */
    void changed(PartitionImage before, PartitionImage after) {
        if (before.equals(after)) {
            return;
        }
        hash = hash * 1_000_003 + after.hashCode();
        if (after.leaderEpoch() < before.leaderEpoch() || after.partitionEpoch() <= before.partitionEpoch()) {
            throw violation("epochs decreased: " + before + " -> " + after);
        }
        if (after.leader() != before.leader()) {
            world.mark(after.leader() < 0 ? Mark.LEADERLESS : Mark.LEADER_CHANGED);
            if (before.eligible().contains(after.leader())) {
                world.mark(Mark.ELECTED_FROM_ELIGIBLE);
            }
        } else if (after.leaderEpoch() > before.leaderEpoch()) {
            world.mark(Mark.SAME_LEADER_NEW_EPOCH);
        }
        if (after.isr().size() != before.isr().size()) {
            world.mark(after.isr().size() < before.isr().size() ? Mark.ISR_SHRUNK : Mark.ISR_GROWN);
        }
        if (before.isMoving() && !after.isMoving() && after.replicas().containsAll(before.adding())) {
            world.mark(Mark.REPLICAS_MOVED);
        }
        world.nodes.keySet().forEach(id -> checkElectable(after.partition(), id));
    }

    // ---------------------------------------------------------------- what clients observed

    /** Called for each record that was acknowledged with acks=all, or read. */
    void observed(int partition, long offset, String value) {
        History history = partitions[partition];
        String before = history.values.putIfAbsent(offset, value);
        if (before != null && !before.equals(value)) {
            throw violation(
                    "A7 partition " + partition + " has two values at " + offset + ": " + before + " and " + value);
        }
        if (offset >= history.committed) {
            history.committed = offset + 1;
            world.nodes.keySet().forEach(id -> checkElectable(partition, id));
        }
    }

    /**
     * Called for each answer to a fetch. An end below an earlier one is permitted only if the reader does not reach it,
     * and only from a leader that has waited for its followers.
     */
    void fetched(int partition, int node, Isolation isolation, FetchOutcome.Data data) {
        PartitionOffsets offsets = data.offsets();
        if (!wentBack(partition, offsets)) {
            return;
        }
        long end = isolation == Isolation.READ_COMMITTED ? offsets.lastStableOffset() : offsets.highWatermark();
        long ledMs = (world.now - partitions[partition].ledSinceNanos.getOrDefault(node, world.now)) / ReplicaWorld.MS;
        // the node's clock may be fast
        if (data.slice().nextOffset() >= end || ledMs < ReplicaBroker.HIGH_WATERMARK_WAIT_MS / 2) {
            throw tooLow("a fetch up to " + data.slice().nextOffset(), partition, offsets);
        }
        world.mark(Mark.READ_BELOW_LOWER_HIGH_WATERMARK);
    }

    /** Called for each answer to a lookup of a partition's offsets. */
    void lookedUp(int partition, PartitionOffsets offsets) {
        if (wentBack(partition, offsets)) {
            throw tooLow("a lookup", partition, offsets);
        }
    }

    /** A leader that was replaced without knowing it cannot help reporting old offsets. */
    private boolean wentBack(int partition, PartitionOffsets offsets) {
        History history = partitions[partition];
        PartitionImage state = world.controller.partition(partition);
        // without an in-sync follower, a leader that has lost its end serves what it has
        boolean mayLackEnd =
                history.shortened.contains(state.leader()) && state.isr().size() == 1;
        return offsets.leaderEpoch() == state.leaderEpoch()
                && !mayLackEnd
                && (offsets.highWatermark() < history.committed || offsets.lastStableOffset() < history.stable);
    }

    private AssertionError tooLow(String request, int partition, PartitionOffsets offsets) {
        History history = partitions[partition];
        return violation("A12 " + request + " in partition " + partition + " reported " + offsets + ", but "
                + history.committed + " was committed and " + history.stable + " stable");
    }

    /** Called when a node has stopped or crashed. */
    void ended(int id) {
        for (History history : partitions) {
            history.served.remove(id);
            history.ends.remove(id);
        }
    }

    /** Called when a client deletes the records before this offset. */
    void deleting(int partition, long before) {
        partitions[partition].start = Math.max(partitions[partition].start, before);
    }

    /** Called when a reader gets the error that its offset is out of range. */
    void outOfRange(int partition, long offset) {
        History history = partitions[partition];
        if (offset >= history.start && offset <= history.committed) {
            throw violation("A12 a reader at " + offset + " of partition " + partition + " got an out-of-range error");
        }
    }

    // ---------------------------------------------------------------- at the end

    /** Why the cluster has not converged; empty once all replicas are in sync, equally long and fully committed. */
    public String unsettled() {
        if (world.controller.image().topic(ReplicaController.TOPIC).isEmpty()) {
            return "no topic";
        }
        for (int p = 0; p < partitions.length; p++) {
            PartitionImage state = world.controller.partition(p);
            ReplicaNode leader = world.nodes.get(state.leader());
            PartitionOffsets offsets = leader == null ? null : leader.leaderOffsets(p);
            List<Integer> remaining = remaining(state);
            if (offsets == null || state.isMoving() || !state.isr().containsAll(remaining)) {
                return "leader offsets " + offsets + ", " + state;
            }
            for (int id : remaining) {
                ReplicaNode node = Objects.requireNonNull(world.nodes.get(id));
                if (offsets.highWatermark() != offsets.logEndOffset() || node.logEnd(p) != offsets.logEndOffset()) {
                    return "node " + id + " ends at " + node.logEnd(p) + ", leader at " + offsets + " " + state;
                }
            }
        }
        return world.controller.unsettled();
    }

    /** The replicas on nodes that are not permanently lost. */
    private List<Integer> remaining(PartitionImage state) {
        return state.replicas().stream()
                .filter(id -> !world.controller.isGone(id))
                .toList();
    }

    public void verifyLogs() {
        world.controller.verify();
        for (int p = 0; p < partitions.length; p++) {
            History history = partitions[p];
            List<Integer> replicas = remaining(world.controller.partition(p));
            ByteBuffer first = null;
            Map<Long, String> values = Map.of();
            for (int id : replicas) {
                Log log = Objects.requireNonNull(
                        Objects.requireNonNull(world.nodes.get(id)).log(p));
                ByteBuffer bytes = bytes(log, history.start);
                Map<Long, String> kept = ReplicaStore.records(bytes);
                kept.values().removeIf(world.removable);
                // replicas remove aborted records at different times
                boolean same = world.hasTransactions ? kept.equals(values) : bytes.equals(first);
                if (first != null && !same) {
                    throw violation("A5 replicas of partition " + p + " differ: node " + id + " has " + kept.keySet()
                            + ", another " + values.keySet());
                }
                first = bytes;
                values = kept;
                checkValues(p, history, Objects.requireNonNull(world.nodes.get(id)));
            }
            if (!world.hasTransactions) {
                checkGaps(p, history.start, values);
            }
            if (new HashSet<>(values.values()).size() < values.size()) {
                throw violation("A9 duplicate value in partition " + p + ": " + values);
            }
            checkOrder(values);
        }
    }

    private static void checkGaps(int p, long start, Map<Long, String> values) {
        long next = start;
        for (long offset : values.keySet()) {
            if (offset > next) {
                throw violation("a gap in partition " + p + " at " + next);
            }
            next = Math.max(next, offset + 1);
        }
    }

    private static void checkOrder(Map<Long, String> log) {
        Map<String, Integer> last = new HashMap<>();
        for (String value : log.values()) {
            int dash = value.indexOf('-');
            int number = Integer.parseInt(value.substring(dash + 1));
            Integer before = last.put(value.substring(0, dash), number);
            if (before != null && before >= number && !value.startsWith(UNORDERED)) {
                throw violation("A14 out of order: " + value);
            }
        }
    }

    private static Map<Long, String> values(Log log) {
        return ReplicaStore.records(bytes(log, log.logStartOffset()));
    }

    /** All batches from this offset on. */
    private static ByteBuffer bytes(Log log, long from) {
        List<ByteBuffer> all = new ArrayList<>();
        long next = Math.max(from, log.logStartOffset());
        while (next < log.logEndOffset()) {
            try (var slice = log.read(next, 1 << 20, log.logEndOffset(), true)) {
                all.add(slice.toBuffer());
                next = slice.nextOffset();
            }
        }
        return all.size() == 1 ? all.getFirst() : Batches.join(all.toArray(ByteBuffer[]::new));
    }
}
