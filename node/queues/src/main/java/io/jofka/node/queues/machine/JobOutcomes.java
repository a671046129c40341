package io.jofka.node.queues.machine;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.OutcomeBlock;
import io.jofka.node.queues.proto.StoredValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How and when the jobs of a queue have ended, for as long as their topics have them.
 *
 * <ul>
 *   <li>A <em>range</em> is an {@link OutcomeRange}: consecutive offsets that have ended in the same way and in the same minute.
 *   <li>A <em>block</em> holds up to {@value #MAX_BLOCK_RANGES} consecutive ranges. It is stored and decoded as a whole.
 *   <li>A range is <em>vague</em> if it has lost the exact minute or kind of its jobs. The oldest become so when memory is short.
 *   <li>A <em>repeat</em> is a job that was done and has been opened again. If it is purged, it gets its outcome back. The
 *       outcome of any other open job means nothing.
 * </ul>
 *
 * <p>The last range reaches beyond the position. It says in advance that all later jobs are done at their first delivery in the
 * current minute, so the usual job stores no outcome:
 *
 * <pre>
 * [done 12:00][cancelled 12:00][done 12:00][done 12:01 ......|...... to the highest offset]
 *                                                         position
 * </pre>
 */
final class JobOutcomes {
    static final long MINUTE_MS = 60_000;

    private static final int MAX_HEAP_BYTES = 32 << 20;
    private static final int MAX_BLOCK_RANGES = 32;

    /** Vague minutes lengthen a hold by at most one of so many parts. */
    private static final int COARSE_STEPS = 8;

    /** The last three sum up its ranges, so that searches need not decode it. */
    private record Block(
            int slot, ByteString bytes, OutcomeRange last, long maxMinute, long horizon, long cancelledEnd) {
        OutcomeBlock message() {
            return Ids.parse(OutcomeBlock.parser(), bytes);
        }

        int heapBytes() {
            return 300 + bytes.size() + 2 * last.outcome().getReason().length();
        }
    }

    private final QueueLimits limits;

    /** By their first offsets. */
    private final Map<TopicPartition, NavigableMap<Long, Block>> blocks = new HashMap<>();

    private final BitSet usedSlots = new BitSet();

    /** Until {@link #loaded}, what the log has; then what has to be stored. A null value frees the slot. */
    private final Map<Integer, @Nullable OutcomeBlock> pending = new TreeMap<>();

    private long heapBytes;

    JobOutcomes(QueueLimits limits) {
        this.limits = limits;
    }

    void replay(int slot, @Nullable StoredValue value) {
        pending.compute(slot, (_, _) -> value == null ? null : value.getOutcomes());
    }

    /** Indexes what was replayed. Blocks overlap only if the log has lost records; their outcomes are then forgotten. */
    void loaded(Map<TopicPartition, PartitionState> partitions, long nowMs) {
        List<Runnable> repairs = new ArrayList<>();
        for (int slot : List.copyOf(pending.keySet())) {
            OutcomeBlock stored = Objects.requireNonNull(pending.put(slot, null));
            PartitionState partition = partitions.get(Ids.of(stored.getPartition()));
            long end = OutcomeRange.decode(stored).getLast().end();
            if (partition == null) {
                continue;
            }
            if (around(partition, stored.getFirst(), end).stream()
                    .anyMatch(other -> other.last.end() > stored.getFirst())) {
                JobOutcome forgotten = OutcomeRange.vague(JobOutcome.Kind.FORGOTTEN, nowMs / MINUTE_MS);
                repairs.add(() -> set(partition, stored.getFirst(), Math.min(end, partition.position), forgotten));
            } else {
                pending.remove(slot);
                index(partition, slot, stored);
            }
        }
        repairs.forEach(Runnable::run);
    }

    private NavigableMap<Long, Block> of(PartitionState partition) {
        return blocks.getOrDefault(partition.id, Collections.emptyNavigableMap());
    }

    /** The blocks that begin before {@code end}, from the last one that begins at or before {@code first}. */
    private NavigableMap<Long, Block> blocksAround(PartitionState partition, long first, long end) {
        long from = Objects.requireNonNullElse(of(partition).floorKey(first), first);
        return of(partition).subMap(from, true, Math.max(first, end), false);
    }

    private Collection<Block> around(PartitionState partition, long first, long end) {
        return blocksAround(partition, first, end).values();
    }

    /** The ranges that cover these offsets without a gap. It decodes only as far as it is read. */
    Stream<OutcomeRange> between(PartitionState partition, long first, long end) {
        NavigableMap<Long, Block> found = blocksAround(partition, first, end);
        return Stream.concat(
                        Stream.of(new OutcomeRange(first, found.isEmpty() ? end : found.firstKey(), OutcomeRange.NONE)),
                        found.entrySet().stream().<OutcomeRange>mapMulti((block, next) -> {
                            OutcomeRange.decode(block.getValue().message()).forEach(next);
                            long gapEnd = Objects.requireNonNullElse(found.higherKey(block.getKey()), end);
                            next.accept(new OutcomeRange(block.getValue().last.end(), gapEnd, OutcomeRange.NONE));
                        }))
                .map(range -> range.clip(first, end))
                .filter(range -> !range.isEmpty());
    }

    JobOutcome at(PartitionState partition, long offset) {
        return between(partition, offset, offset + 1).findFirst().orElseThrow().outcome();
    }

    /** Notes jobs below the position that have just ended. */
    void add(PartitionState partition, long first, long end, JobOutcome outcome) {
        OutcomeRange future =
                of(partition).isEmpty() ? null : of(partition).lastEntry().getValue().last;
        if (future == null || future.end() < Long.MAX_VALUE || future.outcome().getMinute() != outcome.getMinute()) {
            future = new OutcomeRange(
                    partition.position,
                    Long.MAX_VALUE,
                    JobOutcome.newBuilder()
                            .setKind(JobOutcome.Kind.DONE)
                            .setMinute(outcome.getMinute())
                            .setDeliveries(1)
                            .build());
            set(partition, future.first(), future.end(), future.outcome());
        }
        if (first < future.first() || !outcome.equals(future.outcome())) {
            set(partition, first, end, outcome);
        }
    }

    void set(PartitionState partition, long first, long end, JobOutcome outcome) {
        if (replace(partition, new OutcomeRange(first, end, outcome)) > 1
                && (heapBytes > MAX_HEAP_BYTES || !limits.hasSpareMemory() || !limits.hasMemory(heapBytes, 0))) {
            coarsenOldest(partition);
        }
    }

    /** Returns the number of blocks that it has written. */
    private int replace(PartitionState partition, OutcomeRange range) {
        if (between(partition, range.first(), range.end())
                .allMatch(old -> old.outcome().equals(range.outcome()))) {
            return 0;
        }
        NavigableMap<Long, Block> replaced = new TreeMap<>(blocksAround(partition, range.first(), range.end()));
        List<OutcomeRange> merged = new ArrayList<>();
        between(partition, replaced.isEmpty() ? range.first() : replaced.firstKey(), range.first())
                .forEach(before -> append(merged, before));
        append(merged, range);
        between(
                        partition,
                        range.end(),
                        replaced.isEmpty()
                                ? 0
                                : replaced.lastEntry().getValue().last.end())
                .forEach(after -> append(merged, after));
        if (!merged.isEmpty() && merged.getLast().is(JobOutcome.Kind.NONE)) {
            merged.removeLast();
        }
        replaced.keySet().forEach(first -> delete(partition, first));
        int count = Math.ceilDiv(merged.size(), MAX_BLOCK_RANGES);
        for (int i = 0; i < count; i++) {
            int slot = usedSlots.nextClearBit(0);
            OutcomeBlock block = OutcomeRange.encode(
                            merged.subList(i * merged.size() / count, (i + 1) * merged.size() / count))
                    .setPartition(partition.message)
                    .build();
            index(partition, slot, block);
            pending.put(slot, block);
        }
        return count;
    }

    private static void append(List<OutcomeRange> consecutive, OutcomeRange next) {
        if (!consecutive.isEmpty() && consecutive.getLast().outcome().equals(next.outcome())) {
            consecutive.add(new OutcomeRange(consecutive.removeLast().first(), next.end(), next.outcome()));
        } else if (!consecutive.isEmpty() || !next.is(JobOutcome.Kind.NONE)) {
            consecutive.add(next);
        }
    }

    /**
     * Frees more than a new block takes: the two oldest become a few vague ranges. Their minutes rise with the offsets, and are
     * never earlier than the true ones, which is all that holds need.
     */
    private void coarsenOldest(PartitionState partition) {
        long end = of(partition).keySet().stream().limit(3).reduce(0L, Math::max);
        List<OutcomeRange> oldest = between(partition, 0, end)
                .filter(range -> !range.is(JobOutcome.Kind.NONE))
                .toList();
        long latest = oldest.stream()
                .mapToLong(range -> range.outcome().getMinute())
                .max()
                .orElse(0);
        long holdMinutes = partition.holdFinishedMs / MINUTE_MS;
        long step = Math.max(1, holdMinutes / COARSE_STEPS);
        long released = Math.max(0, of(partition).lastEntry().getValue().maxMinute - holdMinutes - 1);
        List<OutcomeRange> coarse = new ArrayList<>();
        for (OutcomeRange range : oldest) {
            long minute = range.outcome().getMinute();
            minute = Math.min(latest, minute <= released ? released : Math.ceilDiv(minute, step) * step);
            OutcomeRange joined =
                    coarse.isEmpty() || coarse.getLast().outcome().getMinute() < minute ? range : coarse.removeLast();
            minute = Math.max(minute, joined.outcome().getMinute());
            long latestMinute = Math.max(minute, Math.max(joined.latestMinute(), range.latestMinute()));
            coarse.add(new OutcomeRange(
                    joined.first(),
                    range.end(),
                    OutcomeRange.vague(commonKind(joined, range), latestMinute).toBuilder()
                            .setMinute(minute)
                            .build()));
        }
        int _ = replace(partition, new OutcomeRange(0, end, OutcomeRange.NONE));
        coarse.forEach(range -> replace(partition, range));
    }

    private static JobOutcome.Kind commonKind(OutcomeRange a, OutcomeRange b) {
        if (a.is(b.outcome().getKind())) {
            return a.outcome().getKind();
        }
        return Stream.of(a, b)
                        .allMatch(
                                one -> one.is(JobOutcome.Kind.DONE, JobOutcome.Kind.EXCLUDED, JobOutcome.Kind.FINISHED))
                ? JobOutcome.Kind.FINISHED
                : JobOutcome.Kind.FORGOTTEN;
    }

    /** The last minute in which a job before this offset may have been done, or 0. */
    long lastDoneBefore(PartitionState partition, long offset) {
        return between(partition, 0, Math.min(offset, partition.position))
                .filter(range -> range.is(JobOutcome.Kind.DONE, JobOutcome.Kind.FINISHED, JobOutcome.Kind.FORGOTTEN))
                .mapToLong(OutcomeRange::latestMinute)
                .reduce(partition.deletedMinute, Math::max);
    }

    /** Frees the blocks whose records the topic has deleted. */
    void deleteBefore(PartitionState partition, long logStart) {
        partition.deletedMinute = lastDoneBefore(partition, logStart);
        while (!of(partition).isEmpty()
                && of(partition).firstEntry().getValue().last.end() <= logStart) {
            delete(partition, of(partition).firstKey());
        }
    }

    /** The first job that has ended less than the time of the hold ago, or else the position. */
    long heldFrom(PartitionState partition, long nowMs) {
        long minute = Math.max(1, (nowMs - partition.holdFinishedMs) / MINUTE_MS);
        return of(partition).values().stream()
                .filter(block -> partition.holdFinishedMs > 0 && block.maxMinute >= minute)
                .flatMap(block -> OutcomeRange.decode(block.message()).stream())
                .filter(range -> range.heldSinceMinute() >= minute)
                .mapToLong(OutcomeRange::first)
                .limit(1)
                .reduce(partition.position, Math::min);
    }

    /** From this offset on, the outcome and the minute of every finished job are known. */
    long horizon(PartitionState partition) {
        return of(partition).values().stream().mapToLong(Block::horizon).max().orElse(0);
    }

    /** No job from this offset on may have been cancelled. */
    long cancelledEnd(PartitionState partition) {
        return of(partition).values().stream()
                .mapToLong(Block::cancelledEnd)
                .max()
                .orElse(0);
    }

    private void index(PartitionState partition, int slot, OutcomeBlock message) {
        List<OutcomeRange> ranges = OutcomeRange.decode(message);
        long maxMinute = 0;
        long horizon = 0;
        long cancelledEnd = 0;
        for (OutcomeRange range : ranges) {
            maxMinute = Math.max(maxMinute, range.outcome().getMinute());
            horizon = range.hasExactMinute() && !range.is(JobOutcome.Kind.FINISHED, JobOutcome.Kind.FORGOTTEN)
                    ? horizon
                    : range.end();
            cancelledEnd = range.is(JobOutcome.Kind.CANCELLED, JobOutcome.Kind.FORGOTTEN) ? range.end() : cancelledEnd;
        }
        Block block = new Block(slot, message.toByteString(), ranges.getLast(), maxMinute, horizon, cancelledEnd);
        blocks.computeIfAbsent(partition.id, _ -> new TreeMap<>()).put(message.getFirst(), block);
        usedSlots.set(slot);
        heapBytes += block.heapBytes();
    }

    private void delete(PartitionState partition, long first) {
        Block block = Objects.requireNonNull(of(partition).remove(first));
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

    /** Passes on the slots that have changed since the last call; a null block frees its slot. */
    void store(BiConsumer<Integer, @Nullable OutcomeBlock> slots) {
        pending.forEach(slots);
        pending.clear();
    }
}
