package io.jofka.sdk.http;

import java.time.Duration;

/** Delay before the next attempt: starts at 20 ms and doubles each time, up to 1 s. Not thread-safe. */
public final class Backoff {
    private static final long FIRST_NANOS = Duration.ofMillis(20).toNanos();
    private static final long MAX_NANOS = Duration.ofSeconds(1).toNanos();

    private long next = FIRST_NANOS;

    public long nextNanos() {
        long now = next;
        next = Math.min(MAX_NANOS, 2 * next);
        return now;
    }

    /** Restarts at the shortest delay, after a success. */
    public void reset() {
        next = FIRST_NANOS;
    }
}
