package io.jofka.node.sim;

import io.jofka.node.common.Clock;
import io.jofka.node.common.SystemClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The system's clock, which a test can move forward and stop: for code that waits in real time. Thread-safe. */
public final class AdvancingClock implements Clock {
    private final Clock source;
    private final long firstWallMs;
    private final long firstNanos;
    private long aheadNanos;

    /** The time since the start at which the clock stands still. */
    private long limitNanos = Long.MAX_VALUE;

    public AdvancingClock() {
        this(new SystemClock());
    }

    /** @param source takes the place of the system's clock */
    public AdvancingClock(Clock source) {
        this.source = source;
        this.firstWallMs = source.wallMs();
        this.firstNanos = source.nanos();
    }

    @Override
    public long wallMs() {
        return firstWallMs + TimeUnit.NANOSECONDS.toMillis(elapsedNanos());
    }

    @Override
    public long nanos() {
        return firstNanos + elapsedNanos();
    }

    private synchronized long elapsedNanos() {
        return Math.min(limitNanos, source.nanos() - firstNanos + aheadNanos);
    }

    /** Moves the clock forward, also if it stands still. */
    public synchronized void advance(Duration time) {
        aheadNanos += time.toNanos();
        if (limitNanos != Long.MAX_VALUE) {
            limitNanos += time.toNanos();
        }
    }

    /** From now on, no timeout on this clock can pass, however slow the machine is. */
    public void stop() {
        stopAfter(Duration.ZERO);
    }

    /** Lets the clock run for this time, and then stand still. */
    public synchronized void stopAfter(Duration time) {
        long now = elapsedNanos();
        resume();
        limitNanos = now + time.toNanos();
    }

    /** Lets the clock run on from where it stands. */
    public synchronized void resume() {
        long unlimited = source.nanos() - firstNanos + aheadNanos;
        aheadNanos -= unlimited - Math.min(limitNanos, unlimited);
        limitNanos = Long.MAX_VALUE;
    }
}
