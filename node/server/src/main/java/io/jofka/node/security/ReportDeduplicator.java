package io.jofka.node.security;

import io.jofka.node.common.Clock;
import java.time.Duration;

/**
 * Finds out whether something is new, or was reported within the last minutes: REST callers log in with each request, for
 * example. Thread-safe.
 *
 * @param <E> events that are equal if one of them is enough
 */
public final class ReportDeduplicator<E> {
    private final ExpiringCache<E, Object> reported;

    public ReportDeduplicator(Clock clock) {
        reported = new ExpiringCache<>(clock, Duration.ofMinutes(10), 10_000);
    }

    /** Whether there was none within the last minutes. */
    public boolean add(E event) {
        Object mark = new Object();
        return reported.getOrPut(event, mark).equals(mark);
    }
}
