package io.jofka.streams.run;

import java.time.Duration;

/** How many records a task handles before it checks whether a commit is due: few if they are slow, more if fast. */
final class StepSize {
    private static final int MAX_RECORDS = 20;
    private static final long SLOW_NANOS = Duration.ofMillis(10).toNanos();

    private int records = 1;

    int records() {
        return records;
    }

    /** Only a full step shows that records are fast: a step without records takes no time either. */
    void adjust(boolean wasFull, long tookNanos) {
        if (tookNanos > SLOW_NANOS) {
            records = 1;
        } else if (wasFull) {
            records = Math.min(MAX_RECORDS, 2 * records);
        }
    }
}
