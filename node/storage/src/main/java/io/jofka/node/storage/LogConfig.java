package io.jofka.node.storage;

import java.util.Optional;

/**
 * The topic settings that affect its log files, already validated. Names and defaults are Kafka's. A negative {@code
 * retentionMs} or {@code retentionBytes} means no limit.
 *
 * @param producerExpiryMs compaction keeps the latest batch of a producer, for its sequence number, until it is older
 *     than this ({@code producer.id.expiration.ms}; a node setting)
 * @param remote present if the topic is tiered; the retention is then the local one
 */
public record LogConfig(
        long segmentBytes,
        long segmentMs,
        int indexIntervalBytes,
        long retentionMs,
        long retentionBytes,
        boolean delete,
        boolean compact,
        long deleteRetentionMs,
        long minCompactionLagMs,
        long maxCompactionLagMs,
        double minCleanableDirtyRatio,
        long producerExpiryMs,
        Optional<Remote> remote) {
    /**
     * The time between the first and the last write to a segment whose content expires. It expires as a whole, so the first records
     * stay this much longer.
     *
     * @param expiryMs negative for never
     */
    public static long maxSpanMs(long expiryMs) {
        return expiryMs < 0 ? Long.MAX_VALUE : expiryMs / 4;
    }

    /** The offsets that are in the object store. Those below them have been deleted; retention keeps those above. */
    public record Remote(long startOffset, long endOffset) {}
}
