package io.jofka.node.broker.replica;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.jofka.node.common.TokenBucket;

/**
 * Limits the rate at which replicas that are being moved are fetched by this node, or from it. A token bucket: fills at
 * the rate, holds the bytes of one second, and may be overdrawn by one fetch, which is paid back before the next. Over
 * any time t, at most rate * (t + 1 s) bytes and one fetch pass. Pure: the caller passes the time (ns, monotonic).
 * Thread-safe.
 */
final class ReplicaThrottle {
    static final long UNLIMITED = Long.MAX_VALUE;

    // guarded by this
    private long bytesPerSecond = UNLIMITED;
    private TokenBucket bucket = new TokenBucket(1, 0, 0);

    /**
     * @param rate bytes per second, 1 or more
     * @return whether the rate has changed
     */
    @CanIgnoreReturnValue
    synchronized boolean setRate(long rate, long nowNanos) {
        if (rate == bytesPerSecond) {
            return false;
        }
        if (bytesPerSecond == UNLIMITED) {
            bucket = new TokenBucket(1, (double) rate, nowNanos);
        } else {
            // the time so far counts at the old rate
            var _ = tokens(nowNanos);
        }
        bytesPerSecond = rate;
        return true;
    }

    synchronized boolean isLimited() {
        return bytesPerSecond != UNLIMITED;
    }

    private double tokens(long nowNanos) {
        return bucket.available((double) bytesPerSecond, nowNanos);
    }

    /** Bytes that may be fetched now; 0 while the bucket is overdrawn. */
    synchronized long available(long nowNanos) {
        return isLimited() ? Math.max(0, (long) tokens(nowNanos)) : UNLIMITED;
    }

    synchronized void consume(long bytes, long nowNanos) {
        if (isLimited()) {
            bucket.use((double) bytes, (double) bytesPerSecond, nowNanos);
        }
    }

    /** Milliseconds until the next fetch is allowed; 0 if it is allowed now. */
    synchronized long waitMs(long nowNanos) {
        return isLimited() ? Math.max(0, (long) Math.ceil((1 - tokens(nowNanos)) / bytesPerSecond * 1_000)) : 0;
    }
}
