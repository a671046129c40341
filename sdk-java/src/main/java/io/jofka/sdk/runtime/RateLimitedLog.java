package io.jofka.sdk.runtime;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Logs a warning about a lasting state, such as an outage, at most every 30 seconds. Thread-safe. */
public final class RateLimitedLog {
    private static final Logger LOG = System.getLogger("io.jofka.sdk");
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final AtomicLong nextNanos = new AtomicLong(System.nanoTime());

    public void warn(String message) {
        long now = System.nanoTime();
        long next = nextNanos.get();
        if (now - next >= 0 && nextNanos.compareAndSet(next, now + INTERVAL_NANOS)) {
            LOG.log(Level.WARNING, message);
        }
    }
}
