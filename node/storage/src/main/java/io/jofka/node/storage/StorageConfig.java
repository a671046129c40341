package io.jofka.node.storage;

import static io.jofka.node.common.Bounds.requireInRange;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Limits of one log directory.
 *
 * @param maxOpenFiles maximum number of cached open segment files, 16 to 1,000,000. Keep it below half of the process's
 *     open-file limit, since a written file takes two descriptors; files still held by readers are not counted
 * @param indexCacheBytes heap for indexes of closed segments, at least 64 KiB
 * @param forceThreads platform threads that flush files, 1 to 64; 0 flushes in the caller's thread, which makes
 *     simulations reproducible
 * @param checkpointMs interval in ms at which the checkpoint is written if something changed; 0 writes it only on
 *     {@code checkpoint()} and {@code close()}
 * @param flushMs time in ms after which unflushed data is flushed in the background, to limit what recovery reads after
 *     a crash
 * @param inlineSnapshotBytes maximum size of a producer snapshot that is kept in the checkpoint instead of its own
 *     file, 0 to 64 KiB
 * @param compactionMapBytes heap for the key map of one compaction pass, 24 bytes per key, at least 64 KiB; the pass
 *     also remembers one producer per 128 bytes of it
 * @param maxInflatedBytes maximum decompressed size in bytes of a batch read by a lookup or by compaction
 * @param journalBytes maximum size of the journal; 0 flushes each log by itself
 */
public record StorageConfig(
        int maxOpenFiles,
        long indexCacheBytes,
        int forceThreads,
        long checkpointMs,
        long flushMs,
        int inlineSnapshotBytes,
        int compactionMapBytes,
        long maxInflatedBytes,
        long journalBytes) {
    /** What one operation on a log may need at the same time, with some margin. */
    public static final int MIN_OPEN_FILES = 16;

    /** Below this size, there is no journal. */
    public static final int MIN_JOURNAL_BYTES = 16 << 10;

    private static final int MAX_OPEN_FILES = 20_000;

    public StorageConfig {
        requireInRange("maxOpenFiles", maxOpenFiles, MIN_OPEN_FILES, 1_000_000);
        requireInRange("indexCacheBytes", indexCacheBytes, 64 << 10, Long.MAX_VALUE);
        requireInRange("forceThreads", forceThreads, 0, 64);
        requireInRange("checkpointMs", checkpointMs, 0, 3_600_000);
        requireInRange("flushMs", flushMs, 1, 3_600_000);
        requireInRange("inlineSnapshotBytes", inlineSnapshotBytes, 0, 64 << 10);
        requireInRange("compactionMapBytes", compactionMapBytes, 64 << 10, 1 << 30);
        requireInRange("maxInflatedBytes", maxInflatedBytes, 1 << 10, Integer.MAX_VALUE - 8);
        requireInRange("journalBytes", journalBytes, 0, Long.MAX_VALUE);
    }

    /** Settings for a node that has the machine to itself. */
    public static StorageConfig defaults() {
        return new StorageConfig(
                openFilesWithin(maxFileDescriptors()),
                64L << 20,
                2,
                5_000,
                30_000,
                1 << 10,
                64 << 20,
                256L << 20,
                256L << 20);
    }

    /** The number of files that the process may have open. */
    public static long maxFileDescriptors() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    /** A written file takes two descriptors, and half of all descriptors are reserved for connections. */
    static int openFilesWithin(long descriptors) {
        return Math.clamp(descriptors / 4, MIN_OPEN_FILES, MAX_OPEN_FILES);
    }

    /** No threads or timers: everything runs in the caller's thread. */
    public static StorageConfig simulated() {
        return new StorageConfig(64, 1L << 20, 0, 0, 30_000, 1 << 10, 1 << 20, 64L << 20, 64 << 10);
    }
}
