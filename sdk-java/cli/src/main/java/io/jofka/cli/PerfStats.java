package io.jofka.cli;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/** Collects the results of a measurement. {@link #done} may be called from any thread. */
final class PerfStats {
    private static final long SHOW_NANOS = 500_000_000;
    private static final long MAX_MICROS = 1L << 50;
    private static final int BAR = 40;

    private final Progress progress;
    private final long wanted;
    private final LongAdder count = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final Histogram times = new AtomicHistogram(MAX_MICROS, 2);
    private final long start = System.nanoTime();
    private volatile long last = start;
    private long shownAt = start;
    private long shownCount;

    PerfStats(Progress progress, long wanted) {
        this.progress = progress;
        this.wanted = wanted;
    }

    void done(int size, long micros) {
        count.increment();
        bytes.add(size);
        times.recordValue(Math.clamp(micros, 0, MAX_MICROS));
        last = System.nanoTime();
    }

    long count() {
        return count.sum();
    }

    /** Draws a bar for each doubling of the duration, and lists the usual percentiles. */
    String histogram() {
        Map<Long, Long> counts = new LinkedHashMap<>();
        for (HistogramIterationValue step : times.logarithmicBucketValues(16, 2)) {
            if (step.getCountAddedInThisIterationStep() > 0) {
                counts.put(step.getValueIteratedTo(), step.getCountAddedInThisIterationStep());
            }
        }
        long most = counts.values().stream().reduce(1L, Math::max);
        StringBuilder text = new StringBuilder();
        counts.forEach((end, here) -> text.append(String.format(
                Locale.ROOT,
                "<= %9s  %-" + BAR + "s %5.1f %%%n",
                duration(end),
                "#".repeat((int) Math.max(1, here * BAR / most)),
                100.0 * here / count())));
        return text + "p50 " + percentile(50) + ", p90 " + percentile(90) + ", p99 " + percentile(99) + ", p99.9 "
                + percentile(99.9) + ", max " + percentile(100) + "\n";
    }

    private String percentile(double percent) {
        return duration(times.getValueAtPercentile(percent));
    }

    private static String duration(long micros) {
        return micros < 1000
                ? micros + " us"
                : String.format(Locale.ROOT, micros < 10_000_000 ? "%.1f ms" : "%.0f ms", micros / 1000.0);
    }

    /** Shows the current rate, at most twice a second. */
    void show() {
        long now = System.nanoTime();
        if (now - shownAt < SHOW_NANOS) {
            return;
        }
        long all = count();
        long rate = (all - shownCount) * 1_000_000_000 / (now - shownAt);
        progress.show(all, wanted, String.format(Locale.ROOT, "records, %,d/s", rate));
        shownAt = now;
        shownCount = all;
    }

    private double seconds() {
        return Math.max(1, last - start) / 1e9;
    }

    String rates() {
        return String.format(
                Locale.ROOT,
                "%s in %.2f s: %,.0f records/s, %s/s",
                NumberFormat.of(count(), "record"),
                seconds(),
                count() / seconds(),
                NumberFormat.bytes(bytes.sum() / seconds()));
    }

    /** The result for JSON output. Times are in microseconds. */
    Map<String, Object> result(boolean withTimes) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("records", count());
        result.put("bytes", bytes.sum());
        result.put("seconds", seconds());
        result.put("recordsPerSecond", Math.round(count() / seconds()));
        if (withTimes) {
            result.put("p50Us", times.getValueAtPercentile(50));
            result.put("p99Us", times.getValueAtPercentile(99));
            result.put("p999Us", times.getValueAtPercentile(99.9));
            result.put("mostUs", times.getValueAtPercentile(100));
        }
        return result;
    }
}
