package io.jofka.sdk.consume;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Adapts the size of fetches to the link. If responses take long or break off, fetches shrink, so that records arrive
 * early and a failure costs little. If responses are fast, fetches grow again. Thread-safe.
 */
final class FetchSize {
    private static final int MIN_BYTES = 64 << 10;
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long FAST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final int maxBytes;
    private final long holdNanos;
    private int bytes;

    /** {@code hold} is how long a node may delay a response to wait for records, which says nothing about the link. */
    FetchSize(int maxBytes, Duration hold) {
        this.maxBytes = maxBytes;
        this.holdNanos = hold.toNanos();
        this.bytes = maxBytes;
    }

    synchronized int bytes() {
        return bytes;
    }

    /** Records the size and duration of a response. */
    synchronized void onResponse(int size, long nanos) {
        if (nanos - holdNanos > SLOW_NANOS) {
            shrink();
        } else if (nanos < FAST_NANOS && size >= bytes / 2) {
            bytes = Math.min(maxBytes, 2 * bytes);
        }
    }

    /** Records a response that broke off or never arrived. */
    synchronized void onFailure() {
        shrink();
    }

    private void shrink() {
        bytes = Math.max(Math.min(maxBytes, MIN_BYTES), bytes / 2);
    }
}
