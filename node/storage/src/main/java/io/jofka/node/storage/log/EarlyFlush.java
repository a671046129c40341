package io.jofka.node.storage.log;

import io.jofka.node.common.Clock;
import java.util.concurrent.TimeUnit;

/**
 * Flushes logs that nobody waits for in small pieces while others wait for flushes of the same disk. Otherwise, such a
 * log is flushed after {@code flushMs} or when a segment is rolled, and with hundreds of megabytes to write, the disk
 * completes no other flush for up to a second. Thread-safe.
 */
final class EarlyFlush {
    /** The flush of a piece holds up the journal, so its size sets the tail latency of producers. */
    private static final int THRESHOLD_BYTES = 512 << 10;

    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Clock clock;
    private volatile long lastRequestNanos;

    EarlyFlush(Clock clock) {
        this.clock = clock;
        this.lastRequestNanos = clock.nanos() - RECENT_NANOS;
    }

    /** Records that a caller is waiting for a flush on this disk. */
    void onFlushRequested() {
        lastRequestNanos = clock.nanos();
    }

    /** Called after each append, by the log's owner. */
    boolean isDue(Segment active) {
        int size = active.sizeBytes();
        if (size - Math.max(active.flushedBytes, active.earlyFlushAt) < THRESHOLD_BYTES
                || clock.nanos() - lastRequestNanos >= RECENT_NANOS) {
            return false;
        }
        active.earlyFlushAt = size;
        return true;
    }

    /** Does nothing if another flush has covered most of the piece. */
    static void run(LogInternals log) {
        synchronized (log.forceLock()) {
            Segment active = log.active();
            if (!log.isClosed()
                    && log.context.health().failure().isEmpty()
                    && active.sizeBytes() - active.flushedBytes >= THRESHOLD_BYTES / 2) {
                var _ = LogFlusher.flush(log);
            }
        }
    }
}
