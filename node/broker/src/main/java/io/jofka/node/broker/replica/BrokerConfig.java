package io.jofka.node.broker.replica;

/**
 * Limits and intervals of this node's broker layer.
 *
 * @param queuedCommands maximum commands queued for one partition, 1 to 1,000,000
 * @param queuedBytes maximum bytes of batches queued for one partition, 1 KiB to 1 GiB; an empty queue accepts any
 *     append
 * @param drainBytes bytes after which a drain writes before it takes more, 64 KiB to 256 MiB
 * @param drainRounds rounds that a caller drains for others before another thread continues, 1 to 1,000
 * @param maxInflatedBytes maximum size of a decompressed batch, 1 MiB to 1 GiB
 * @param maxInflationRatio maximum decompressed bytes per compressed byte beyond the first MiB, 10 to 1,000,000
 * @param maxProducers maximum producers that a partition remembers, 100 to 10,000,000
 * @param producerExpiryMs time after which an idle producer is forgotten ({@code producer.id.expiration.ms}), 1,000 ms
 *     or more
 * @param maxFetchWaiters maximum fetches that wait at the same time, 1 to 1,000,000; further ones are answered
 *     immediately
 * @param maxWaitMs maximum wait of a fetch, 1 to 600,000 ms
 * @param highWatermarkWaitMs how long after a leader's start fetches wait for it to learn the high watermark, 0 to
 *     600,000 ms
 * @param openers threads that open and close logs, 1 to 64
 * @param tickMs interval between checks of append deadlines, 1 to 1,000 ms
 * @param retentionMs interval at which retention and producer expiry are applied, 100 ms or more
 * @param compactionMs interval at which logs are checked for compaction, 100 ms or more
 * @param checkpointMs interval at which changed logs are flushed and their producer state is stored, 100 ms or more
 * @param replicaLagMs time after which a follower that has not caught up leaves the in-sync replicas ({@code
 *     replica.lag.time.max.ms}), 100 ms to an hour
 * @param handoverTimeoutMs how long a leader that is about to be replaced waits for its followers, 100 to 60,000 ms
 */
public record BrokerConfig(
        int queuedCommands,
        long queuedBytes,
        int drainBytes,
        int drainRounds,
        long maxInflatedBytes,
        int maxInflationRatio,
        int maxProducers,
        long producerExpiryMs,
        int maxFetchWaiters,
        int maxWaitMs,
        int highWatermarkWaitMs,
        int openers,
        int tickMs,
        long retentionMs,
        long compactionMs,
        long checkpointMs,
        int replicaLagMs,
        int handoverTimeoutMs) {
    public BrokerConfig {
        requireInRange("queuedCommands", queuedCommands, 1, 1_000_000);
        requireInRange("queuedBytes", queuedBytes, 1 << 10, 1 << 30);
        requireInRange("drainBytes", drainBytes, 64 << 10, 256 << 20);
        requireInRange("drainRounds", drainRounds, 1, 1_000);
        requireInRange("maxInflatedBytes", maxInflatedBytes, 1 << 20, 1 << 30);
        requireInRange("maxInflationRatio", maxInflationRatio, 10, 1_000_000);
        requireInRange("maxProducers", maxProducers, 100, 10_000_000);
        requireInRange("producerExpiryMs", producerExpiryMs, 1_000, Long.MAX_VALUE);
        requireInRange("maxFetchWaiters", maxFetchWaiters, 1, 1_000_000);
        requireInRange("maxWaitMs", maxWaitMs, 1, 600_000);
        requireInRange("highWatermarkWaitMs", highWatermarkWaitMs, 0, 600_000);
        requireInRange("openers", openers, 1, 64);
        requireInRange("tickMs", tickMs, 1, 1_000);
        requireInRange("retentionMs", retentionMs, 100, Long.MAX_VALUE);
        requireInRange("compactionMs", compactionMs, 100, Long.MAX_VALUE);
        requireInRange("checkpointMs", checkpointMs, 100, Long.MAX_VALUE);
        requireInRange("replicaLagMs", replicaLagMs, 100, 3_600_000);
        requireInRange("handoverTimeoutMs", handoverTimeoutMs, 100, 60_000);
    }

    public static BrokerConfig defaults() {
        return new BrokerConfig(
                10_000,
                64L << 20,
                4 << 20,
                16,
                64L << 20,
                10_000,
                100_000,
                86_400_000L,
                20_000,
                60_000,
                3_000,
                4,
                100,
                60_000,
                15_000,
                30_000,
                10_000,
                2_000);
    }

    private static void requireInRange(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " is " + value + "; it must be between " + min + " and " + max);
        }
    }
}
