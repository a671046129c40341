package io.jofka.cli;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts durations in microseconds, with a relative error of at most 1/16. Thread-safe. */
final class Histogram {
    private static final int SUB_BITS = 4;
    private static final int BUCKETS_PER_DOUBLING = 1 << SUB_BITS;
    private static final int BAR = 40;

    private final AtomicLongArray counts = new AtomicLongArray(BUCKETS_PER_DOUBLING * (Long.SIZE - SUB_BITS + 1));

    void add(long micros) {
        counts.incrementAndGet(bucket(Math.max(0, micros)));
    }

    private static int bucket(long value) {
        if (value < BUCKETS_PER_DOUBLING) {
            return (int) value;
        }
        int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(value) - SUB_BITS;
        return (shift + 1) * BUCKETS_PER_DOUBLING + (int) (value >>> shift) - BUCKETS_PER_DOUBLING;
    }

    /** Returns the largest value of a bucket. */
    private static long end(int bucket) {
        if (bucket < BUCKETS_PER_DOUBLING) {
            return bucket;
        }
        int shift = bucket / BUCKETS_PER_DOUBLING - 1;
        return ((long) (bucket % BUCKETS_PER_DOUBLING + BUCKETS_PER_DOUBLING + 1) << shift) - 1;
    }

    long count() {
        long sum = 0;
        for (int i = 0; i < counts.length(); i++) {
            sum += counts.get(i);
        }
        return sum;
    }

    /** Returns the duration that {@code share} (0 to 1) of all values do not exceed; 0 if there are none. */
    long percentile(double share) {
        long wanted = Math.max(1, (long) Math.ceil(count() * share));
        long seen = 0;
        for (int i = 0; i < counts.length(); i++) {
            seen += counts.get(i);
            if (seen >= wanted) {
                return end(i);
            }
        }
        return 0;
    }

    /** Draws a bar for each doubling of the duration, and lists the usual percentiles. */
    String render() {
        long all = count();
        StringBuilder text = new StringBuilder();
        long most = 1;
        for (int power = 0; power < counts.length() / BUCKETS_PER_DOUBLING; power++) {
            most = Math.max(most, countInDoubling(power));
        }
        for (int power = 0; power < counts.length() / BUCKETS_PER_DOUBLING; power++) {
            long here = countInDoubling(power);
            if (here > 0) {
                String bar = "#".repeat((int) Math.max(1, here * BAR / most));
                text.append(String.format(
                        Locale.ROOT,
                        "<= %9s  %-" + BAR + "s %5.1f %%%n",
                        formatMicros(end(power * BUCKETS_PER_DOUBLING + BUCKETS_PER_DOUBLING - 1)),
                        bar,
                        100.0 * here / all));
            }
        }
        return text.append(summary()).append('\n').toString();
    }

    private long countInDoubling(int power) {
        long sum = 0;
        for (int i = 0; i < BUCKETS_PER_DOUBLING; i++) {
            sum += counts.get(power * BUCKETS_PER_DOUBLING + i);
        }
        return sum;
    }

    String summary() {
        return "p50 " + formatMicros(percentile(0.5)) + ", p90 " + formatMicros(percentile(0.9)) + ", p99 "
                + formatMicros(percentile(0.99)) + ", p99.9 " + formatMicros(percentile(0.999)) + ", max "
                + formatMicros(percentile(1));
    }

    static String formatMicros(long micros) {
        return micros < 1000
                ? micros + " us"
                : String.format(Locale.ROOT, micros < 10_000_000 ? "%.1f ms" : "%.0f ms", micros / 1000.0);
    }
}
