package io.jofka.node.records.search;

import io.jofka.node.common.Clock;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Lets searches take turns on half of the processors. While the node appends records, the turns are shorter and a pause follows
 * each: the operating system would otherwise keep a producer's thread waiting behind a scan for milliseconds. Thread-safe.
 */
public final class ScanSlots {
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SHORT_SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long QUIET_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Semaphore slots =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);
    private final Clock clock;
    private final LongSupplier appendedBatches;
    private volatile long seenBatches;
    private volatile long quietFromNanos;

    public ScanSlots(Clock clock, LongSupplier appendedBatches) {
        this.clock = clock;
        this.appendedBatches = appendedBatches;
        this.quietFromNanos = clock.nanos();
    }

    /** Waits for a slot, and returns for how many nanoseconds the caller may use it. */
    long acquire() {
        slots.acquireUninterruptibly();
        return isAppending() ? SHORT_SLICE_NANOS : SLICE_NANOS;
    }

    /** Ends a whole slice. Call before {@link #release} wakes the next search, which would run ahead of waiting requests. */
    @SuppressWarnings("ThreadPriorityCheck") // a virtual thread yields its carrier
    void letOthersRun() {
        if (isAppending()) {
            LockSupport.parkNanos(PAUSE_NANOS);
        } else {
            Thread.yield();
        }
    }

    void release() {
        slots.release();
    }

    private boolean isAppending() {
        long now = clock.nanos();
        long batches = appendedBatches.getAsLong();
        if (batches != seenBatches) {
            seenBatches = batches;
            quietFromNanos = now + QUIET_AFTER_NANOS;
        }
        return now - quietFromNanos < 0;
    }
}
