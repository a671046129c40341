package io.jofka.tests.faults;

import io.jofka.tests.history.Pace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The times in which faults excuse a client's pause. Times are those of {@link System#nanoTime}. For one thread. */
final class Outages {
    private record Outage(long fromNanos, long toNanos) {}

    private final List<Outage> outages = new ArrayList<>();

    /** Outages must be added in order, and must not overlap. */
    void add(long fromNanos, long toNanos) {
        outages.add(new Outage(fromNanos, toNanos));
    }

    /** The longest part of a gap that has no outage. */
    Duration unexcused(Pace.Stretch gap) {
        long longest = 0;
        long from = gap.fromNanos();
        for (Outage outage : outages) {
            if (outage.toNanos() > from && outage.fromNanos() < gap.toNanos()) {
                longest = Math.max(longest, outage.fromNanos() - from);
                from = outage.toNanos();
            }
        }
        return Duration.ofNanos(Math.max(longest, gap.toNanos() - from));
    }
}
