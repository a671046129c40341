package io.jofka.node.records.search;

import io.jofka.node.common.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Moves on with each reading, so that a search gets equally far within its timeout on every machine. Thread-safe. */
final class TickingClock implements Clock {
    private static final long TICK_NANOS = TimeUnit.MICROSECONDS.toNanos(10);

    private final long firstWallMs = System.currentTimeMillis();
    private final AtomicLong nanos = new AtomicLong();

    @Override
    public long wallMs() {
        return firstWallMs + TimeUnit.NANOSECONDS.toMillis(nanos.get());
    }

    @Override
    public long nanos() {
        return nanos.addAndGet(TICK_NANOS);
    }
}
