package io.jofka.sdk.runtime;

import java.time.Duration;

/** Makes the durations that applications pass safe for arithmetic with {@link System#nanoTime}. */
public final class Timeouts {
    /** Longer than any program runs, and short enough for a sum of several in nanoseconds. */
    public static final Duration FOREVER = Duration.ofDays(50L * 365);

    private Timeouts() {}

    /** Returns the nearest duration from zero to {@link #FOREVER}. */
    public static Duration bounded(Duration timeout) {
        return timeout.isNegative() ? Duration.ZERO : min(timeout, FOREVER);
    }

    public static Duration min(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    /** The {@link System#nanoTime} at which a timeout ends that starts now. */
    public static long endNanos(Duration timeout) {
        return System.nanoTime() + bounded(timeout).toNanos();
    }

    /** The time until {@code endNanos}; zero if it has passed. */
    public static Duration left(long endNanos) {
        return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
    }
}
