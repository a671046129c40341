package io.jofka.node.tier.upload;

import io.jofka.node.common.Clock;
import io.jofka.node.common.TokenBucket;
import java.util.function.LongConsumer;

/**
 * Keeps the uploads of a node to their rate. Below it, each pass over the logs runs only as fast as the backlog
 * requires, because bursts would delay producers. Thread-safe.
 */
final class UploadThrottle {
    private static final long MIN_PAUSE_NANOS = 100_000;

    private static final long MIN_NEEDED_RATE = 64 << 20;

    /** Slower puts would time out. Lower rates are met by the gaps between uploads. */
    private static final long MIN_PUT_RATE = 16 << 20;

    /** Unused time that may be made up for, because uploads start only at ticks. */
    private static final double BURST_SECONDS = 0.5;

    private final Clock clock;
    private final long bytesPerSecond;
    private final LongConsumer pause;
    private volatile long neededRate = MIN_NEEDED_RATE;
    private long nextBlockNanos = Long.MIN_VALUE;
    private final TokenBucket uploads;

    UploadThrottle(Clock clock, long bytesPerSecond, LongConsumer pause) {
        this.clock = clock;
        this.bytesPerSecond = bytesPerSecond > 0 ? bytesPerSecond : Long.MAX_VALUE;
        this.pause = pause;
        this.uploads = new TokenBucket(BURST_SECONDS, (double) this.bytesPerSecond, clock.nanos());
    }

    synchronized boolean allowsUpload() {
        return uploads.available((double) bytesPerSecond, clock.nanos()) >= 0;
    }

    /** Each pass aims to get through the bytes that are due in one second. */
    void setBacklog(long dueBytes) {
        neededRate = Math.max(MIN_NEEDED_RATE, dueBytes);
    }

    void afterScanning(int bytes, long startNanos) {
        pause.accept(Math.max(MIN_PAUSE_NANOS, startNanos + bytes * 1_000_000_000L / neededRate - clock.nanos()));
    }

    void beforeSending(int bytes) {
        pause.accept(Math.max(MIN_PAUSE_NANOS, reserve(bytes)));
    }

    private synchronized long reserve(int bytes) {
        long now = clock.nanos();
        long start = Math.max(nextBlockNanos, now);
        nextBlockNanos = start + bytes * 1_000_000_000L / Math.clamp(bytesPerSecond, MIN_PUT_RATE, neededRate);
        uploads.use(bytes, (double) bytesPerSecond, now);
        return start - now;
    }
}
