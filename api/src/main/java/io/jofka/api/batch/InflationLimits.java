package io.jofka.api.batch;

/**
 * Limits for inflating a compressed batch. Both are checked while inflating, before memory is allocated.
 *
 * @param maxInflatedBytes maximum inflated size of the records of one batch in bytes, 1 to 2^31 - 9
 * @param maxRatio maximum number of inflated bytes per compressed byte, at least 1; applies only beyond the first
 *     {@link #FREE_BYTES}, since small batches of similar records compress very well
 */
public record InflationLimits(long maxInflatedBytes, int maxRatio) {
    /** For stored batches, which a node has checked when they were produced. */
    public static final InflationLimits ANY_SIZE = new InflationLimits(Integer.MAX_VALUE - 8, Integer.MAX_VALUE);

    /** Number of inflated bytes that are allowed whatever the ratio, but not beyond {@code maxInflatedBytes}. */
    public static final int FREE_BYTES = 1 << 20;

    /** Maximum size of an array on every JVM. */
    private static final int MAX_ARRAY = Integer.MAX_VALUE - 8;

    public InflationLimits {
        if (maxInflatedBytes < 1 || maxRatio < 1) {
            throw new IllegalArgumentException("inflation limits must be positive");
        }
    }

    /** 64 MiB and 1,100 to 1: gzip reaches at most 1,032, LZ4 255, Snappy 22. */
    public static InflationLimits defaults() {
        return new InflationLimits(64L << 20, 1_100);
    }

    /** Returns the maximum inflated size of {@code deflatedBytes} compressed bytes. */
    int allowedFor(int deflatedBytes) {
        long byRatio = Math.max(FREE_BYTES, (long) deflatedBytes * maxRatio);
        return (int) Math.min(MAX_ARRAY, Math.min(maxInflatedBytes, byRatio));
    }
}
