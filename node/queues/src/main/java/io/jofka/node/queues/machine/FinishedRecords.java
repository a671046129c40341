package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.StoredValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How, and in which minute, the records of a queue have finished, so that a replay can select them. It keeps this until their topic deletes them. */
final class FinishedRecords {
    /** The lower slots belong to {@link CompletionHistory}. */
    static final int FIRST_SLOT = CompletionHistory.SLOTS + 1;

    static final long MINUTE_MS = 60_000;

    /** For the causes, and again for the minutes. */
    private static final int MAX_HEAP_BYTES = 32 << 20;

    /** Coarse labels lengthen a hold by at most one of so many parts. */
    private static final int COARSE_STEPS = 8;

    /** The numbers of {@link Ending.Cause}. Records that are done have no label. */
    final OffsetLabels causes = new OffsetLabels(FIRST_SLOT);
    /** The labels of unfinished records mean nothing. */
    final OffsetLabels minutes = new OffsetLabels(FIRST_SLOT + 1);

    private final QueueState queue;
    private final QueueLimits limits;

    FinishedRecords(QueueState queue, QueueLimits limits) {
        this.queue = queue;
        this.limits = limits;
    }

    void replay(int slot, @Nullable StoredValue value) {
        causes.replay(slot, value);
        minutes.replay(slot, value);
    }

    void loaded(long nowMs) {
        causes.loaded(queue.partitions, (partition, range) -> forgetCausesBefore(partition, range.end()));
        minutes.loaded(queue.partitions, (partition, range) -> forgetMinutesUntil(partition, range.label()));
        for (PartitionState partition : queue.partitions.values()) {
            // there are such labels only if the log has lost a position
            setCause(partition, partition.position, Long.MAX_VALUE, Ending.Cause.DONE);
            if (partition.timesStart < 0) {
                forgetMinutesUntil(partition, nowMs / MINUTE_MS);
            }
        }
    }

    Ending.Cause causeAt(PartitionState partition, long offset) {
        return Ending.Cause.forNumber((int) causes.get(partition, offset, 1)[0]);
    }

    /** Whether a record from this offset on was cancelled, or may have been. */
    boolean hasCancelled(PartitionState partition, long first) {
        return first < partition.removalsStart || isAnyCancelled(partition, first, Long.MAX_VALUE);
    }

    boolean isAnyCancelled(PartitionState partition, long first, long end) {
        return causes.between(partition, first, end).anyMatch(range -> range.label() == Ending.Cause.CANCELLED_VALUE);
    }

    /** Notes records below the position that have just finished. */
    void add(PartitionState partition, long first, long end, Ending.Cause cause, long nowMs) {
        if (cause != Ending.Cause.DONE) {
            setCause(partition, first, end, cause);
        }
        // all future records get the current minute in advance, so those that finish promptly need no change
        long minute = nowMs / MINUTE_MS;
        LabelledRange future = minutes.last(partition)
                .filter(last -> last.label() == minute && last.end() == Long.MAX_VALUE)
                .orElse(null);
        boolean hasGrown =
                future == null && minutes.set(partition, new LabelledRange(partition.position, Long.MAX_VALUE, minute));
        if (future == null || first < future.first()) {
            hasGrown |= minutes.set(partition, new LabelledRange(first, end, minute));
        }
        if (hasGrown
                && (minutes.heapBytes() > MAX_HEAP_BYTES
                        || !limits.hasSpareMemory()
                        || !limits.hasMemory(minutes.heapBytes(), 0))) {
            coarsen(partition, minutes.evictOldest(partition), minute);
        }
    }

