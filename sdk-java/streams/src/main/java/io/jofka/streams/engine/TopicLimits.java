package io.jofka.streams.engine;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.sdk.Header;
import io.jofka.sdk.ProducerRecord;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which records a topic accepts.
 *
 * @param aheadMs how far a timestamp may be ahead of the clock
 * @param maxBytes of a batch
 */
public record TopicLimits(long aheadMs, int maxBytes, boolean needsKey) {
    /** Below what nodes accept as the body of a request. */
    public static final int MAX_BATCH_BYTES = 31 << 20;

    static final TopicLimits UNKNOWN = new TopicLimits(Long.MAX_VALUE, MAX_BATCH_BYTES, false);

    /** The assumed maximum clock difference between a member and a node. */
    private static final long CLOCK_SKEW_MS = 60_000;

    /** The time of an event, or the closest one that the topic accepts: events may be dated in any year. */
    Instant timestamp(long eventMs, long nowMs) {
        long allowedMs = Math.max(0, aheadMs - CLOCK_SKEW_MS);
        return Instant.ofEpochMilli(
                Math.clamp(eventMs, 0, allowedMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + allowedMs));
    }

    /** Throws if the topic would reject the record, so that the error policy of the step applies. */
    void check(ProducerRecord<byte[], byte[]> record) {
        if (needsKey && record.key() == null) {
            throw new IllegalArgumentException(
                    "The key is null, and the compacted topic " + record.topic() + " needs one.");
        }
        long bytes = BatchFields.HEADER_SIZE
                + BatchBuilder.upperBound(length(record.key()), length(record.value()), List.of());
        for (int i = 0; i < record.headers().size(); i++) {
            Header header = record.headers().get(i);
            bytes += 2L * Integer.BYTES + header.name().length() + length(header.value());
        }
        if (bytes > maxBytes) {
            throw new IllegalArgumentException("The result needs " + bytes + " bytes, and " + record.topic()
                    + " accepts " + maxBytes + " (max.message.bytes).");
        }
    }

    private static int length(byte @Nullable [] part) {
        return part == null ? 0 : part.length;
    }
}
