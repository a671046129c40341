package io.jofka.sdk.consume;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The records that a consumer without auto-commit has returned, and that no transaction has committed. Knows when a
 * transaction must not commit their offsets. Not thread-safe.
 */
public final class UnconfirmedRecords {
    /** Orders the polls of all consumers and the aborts of all transactions. */
    private static final AtomicLong CLOCK = new AtomicLong();

    /** The offset of the first such record in each partition. */
    private final Map<PartitionName, Long> firstOffsets = new HashMap<>();

    private long oldestPoll;
    private long latestPoll;
    private boolean hasLostPartitions;
    private boolean isRewound;

    /** The present instant, in the order that {@link #mayBeSkipped} uses. */
    public static long now() {
        return CLOCK.incrementAndGet();
    }

    void onPoll() {
        latestPoll = now();
        isRewound = false;
    }

    /** A poll has returned records, which start at these offsets. */
    void onRecordsReturned(Map<PartitionName, Long> starts) {
        if (firstOffsets.isEmpty()) {
            oldestPoll = latestPoll;
        }
        starts.forEach(firstOffsets::putIfAbsent);
    }

    Set<PartitionName> partitions() {
        return Set.copyOf(firstOffsets.keySet());
    }

    /** The records before the offset are committed; {@code hasMore} if later ones were returned. */
    void confirm(PartitionName partition, long offset, boolean hasMore) {
        if (hasMore) {
            firstOffsets.put(partition, offset);
        } else {
            firstOffsets.remove(partition);
        }
    }

    /** The records before the offset were committed outside of a transaction. */
    void skipTo(PartitionName partition, long offset) {
        firstOffsets.computeIfPresent(partition, (same, first) -> Math.max(first, offset));
    }

    void seek(PartitionName partition, long offset) {
        firstOffsets.computeIfPresent(partition, (same, first) -> offset > first ? first : null);
    }

    /** The consumer no longer has these partitions. */
    void lose(Set<PartitionName> partitions) {
        hasLostPartitions |= firstOffsets.keySet().removeAll(partitions);
    }

    /** Forgets all records, and returns the offsets from which they must be read again. */
    Map<PartitionName, Long> rewind() {
        Map<PartitionName, Long> starts = new HashMap<>(firstOffsets);
        isRewound |= hasLostPartitions || !starts.isEmpty();
        hasLostPartitions = false;
        firstOffsets.clear();
        return starts;
    }

    /** Whether some are of partitions that the consumer has lost, so that their next owner reads them too. */
    public boolean hasLostPartitions() {
        return hasLostPartitions;
    }

    /** Whether the application polled again after an abort, so that it may have dropped the records of that transaction. */
    public boolean mayBeSkipped(NavigableSet<Long> aborts) {
        Long abort = aborts.higher(oldestPoll);
        return !firstOffsets.isEmpty() && abort != null && abort < latestPoll;
    }

    /** Whether the next poll returns the records of the last one again. */
    public boolean isRewound() {
        return isRewound;
    }
}
