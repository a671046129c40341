package io.jofka.node.storage.log;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Disk;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps part of the disk free of records, so that metadata, checkpoints, the deletion of topics and a restart still
 * work when records have filled the rest. Thread-safe.
 */
final class DiskReserve {
    private static final long MAX_AGE_NANOS = 1_000_000_000L;
    /** Files take whole blocks, so small appends to many logs need more than their size. */
    private static final int BLOCK_BYTES = 4096;

    private static final long MIN_FREE_BYTES = 8L << 20;

    private record SpaceCheck(boolean hasSpace, long measuredNanos) {}

    private final Disk disk;
    private final Path root;
    private final Clock clock;
    /** What may be written before the free space is measured again. */
    private final AtomicLong credit = new AtomicLong();

    private volatile long measuredNanos;
    private volatile long reservedBytes;
    private volatile Predicate<TopicPartition> exempt = _ -> false;
    private volatile @Nullable SpaceCheck lastCheck;

    DiskReserve(Disk disk, Path root, Clock clock) {
        this.disk = disk;
        this.root = root;
        this.clock = clock;
    }

    void set(long bytes) {
        reservedBytes = bytes;
    }

    void exempt(Predicate<TopicPartition> partitions) {
        exempt = partitions;
    }

    /**
     * Throws FULL unless an append of this size leaves the reserve free. Transaction markers and the exempt partitions
     * may use a quarter of it: transactions must still end, and consumers commit their offsets.
     */
    void requireSpaceToAppend(TopicPartition partition, long bytes, boolean markers) {
        long reserved = reservedBytes;
        if (reserved > 0
                && (credit.addAndGet(-bytes - BLOCK_BYTES) < 0 || clock.nanos() - measuredNanos > MAX_AGE_NANOS)) {
            long allowed = markers || exempt.test(partition) ? reserved / 4 : 0;
            // use only half of the free space before measuring again, since the disk has other writers
            credit.set((require(bytes, reserved - allowed) - allowed) / 2);
            measuredNanos = clock.nanos();
        }
    }

    /** Throws FULL unless a segment rewrite fits. It frees space afterwards, so it may use half of the reserve. */
    void requireSpaceToRewrite(long bytes) {
        if (reservedBytes > 0) {
            var _ = require(bytes, reservedBytes / 2);
        }
    }

    /** Whether there was space for more than a few batches above the reserve, within the last second. */
    boolean hasFreeSpace() {
        SpaceCheck known = lastCheck;
        if (known == null || clock.nanos() - known.measuredNanos() > MAX_AGE_NANOS) {
            known = new SpaceCheck(checkFreeSpace(), clock.nanos());
            lastCheck = known;
        }
        return known.hasSpace();
    }

    private boolean checkFreeSpace() {
        try {
            return disk.usableBytes(root) - reservedBytes > MIN_FREE_BYTES;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns what remains above the reserve. */
    private long require(long bytes, long reserved) {
        long left;
        try {
            left = disk.usableBytes(root) - reserved - bytes;
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable("the free space of " + root, failure);
        }
        if (left < 0) {
            throw new StorageFailure(
                    StorageFailure.Scope.FULL,
                    "No space left for records: the last " + reserved + " bytes of the disk are reserved");
        }
        return left;
    }
}
