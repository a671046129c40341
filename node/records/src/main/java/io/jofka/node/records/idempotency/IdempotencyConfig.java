package io.jofka.node.records.idempotency;

/**
 * Settings of idempotency keys.
 *
 * @param shards partitions of the topic at its creation, 1 to 1,000
 * @param maxKeys maximum keys remembered, divided evenly among the shards; status 429 beyond it
 * @param expiryMs how long a key is remembered
 * @param resumeMs how long an unfinished request can be completed; at most as long as the log remembers producers
 * @param queueLength maximum requests waiting for one shard; status 503 beyond it
 * @param timeoutMs timeout of one step (creating the topic, loading, a durable append)
 */
public record IdempotencyConfig(
        int shards, long maxKeys, long expiryMs, long resumeMs, int queueLength, int timeoutMs) {
    /** Name of the topic that stores the keys. */
    public static final String TOPIC = "__idempotency";

    /** Heap for one key: an entry of the index for its start, and one for its end. */
    public static final int KEY_BYTES = 2 * Long.BYTES;

    public static IdempotencyConfig defaults() {
        return new IdempotencyConfig(8, 10_000_000, 86_400_000, 86_400_000, 1_000, 30_000);
    }
}
