package io.jofka.node.tier.upload;

import io.jofka.node.common.Clock;
import java.util.function.LongConsumer;

/**
 * Keeps the uploads of a node to their rate. Below it, each pass over the logs runs only as fast as the backlog
 * requires, because bursts would delay producers. Thread-safe.
 */
final class Pace {
    private static final long REST_NANOS = 100_000;

    private static final long MIN_NEEDED_RATE = 64 << 20;

    /** Slower puts would time out. Lower rates are met by the gaps between uploads. */
    private static final long MIN_PUT_RATE = 16 << 20;

    /** Unused time that may be made up for, because uploads start only at ticks. */
    private static final long CREDIT_NANOS = 500_000_000;

    private final Clock clock;
    private final long bytesPerSecond;
    private final LongConsumer pause;
    private volatile long neededRate = MIN_NEEDED_RATE;
    private long nextBlockNanos = Long.MIN_VALUE;
    private long nextUploadNanos = Long.MIN_VALUE;

    Pace(Clock clock, long bytesPerSecond, LongConsumer pause) {
        this.clock = clock;
        this.bytesPerSecond = bytesPerSecond > 0 ? bytesPerSecond : Long.MAX_VALUE;
        this.pause = pause;
    }

    synchronized boolean allowsUpload() {
        return clock.nanos() + CREDIT_NANOS >= nextUploadNanos;
    }

    /** Each pass aims to get through the bytes that are due in one second. */
    void setBacklog(long dueBytes) {
        neededRate = Math.max(MIN_NEEDED_RATE, dueBytes);
    }

    void afterScanning(int bytes, long startNanos) {
        pause.accept(Math.max(REST_NANOS, startNanos + bytes * 1_000_000_000L / neededRate - clock.nanos()));
    }

    void beforeSending(int bytes) {
        pause.accept(Math.max(REST_NANOS, reserve(bytes * 1_000_000_000L)));
    }

    private synchronized long reserve(long byteNanos) {
        long now = clock.nanos();
        long start = Math.max(nextBlockNanos, now);
        nextBlockNanos = start + byteNanos / Math.clamp(bytesPerSecond, MIN_PUT_RATE, neededRate);
        nextUploadNanos = Math.max(nextUploadNanos, now) + byteNanos / bytesPerSecond;
        return start - now;
    }
}