    /**
     * Replaces evicted ranges by a few whose labels rise with the offsets, and are never earlier than the true minutes. Holds and the
     * check for deleted records need no more. Replays cannot select by these labels, so {@link PartitionState#timesStart} passes them.
     */
    private void coarsen(PartitionState partition, List<LabelledRange> evicted, long nowMinute) {
        long latest = evicted.stream().mapToLong(LabelledRange::label).max().orElse(0);
        long holdMinutes = partition.holdFinishedMs / MINUTE_MS;
        long step = Math.max(1, holdMinutes / COARSE_STEPS);
        long released = nowMinute - holdMinutes - 1;
        List<LabelledRange> coarse = new ArrayList<>();
        for (LabelledRange range : evicted) {
            long bound = range.label() <= released ? released : Math.ceilDiv(range.label(), step) * step;
            long label = Math.min(bound, latest);
            if (!coarse.isEmpty() && coarse.getLast().label() >= label) {
                LabelledRange last = coarse.removeLast();
                coarse.add(new LabelledRange(last.first(), range.end(), last.label()));
            } else {
                coarse.add(new LabelledRange(range.first(), range.end(), label));
            }
        }
        for (LabelledRange range : coarse) {
            boolean _ = minutes.set(partition, range);
            forgetMinutesUntil(partition, range.label());
        }
    }

    void setCause(PartitionState partition, long first, long end, Ending.Cause cause) {
        if (causes.set(partition, new LabelledRange(first, end, cause.getNumber()))
                && (causes.heapBytes() > MAX_HEAP_BYTES || !limits.hasMemory(causes.heapBytes(), 0))) {
            causes.evictOldest(partition).forEach(range -> forgetCausesBefore(partition, range.end()));
        }
    }

    void forgetCausesBefore(PartitionState partition, long end) {
        partition.removalsStart = Math.min(Math.max(partition.removalsStart, end), partition.position);
        queue.markDirty(partition);
    }

    void forgetMinutesUntil(PartitionState partition, long minute) {
        partition.timesStart = Math.max(partition.timesStart, minute + 1);
        queue.markDirty(partition);
    }

    boolean hasMinuteAt(PartitionState partition, long offset) {
        return minutes.get(partition, offset, 1)[0] != OffsetLabels.NONE;
    }

    /** The last minute in which a record before this offset has finished, or 0. */
    long lastMinuteBefore(PartitionState partition, long offset) {
        return minutes.between(partition, 0, Math.min(offset, partition.position))
                .mapToLong(LabelledRange::label)
                .reduce(partition.deletedMinute, Math::max);
    }

    void deleteBefore(PartitionState partition, long logStart) {
        long minute = lastMinuteBefore(partition, logStart);
        if (minute > partition.deletedMinute) {
            partition.deletedMinute = minute;
            queue.markDirty(partition);
        }
        causes.deleteBefore(partition, logStart);
        minutes.deleteBefore(partition, logStart);
    }

    /** Holds end only with a minute. So the one that follows the topic's retention is a minute shorter, and never outlasts it. */
    static long holdMs(QueueSettings settings, long retentionMs) {
        return settings.holdFinishedMs() < 0 ? Math.max(0, retentionMs - MINUTE_MS) : settings.holdFinishedMs();
    }

    /** The first record that has finished less than {@code holdMs} ago, or else the position. */
    long heldFrom(PartitionState partition, long holdMs, long nowMs) {
        return holdMs == 0
                ? partition.position
                : minutes.between(partition, 0, partition.position)
                        .filter(range -> range.label() >= (nowMs - holdMs) / MINUTE_MS)
                        .mapToLong(LabelledRange::first)
                        .limit(1)
                        .reduce(partition.position, Math::min);
    }

    /** Forgets the offsets from the position on, after a reset or truncation. */
    void restart(PartitionState partition) {
        partition.removalsStart = Math.min(partition.removalsStart, partition.position);
        setCause(partition, partition.position, Long.MAX_VALUE, Ending.Cause.DONE);
        boolean _ = minutes.set(partition, new LabelledRange(partition.position, Long.MAX_VALUE, OffsetLabels.NONE));
    }

    long heapBytes() {
        return causes.heapBytes() + minutes.heapBytes();
    }

    void store(List<QueueRecord> into) {
        causes.store(queue.id, into);
        minutes.store(queue.id, into);
    }
}
