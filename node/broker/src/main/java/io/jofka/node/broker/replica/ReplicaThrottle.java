package io.jofka.node.broker.replica;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.TimeUnit;

/**
 * Limits the rate at which replicas that are being moved are fetched by this node, or from it. A token bucket: fills at
 * the rate, holds the bytes of one second, and may be overdrawn by one fetch, which is paid back before the next. Over
 * any time t, at most rate * (t + 1 s) bytes and one fetch pass. Pure: the caller passes the time (ns, monotonic).
 * Thread-safe.
 */
final class ReplicaThrottle {
    static final long UNLIMITED = Long.MAX_VALUE;
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    // guarded by this
    private long bytesPerSecond = UNLIMITED;
    private double tokens;
    private long filledNanos;

    /**
     * @param rate bytes per second, 1 or more
     * @return whether the rate has changed
     */
    @CanIgnoreReturnValue
    synchronized boolean limit(long rate, long nowNanos) {
        if (rate == bytesPerSecond) {
            return false;
        }
        if (bytesPerSecond == UNLIMITED) {
            tokens = rate;
            filledNanos = nowNanos;
        } else {
            fill(nowNanos);
        }
        bytesPerSecond = rate;
        tokens = Math.min(tokens, (double) rate);
        return true;
    }

    private void fill(long nowNanos) {
        double more = bytesPerSecond * ((nowNanos - filledNanos) / NANOS);
        tokens = Math.min((double) bytesPerSecond, tokens + Math.max(0, more));
        filledNanos = nowNanos;
    }

    synchronized boolean isLimited() {
        return bytesPerSecond != UNLIMITED;
    }

    /** Bytes that may be fetched now; 0 while the bucket is overdrawn. */
    synchronized long available(long nowNanos) {
        if (bytesPerSecond == UNLIMITED) {
            return UNLIMITED;
        }
        fill(nowNanos);
        return tokens < 1 ? 0 : (long) tokens;
    }

    synchronized void took(long bytes, long nowNanos) {
        if (bytesPerSecond != UNLIMITED) {
            fill(nowNanos);
            tokens -= bytes;
        }
    }

    /** Milliseconds until the next fetch is allowed; 0 if it is allowed now. */
    synchronized long waitMs(long nowNanos) {
        if (bytesPerSecond == UNLIMITED) {
            return 0;
        }
        fill(nowNanos);
        return tokens >= 1 ? 0 : (long) Math.ceil((1 - tokens) / bytesPerSecond * 1_000);
    }
}
