package io.jofka.node.storage;

/**
 * The topic settings that affect its log files, already validated. Names and defaults are Kafka's. A negative {@code
 * retentionMs} or {@code retentionBytes} means no limit.
 *
 * @param producerExpiryMs compaction keeps the latest batch of a producer, for its sequence number, until it is older
 *     than this ({@code producer.id.expiration.ms}; a node setting)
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
        long producerExpiryMs) {}
