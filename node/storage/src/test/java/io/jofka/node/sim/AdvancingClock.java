package io.jofka.node.sim;

import io.jofka.node.common.Clock;
import io.jofka.node.common.SystemClock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The system's clock, which a test can move forward: for code that waits in real time. Thread-safe. */
public final class AdvancingClock implements Clock {
    private final Clock system = new SystemClock();
    private final AtomicLong aheadNanos = new AtomicLong();

    @Override
    public long wallMs() {
        return system.wallMs() + TimeUnit.NANOSECONDS.toMillis(aheadNanos.get());
    }

    @Override
    public long nanos() {
        return system.nanos() + aheadNanos.get();
    }

    public void advance(Duration time) {
        aheadNanos.addAndGet(time.toNanos());
    }
}
