package io.jofka.node.queues.push;

import io.jofka.node.queues.proto.Offset;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * A request to slow down costs no attempt, but only for a day: a forgotten maintenance page, or a record that is always
 * throttled, must not hold its topic for ever. Thread-safe.
 */
final class ThrottleLimit {
    static final long LIMIT_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final int MAX_RECORDS = 64;

    /** When each record was first throttled; the one that was throttled least recently comes first. */
    private final SequencedMap<Offset, Long> recordSinceNanos = new LinkedHashMap<>();

    private OptionalLong endpointSinceNanos = OptionalLong.empty();

    /** Notes a throttled request, and returns whether it counts as an attempt. */
    synchronized boolean countsAsAttempt(Offset record, long nowNanos) {
        long sinceNanos = recordSinceNanos.getOrDefault(record, nowNanos);
        recordSinceNanos.putLast(record, sinceNanos);
        if (recordSinceNanos.size() > MAX_RECORDS) {
            recordSinceNanos.pollFirstEntry();
        }
        endpointSinceNanos = OptionalLong.of(endpointSinceNanos.orElse(nowNanos));
        return Math.max(nowNanos - sinceNanos, nowNanos - endpointSinceNanos.getAsLong()) > LIMIT_NANOS;
    }

    synchronized void accepted(Offset record) {
        recordSinceNanos.remove(record);
        endpointSinceNanos = OptionalLong.empty();
    }
}
