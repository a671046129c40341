package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Offset;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;

/**
 * A request to slow down costs no attempt, but only for a day: a forgotten maintenance page, or a record that is always
 * throttled, must not hold its topic for ever.
 */
final class ThrottleLimit {
    static final long LIMIT_MS = 86_400_000;
    private static final int MAX_RECORDS = 64;

    /** When each record was first throttled; the one that was throttled least recently comes first. */
    private final SequencedMap<Offset, Long> recordSinceMs = new LinkedHashMap<>();

    private OptionalLong endpointSinceMs = OptionalLong.empty();

    /** Notes a throttled request, and returns whether it counts as an attempt. */
    boolean countsAsAttempt(Offset record, long nowMs) {
        long sinceMs = recordSinceMs.getOrDefault(record, nowMs);
        recordSinceMs.putLast(record, sinceMs);
        if (recordSinceMs.size() > MAX_RECORDS) {
            recordSinceMs.pollFirstEntry();
        }
        endpointSinceMs = OptionalLong.of(endpointSinceMs.orElse(nowMs));
        return Math.max(nowMs - sinceMs, nowMs - endpointSinceMs.getAsLong()) > LIMIT_MS;
    }

    void accepted(Offset record) {
        recordSinceMs.remove(record);
        endpointSinceMs = OptionalLong.empty();
    }
}
