package io.jofka.node.security;

import com.google.common.cache.Cache;
import io.jofka.node.common.Clock;
import java.time.Duration;

/**
 * Finds out whether something is new, or was reported within the last minutes: REST callers log in with each request, for
 * example. Thread-safe.
 *
 * @param <E> events that are equal if one of them is enough
 */
public final class ReportDeduplicator<E> {
    private final Cache<E, Boolean> reported;

    public ReportDeduplicator(Clock clock) {
        reported = Caches.expiring(clock, Duration.ofMinutes(10), 10_000);
    }

    /** Whether there was none within the last minutes. */
    public boolean add(E event) {
        return reported.asMap().putIfAbsent(event, true) == null;
    }
}
