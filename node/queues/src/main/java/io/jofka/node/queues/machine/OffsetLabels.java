package io.jofka.node.queues.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.LabelledRanges;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.StoredValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps ranges of offsets to numbers, for the partitions of one queue. Blocks of ranges are stored under every second slot number. */
final class OffsetLabels {
    /** The label of offsets that have none. */
    static final long NONE = 0;

    private static final int MAX_BLOCK_RANGES = 32;

    private record Block(int slot, LabelledRanges ranges, LabelledRange last) {
        long first() {
            return ranges.getGaps(0);
        }

        int heapBytes() {
            return 330 + 30 * ranges.getGapsCount();
        }
    }

    private final int firstSlot;
    /** By their first offsets. */
    private final Map<TopicPartition, NavigableMap<Long, Block>> blocks = new HashMap<>();

    private final BitSet usedSlots = new BitSet();
    /** Until {@link #loaded}, what the log has; then what has to be stored. A null value frees the slot. */
    private final Map<Integer, @Nullable LabelledRanges> pending = new TreeMap<>();

    private long heapBytes;

    OffsetLabels(int firstSlot) {
        this.firstSlot = firstSlot;
    }

    /** Ignores the slots of others. */
    void replay(int slot, @Nullable StoredValue value) {
        if ((slot - firstSlot) % 2 == 0) {
            pending.compute(
                    (slot - firstSlot) / 2,
                    (_, _) -> value == null ? null : value.getPosition().getLabels());
        }
    }

    /** Indexes what was replayed. Blocks overlap only if the log has lost records; {@code dropped} then gets the ranges of one. */
    void loaded(Map<TopicPartition, PartitionState> partitions, BiConsumer<PartitionState, LabelledRange> dropped) {
        for (int slot : List.copyOf(pending.keySet())) {
            LabelledRanges stored = Objects.requireNonNull(pending.put(slot, null));
            List<LabelledRange> ranges = LabelledRange.decode(stored);
            Block block = new Block(slot, stored, ranges.getLast());
            PartitionState partition = partitions.get(Ids.of(stored.getPartition()));
            if (partition == null) {
                continue;
            }
            if (around(partition, block.first(), block.last.end()).stream()
                    .anyMatch(other -> other.last.end() > block.first())) {
                ranges.forEach(range -> dropped.accept(partition, range));
            } else {
                pending.remove(slot);
                index(partition, block);
            }
        }
    }

    private NavigableMap<Long, Block> of(PartitionState partition) {
        return blocks.getOrDefault(partition.id, Collections.emptyNavigableMap());
    }

    /** The blocks that begin before {@code end}, from the last one that begins at or before {@code first}. */
    private Collection<Block> around(PartitionState partition, long first, long end) {
        return of(partition)
                .subMap(Objects.requireNonNullElse(of(partition).floorKey(first), first), Math.max(first, end))
                .values();
    }

    Stream<LabelledRange> between(PartitionState partition, long first, long end) {
        return around(partition, first, end).stream()
                .flatMap(block -> LabelledRange.decode(block.ranges).stream())
                .map(range -> range.clip(first, end))
                .filter(range -> !range.isEmpty());
    }

    /** Returns the label of each offset. */
    long[] get(PartitionState partition, long first, int count) {
        long[] labels = new long[count];
        between(partition, first, first + count)
                .forEach(range ->
                        Arrays.fill(labels, (int) (range.first() - first), (int) (range.end() - first), range.label()));
        return labels;
    }

    Optional<LabelledRange> last(PartitionState partition) {
        return Optional.ofNullable(of(partition).lastEntry()).map(entry -> entry.getValue().last);
    }

    /** Replaces the labels of a range. Returns whether a block was split, so that the caller should check its memory. */
    boolean set(PartitionState partition, LabelledRange range) {
        long first = range.first();
        long end = range.end();
        if (range.isEmpty()
                || (range.label() == NONE
                        && between(partition, first, end).findAny().isEmpty())) {
            return false;
        }
        // a range before all others joins the first block
        long reach = of(partition).isEmpty() ? end : Math.max(end, of(partition).firstKey() + 1);
        List<LabelledRange> neighbours = new ArrayList<>();
        for (Block block : List.copyOf(around(partition, first, reach))) {
            if (block.first() < first || block.last.end() > end) {
                neighbours.addAll(LabelledRange.decode(block.ranges));
            }
            delete(partition, block);
        }
        List<LabelledRange> merged = new ArrayList<>();
        neighbours.forEach(other -> append(merged, other.clip(0, first)));
        append(merged, range);
        neighbours.forEach(other -> append(merged, other.clip(end, Long.MAX_VALUE)));
        int count = Math.ceilDiv(merged.size(), MAX_BLOCK_RANGES);
        for (int i = 0; i < count; i++) {
            List<LabelledRange> part = merged.subList(i * merged.size() / count, (i + 1) * merged.size() / count);
            Block block = new Block(
                    usedSlots.nextClearBit(0),
                    LabelledRange.encode(part).setPartition(partition.message).build(),
                    part.getLast());
            index(partition, block);
            pending.put(block.slot, block.ranges);
        }
        return count > 1;
    }

    private static void append(List<LabelledRange> ascending, LabelledRange next) {
        if (next.isEmpty() || next.label() == NONE) {
            return;
        }
        boolean continues = !ascending.isEmpty()
                && ascending.getLast().end() == next.first()
                && ascending.getLast().label() == next.label();
        ascending.add(continues ? new LabelledRange(ascending.removeLast().first(), next.end(), next.label()) : next);
    }

    /** Frees more than a split takes, but keeps the last block. Returns the ranges that are forgotten. */
    List<LabelledRange> evictOldest(PartitionState partition) {
        List<LabelledRange> evicted = new ArrayList<>();
        for (int i = 0; i < 2 && of(partition).size() > 1; i++) {
            Block oldest = of(partition).firstEntry().getValue();
            evicted.addAll(LabelledRange.decode(oldest.ranges));
            delete(partition, oldest);
        }
        return evicted;
    }

    /** Frees the blocks that end before this offset. */
    void deleteBefore(PartitionState partition, long offset) {
        while (!of(partition).isEmpty()
                && of(partition).firstEntry().getValue().last.end() <= offset) {
            delete(partition, of(partition).firstEntry().getValue());
        }
    }

    private void index(PartitionState partition, Block block) {
        blocks.computeIfAbsent(partition.id, _ -> new TreeMap<>()).put(block.first(), block);
        usedSlots.set(block.slot);
        heapBytes += block.heapBytes();
    }

    private void delete(PartitionState partition, Block block) {
        of(partition).remove(block.first());
        if (of(partition).isEmpty()) {
            blocks.remove(partition.id);
        }
        usedSlots.clear(block.slot);
        heapBytes -= block.heapBytes();
        pending.put(block.slot, null);
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Adds the records that store the changes since the last call. */
    void store(long queue, List<QueueRecord> into) {
        pending.forEach((slot, ranges) -> into.add(new QueueRecord(
                CompletionHistory.key(queue, firstSlot + 2 * slot),
                ranges == null
                        ? null
                        : StoredValue.newBuilder()
                                .setPosition(Position.newBuilder().setLabels(ranges))
                                .build())));
        pending.clear();
    }
}
