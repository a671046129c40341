package io.jofka.node.common;

/** Limits a rate. It may be overdrawn, and the debt is paid back before the next use. Times are monotonic. Not thread-safe. */
public final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    private final double burstSeconds;
    /** Negative while the bucket is overdrawn. */
    private double tokens;

    private long refilledNanos;

    /** Starts full, with the tokens of {@code burstSeconds}. All rates are per second, and may differ from call to call. */
    public TokenBucket(double burstSeconds, double rate, long nowNanos) {
        this.burstSeconds = burstSeconds;
        this.tokens = rate * burstSeconds;
        this.refilledNanos = nowNanos;
    }

    public double available(double rate, long nowNanos) {
        tokens =
                Math.min(rate * burstSeconds, tokens + Math.max(0, nowNanos - refilledNanos) / NANOS_PER_SECOND * rate);
        refilledNanos += Math.max(0, nowNanos - refilledNanos);
        return tokens;
    }

    public void use(double amount, double rate, long nowNanos) {
        tokens = available(rate, nowNanos) - amount;
    }

    /** Time until the debt is paid back; 0 if there is none. */
    public long delayNanos(double rate, long nowNanos) {
        return Math.max(0, (long) Math.ceil(-available(rate, nowNanos) / rate * NANOS_PER_SECOND));
    }

    /** Whether the bucket is the same as a new one. */
    public boolean isFull(double rate, long nowNanos) {
        return available(rate, nowNanos) >= rate * burstSeconds;
    }
}
