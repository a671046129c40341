package io.jofka.tests.harness;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/** The date of embedded nodes. It runs with real time, and jumps ahead on demand. Thread-safe. */
public final class TestCalendar implements InstantSource {
    private final AtomicLong aheadMs = new AtomicLong();

    public void advance(Duration time) {
        aheadMs.addAndGet(time.toMillis());
    }

    @Override
    public long millis() {
        return System.currentTimeMillis() + aheadMs.get();
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }
}
