package io.jofka.node.access;

/**
 * Compares what a client uses with a rate. A client that used less for some seconds may use as much more at once. Not
 * thread-safe.
 */
public final class TokenBucket {
    /** Largest burst, in seconds of the rate. Apache Kafka measures rates over the same time. */
    public static final int BURST_SECONDS = 10;

    private static final double NANOS_PER_SECOND = 1e9;

    /** What the client may use immediately; negative if it used too much. */
    private double tokens;

    private long sinceNanos;

    /** Starts with a whole burst. */
    public TokenBucket(double rate, long nowNanos) {
        this.tokens = rate * BURST_SECONDS;
        this.sinceNanos = nowNanos;
    }

    /** @param rate per second; may differ from the last call */
    public void use(double amount, double rate, long nowNanos) {
        refill(rate, nowNanos);
        tokens -= amount;
    }

    /** Time until the client keeps to the rate again, in nanoseconds; 0 if it does. */
    public long delayNanos(double rate, long nowNanos) {
        refill(rate, nowNanos);
        return tokens >= 0 ? 0 : (long) Math.ceil(-tokens / rate * NANOS_PER_SECOND);
    }

    /** Whether the bucket holds no more information than a new one. */
    public boolean isFull(double rate, long nowNanos) {
        refill(rate, nowNanos);
        return tokens >= rate * BURST_SECONDS;
    }

    private void refill(double rate, long nowNanos) {
        double earned = (nowNanos - sinceNanos) / NANOS_PER_SECOND * rate;
        tokens = Math.min(rate * BURST_SECONDS, tokens + earned);
        sinceNanos = nowNanos;
    }
}
