package io.jofka.node.live.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Counts latencies in eight buckets for each power of two of microseconds. Nodes exchange the counts and add them up, so
 * the buckets must be the same in all versions. Thread-safe.
 */
final class LatencyHistogram {
    private static final int PARTS_BITS = 3;
    private static final int PARTS = 1 << PARTS_BITS;
    /** The last bucket counts everything above about two minutes. */
    private static final int BUCKETS = 25 * PARTS;

    private final AtomicIntegerArray counts = new AtomicIntegerArray(BUCKETS);

    void add(long nanos) {
        counts.getAndIncrement(bucket(Math.max(0, nanos / 1_000)));
    }

    static int bucket(long micros) {
        if (micros < PARTS) {
            return (int) micros;
        }
        int power = 63 - Long.numberOfLeadingZeros(micros);
        int part = (int) (micros >> (power - PARTS_BITS)) & (PARTS - 1);
        return Math.min(BUCKETS - 1, (power - PARTS_BITS + 1) * PARTS + part);
    }

    /** Exclusive end of a bucket in microseconds. */
    private static long end(int bucket) {
        if (bucket < PARTS) {
            return bucket + 1L;
        }
        int shift = bucket / PARTS - 1;
        return (long) (PARTS + bucket % PARTS + 1) << shift;
    }

    /** Returns the counts since the last call, without empty buckets at the end. */
    List<Integer> take() {
        List<Integer> taken = new ArrayList<>();
        int kept = 0;
        for (int i = 0; i < BUCKETS; i++) {
            int count = counts.getAndSet(i, 0);
            taken.add(count);
            kept = count > 0 ? i + 1 : kept;
        }
        return taken.subList(0, kept);
    }

    static List<Integer> sum(List<Integer> one, List<Integer> other) {
        List<Integer> sum = new ArrayList<>();
        for (int i = 0; i < Math.max(one.size(), other.size()); i++) {
            sum.add((i < one.size() ? one.get(i) : 0) + (i < other.size() ? other.get(i) : 0));
        }
        return sum;
    }

    /** The latency that this share of all requests did not exceed, in milliseconds; -1 if there were none. */
    static double quantileMs(List<Integer> counts, double share) {
        long all = counts.stream().mapToLong(Integer::longValue).sum();
        long wanted = Math.max(1, (long) Math.ceil(all * share));
        long seen = 0;
        for (int i = 0; i < counts.size(); i++) {
            seen += counts.get(i);
            if (seen >= wanted) {
                return (double) end(i) / TimeUnit.MILLISECONDS.toMicros(1);
            }
        }
        return -1;
    }
}
