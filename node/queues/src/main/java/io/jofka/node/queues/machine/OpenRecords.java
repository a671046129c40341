package io.jofka.node.queues.machine;

import static io.jofka.node.queues.machine.QueueRecord.keyOf;

import io.jofka.node.common.Invariant;
import io.jofka.node.queues.proto.State;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The runs of all partitions of a queue, with their indexes. {@link PartitionState} has the terms.
 *
 * <p>Invariants: a record is in at most one run, and at most one record of a key is locked in a partition.
 *
 * <p>A <em>slot</em> is the number under which a run is stored. Numbers are reused, so that the log never has more keys than the
 * queue has had runs at one time.
 */
final class OpenRecords {
    final ChunkedSortedSet<InFlightRange> locks = new ChunkedSortedSet<>(InFlightRange.BY_TIME);
    final ChunkedSortedSet<InFlightRange> delays = new ChunkedSortedSet<>(InFlightRange.BY_TIME);
    final ChunkedSortedSet<InFlightRange> dying = new ChunkedSortedSet<>(InFlightRange.BY_TIME);

    private final long[] counts = new long[State.DEAD_VALUE + 1];
    private final Map<Long, Integer> runsByLock = new HashMap<>();
    private final BitSet usedSlots = new BitSet();
    private final BitSet storedSlots = new BitSet();

    /** The slots that still have to be written to the log; a null value means that the slot is free. */
    private final Map<Integer, @Nullable InFlightRange> changed = new TreeMap<>();

    private int lowestFreeSlot;
    private int peakSlots;
    private long readyRuns;
    private long expeditedRuns;
    private int pushed;
    private long heapBytes;

    long count(State state) {
        return counts[state.getNumber()];
    }

    long count() {
        return counts[0] + counts[1] + counts[2] + counts[3] + counts[4];
    }

