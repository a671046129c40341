package io.jofka.node.storage;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps part of the disk free of records, so that metadata, checkpoints, the deletion of topics and a restart still
 * work when records have filled the rest. Thread-safe.
 */
final class DiskReserve {
    private static final long MAX_AGE_NANOS = 1_000_000_000L;
    /** Files take whole blocks, so small appends to many logs need more than their size. */
    private static final int BLOCK_BYTES = 4096;

    private final Disk disk;
    private final Path root;
    private final Clock clock;
    /** What may be written before the free space is measured again. */
    private final AtomicLong credit = new AtomicLong();

    private volatile long measuredNanos;
    private volatile long reservedBytes;

    DiskReserve(Disk disk, Path root, Clock clock) {
        this.disk = disk;
        this.root = root;
        this.clock = clock;
    }

    void set(long bytes) {
        reservedBytes = bytes;
    }

    /** Throws FULL unless an append of this size leaves the reserve free. */
    void append(long bytes) {
        long reserved = reservedBytes;
        if (reserved > 0
                && (credit.addAndGet(-bytes - BLOCK_BYTES) < 0 || clock.nanos() - measuredNanos > MAX_AGE_NANOS)) {
            // others write to the disk too
            credit.set(require(bytes, reserved) / 2);
            measuredNanos = clock.nanos();
        }
    }

    /** The same for the copy of a segment. It frees space afterwards, so it may use half of the reserve. */
    void rewrite(long bytes) {
        if (reservedBytes > 0) {
            var _ = require(bytes, reservedBytes / 2);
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
