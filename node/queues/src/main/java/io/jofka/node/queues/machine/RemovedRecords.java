package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.RemovedRanges;
import io.jofka.node.queues.proto.StoredValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that a queue has cancelled, discarded or skipped, so that a replay can leave them out. They are kept until
 * their topic deletes them, and stored in blocks under slot numbers.
 */
final class RemovedRecords {
    /** The lower slots belong to {@link CompletionHistory}. */
    static final int FIRST_SLOT = CompletionHistory.SLOTS + 1;

    private static final int MAX_BLOCK_RANGES = 64;
    private static final int MAX_HEAP_BYTES = 32 << 20;

    record Block(int slot, RemovedRanges ranges, long end) {
        long first() {
            return ranges.getGaps(0);
        }

        int heapBytes() {
            return 300 + 30 * ranges.getGapsCount();
        }
    }

    private final QueueState queue;
    private final QueueLimits limits;
    private final BitSet usedSlots = new BitSet();
    private final Map<Integer, RemovedRanges> replayed = new TreeMap<>();
    /** A null value frees the slot. */
    private final Map<Integer, @Nullable RemovedRanges> changed = new TreeMap<>();

    private long heapBytes;

    RemovedRecords(QueueState queue, QueueLimits limits) {
        this.queue = queue;
        this.limits = limits;
    }

    void replay(int slot, @Nullable StoredValue value) {
        replayed.compute(
                slot, (_, _) -> value == null ? null : value.getPosition().getRemoved());
    }

    /** Indexes what was replayed. Blocks overlap only if the log has lost records; their offsets then count as unknown. */
    void loaded() {
        replayed.forEach((slot, ranges) -> {
            Block block =
                    new Block(slot, ranges, Removal.decode(ranges).getLast().end());
            PartitionState partition = queue.partitions.get(Ids.of(ranges.getPartition()));
            if (partition == null) {
                changed.put(slot, null);
            } else if (block.end > partition.position
                    || blocks(partition, block.first(), block.end).stream()
                            .anyMatch(other -> other.end > block.first())) {
                changed.put(slot, null);
                markUnknownBefore(partition, block.end);
            } else {
                index(partition, block);
            }
        });
        replayed.clear();
    }

    /** The blocks that begin before {@code end}, from the last one that begins at or before {@code first}. */
    private static Collection<Block> blocks(PartitionState partition, long first, long end) {
        return partition
                .removed
                .subMap(Objects.requireNonNullElse(partition.removed.floorKey(first), first), Math.max(first, end))
                .values();
    }

    static Stream<Removal> between(PartitionState partition, long first, long end) {
        return blocks(partition, first, end).stream()
                .flatMap(block -> Removal.decode(block.ranges).stream())
                .map(removal -> removal.clip(first, end))
                .filter(removal -> !removal.isEmpty());
    }

    static Optional<Ending.Cause> causeAt(PartitionState partition, long offset) {
        return between(partition, offset, offset + 1).map(Removal::cause).findFirst();
    }

    /** Whether a record from this offset on was cancelled, or may have been. */
    static boolean hasCancelled(PartitionState partition, long first) {
        return first < partition.removalsStart
                || between(partition, first, Long.MAX_VALUE)
                        .anyMatch(removal -> removal.cause() == Ending.Cause.CANCELLED);
    }

    /** Replaces what is known about these offsets. The cause {@code DONE} clears them. */
    void set(PartitionState partition, long first, long end, Ending.Cause cause) {
        if (end <= first
                || (cause == Ending.Cause.DONE
                        && between(partition, first, end).findAny().isEmpty())) {
            return;
        }
        List<Removal> around = new ArrayList<>();
        for (Block block : List.copyOf(blocks(partition, first, end))) {
            if (block.first() < first || block.end > end) {
                around.addAll(Removal.decode(block.ranges));
            }
            delete(partition, block);
        }
        // cancellations in descending order would otherwise get a block each
        if (around.isEmpty() && !partition.removed.isEmpty() && partition.removed.firstKey() >= end) {
            Block next = partition.removed.firstEntry().getValue();
            around.addAll(Removal.decode(next.ranges));
            delete(partition, next);
        }
        List<Removal> merged = new ArrayList<>();
        around.forEach(removal -> append(merged, removal.clip(0, first)));
        append(merged, new Removal(first, end, cause));
        around.forEach(removal -> append(merged, removal.clip(end, Long.MAX_VALUE)));
        int count = Math.ceilDiv(merged.size(), MAX_BLOCK_RANGES);
        for (int i = 0; i < count; i++) {
            add(partition, merged.subList(i * merged.size() / count, (i + 1) * merged.size() / count));
        }
        if (count > 1 && (heapBytes > MAX_HEAP_BYTES || !limits.hasMemory(heapBytes, 0))) {
            Block oldest = partition.removed.firstEntry().getValue();
            delete(partition, oldest);
            markUnknownBefore(partition, oldest.end);
        }
    }

    private static void append(List<Removal> ascending, Removal next) {
        if (next.isEmpty() || next.cause() == Ending.Cause.DONE) {
            return;
        }
        boolean continues = !ascending.isEmpty()
                && ascending.getLast().end() == next.first()
                && ascending.getLast().cause() == next.cause();
        ascending.add(continues ? new Removal(ascending.removeLast().first(), next.end(), next.cause()) : next);
    }

    void markUnknownBefore(PartitionState partition, long end) {
        partition.removalsStart = Math.min(Math.max(partition.removalsStart, end), partition.position);
        queue.markDirty(partition);
    }

    /** Frees the blocks whose records the topic has deleted. */
    void deleteBefore(PartitionState partition, long logStart) {
        while (!partition.removed.isEmpty() && partition.removed.firstEntry().getValue().end <= logStart) {
            delete(partition, partition.removed.firstEntry().getValue());
        }
    }

    /** Forgets the offsets from the position on, after a reset or truncation. */
    void restart(PartitionState partition) {
        partition.removalsStart = Math.min(partition.removalsStart, partition.position);
        set(partition, partition.position, Long.MAX_VALUE, Ending.Cause.DONE);
    }

    private void add(PartitionState partition, List<Removal> removals) {
        Block block = new Block(
                usedSlots.nextClearBit(FIRST_SLOT),
                Removal.encode(removals).setPartition(partition.message).build(),
                removals.getLast().end());
        index(partition, block);
        changed.put(block.slot, block.ranges);
    }

    private void index(PartitionState partition, Block block) {
        partition.removed.put(block.first(), block);
        usedSlots.set(block.slot);
        heapBytes += block.heapBytes();
    }

    private void delete(PartitionState partition, Block block) {
        partition.removed.remove(block.first());
        usedSlots.clear(block.slot);
        heapBytes -= block.heapBytes();
        changed.put(block.slot, null);
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Adds the records that store the changes since the last call. */
    void store(List<QueueRecord> into) {
        changed.forEach((slot, ranges) -> into.add(new QueueRecord(
                CompletionHistory.key(queue.id, slot),
                ranges == null
                        ? null
                        : StoredValue.newBuilder()
                                .setPosition(Position.newBuilder().setRemoved(ranges))
                                .build())));
        changed.clear();
    }
}