    /** What counts towards the limit: consecutive ready records count once. */
    long limitedCount() {
        return count() - count(State.READY) + readyRuns;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** The records that a push has locked, also one of an earlier coordinator. */
    int pushed() {
        return pushed;
    }

    boolean hasExpedited() {
        return expeditedRuns > 0;
    }

    boolean hasLock(long lockId) {
        return runsByLock.containsKey(lockId);
    }

    /** Adds a run that the log has. */
    void restore(InFlightRange run) {
        storedSlots.set(run.slot);
        insert(run);
    }

    /** Whether a run of the log contradicts the position or the restored runs of its partition. */
    static boolean conflicts(InFlightRange run) {
        return run.end() > run.partition.position
                || overlaps(run)
                || (run.state == State.LOCKED && run.partition.lockedKeys.contains(run.keyHash));
    }

    private static boolean overlaps(InFlightRange run) {
        InFlightRange nearest = run.partition.open.lower(new InFlightRange(run.partition, run.end(), 0));
        return nearest != null && nearest.end() > run.first;
    }

    /** Deletes a run of the log instead of restoring it. */
    void drop(int slot) {
        storedSlots.set(slot);
        changed.put(slot, null);
    }

    /** Notes that the log has records of the slots below this one, if only tombstones. */
    void replayed(int slots) {
        peakSlots = Math.max(peakSlots, slots);
    }

    /** Stores again that the free slots are free, in case the log has lost their tombstones. */
    void dropFreeSlots() {
        for (int slot = usedSlots.nextClearBit(0); slot < peakSlots; slot = usedSlots.nextClearBit(slot + 1)) {
            drop(slot);
        }
    }

    void add(InFlightRange run) {
        run.slot = usedSlots.nextClearBit(lowestFreeSlot);
        lowestFreeSlot = run.slot + 1;
        insert(run);
        changed.put(run.slot, run);
    }

    private void insert(InFlightRange run) {
        usedSlots.set(run.slot);
        peakSlots = Math.max(peakSlots, run.slot + 1);
        Invariant.check(!overlaps(run) && run.partition.open.add(run), "offset %s is open twice", run.first);
        index(run);
    }

    void remove(InFlightRange run) {
        unindex(run);
        run.partition.open.remove(run);
        updateKeyAvailability(run);
        usedSlots.clear(run.slot);
        lowestFreeSlot = Math.min(lowestFreeSlot, run.slot);
        changed.put(run.slot, null);
    }

    /** Changes the fields of a run. */
    void change(InFlightRange run, Runnable change) {
        changeInMemory(run, change);
        changed.put(run.slot, run);
    }

    /** Changes a range without storing it, for changes that the next coordinator can derive itself. */
    void changeInMemory(InFlightRange run, Runnable change) {
        State before = run.state;
        unindex(run);
        change.run();
        Transitions.check(run, before);
        index(run);
    }

    /** Returns the part of a run that lies between these offsets, as a run of its own. */
    InFlightRange splitOut(InFlightRange run, long first, long last) {
        InFlightRange part = run.first < first ? split(run, first) : run;
        if (part.end() - 1 > last) {
            var _ = split(part, last + 1);
        }
        return part;
    }

    private InFlightRange split(InFlightRange run, long at) {
        unindex(run);
        InFlightRange rest = run.splitAt(at);
        index(run);
        changed.put(run.slot, run);
        add(rest);
        return rest;
    }

    /** The run that has this offset, if any. */
    static List<InFlightRange> at(PartitionState partition, long offset) {
        return between(partition, offset, offset);
    }

    /** The runs that have offsets between these two. */
    static List<InFlightRange> between(PartitionState partition, long first, long last) {
        List<InFlightRange> runs = new ArrayList<>(2);
        for (InFlightRange run : partition.from(first)) {
            if (run.first > last) {
                break;
            }
            runs.add(run);
        }
        return runs;
    }

    private void index(InFlightRange run) {
        count(run, 1);
        PartitionState partition = run.partition;
        switch (run.state) {
            case READY -> {
                if (run.keyHash == 0) {
                    partition.available.add(run);
                }
            }
            case LOCKED -> {
                locks.add(run);
                runsByLock.merge(run.lock.id(), 1, Integer::sum);
                Invariant.check(
                        run.keyHash == 0 || partition.lockedKeys.add(run.keyHash),
                        "the key of offset %s is locked twice",
                        run.first);
            }
            case DELAYED -> delays.add(run);
            case DYING -> dying.add(run);
            case DEAD, UNRECOGNIZED -> {}
        }
        if (run.keyHash != 0 && run.isUnfinished()) {
            partition.byKey.add(run);
        }
        updateKeyAvailability(run);
    }

    private void unindex(InFlightRange run) {
        count(run, -1);
        switch (run.state) {
            case READY -> run.partition.available.remove(run);
            case LOCKED -> {
                locks.remove(run);
                runsByLock.computeIfPresent(run.lock.id(), (_, runs) -> runs == 1 ? null : runs - 1);
                run.partition.lockedKeys.remove(run.keyHash);
            }
            case DELAYED -> delays.remove(run);
            case DYING -> dying.remove(run);
            case DEAD, UNRECOGNIZED -> {}
        }
        if (run.keyHash != 0) {
            run.partition.byKey.remove(run);
        }
    }

    private void count(InFlightRange run, int sign) {
        int records = sign * run.count;
        counts[run.state.getNumber()] += records;
        expeditedRuns += run.isExpedited ? sign : 0;
        pushed += run.state == State.LOCKED && run.lock.isOfPush() ? records : 0;
        heapBytes += (long) sign * run.heapBytes();
        readyRuns += run.state == State.READY ? sign : 0;
        run.partition.readyRuns += run.state == State.READY ? sign : 0;
        run.partition.locked += run.state == State.LOCKED ? records : 0;
        run.partition.unfinished += run.isUnfinished() ? records : 0;
    }

    /** Of the records with one key, only the lowest unfinished one is available, and only while none is locked. */
    private static void updateKeyAvailability(InFlightRange changedRun) {
        PartitionState partition = changedRun.partition;
        InFlightRange first = changedRun.keyHash == 0 ? null : partition.firstWithKey(changedRun.keyHash);
        if (first == null) {
            return;
        }
        InFlightRange second = partition.byKey.higher(first);
        if (second != null && second.keyHash == first.keyHash) {
            partition.available.remove(second);
        }
        if (first.state == State.READY && !partition.lockedKeys.contains(first.keyHash)) {
            partition.available.add(first);
        } else {
            partition.available.remove(first);
        }
    }

    /** Adds the records that store the changes since the last call. */
    void store(long queue, List<QueueRecord> into) {
        changed.forEach((slot, run) -> {
            if (run != null || storedSlots.get(slot)) {
                storedSlots.set(slot, run != null);
                into.add(QueueRecord.of(keyOf(queue).setSlot(slot), run, (value, one) -> value.setRun(one.stored())));
            }
        });
        changed.clear();
    }
}
