package io.jofka.node.broker.forward;

import io.jofka.node.common.TopicPartition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Partitions led by other nodes whose queue is full. The request that found this out retries until there is room; all
 * others are rejected immediately, so that their connections pause as they would at the leader itself. Thread-safe.
 */
final class FullPartitions {
    private final Map<TopicPartition, CompletableFuture<Boolean>> drainFutures = new ConcurrentHashMap<>();

    boolean contains(TopicPartition partition) {
        return drainFutures.containsKey(partition);
    }

    void add(TopicPartition partition) {
        drainFutures.computeIfAbsent(partition, _ -> new CompletableFuture<>());
    }

    /** Called when there is room again; callers that wait for it retry. */
    void remove(TopicPartition partition) {
        CompletableFuture<Boolean> drained = drainFutures.remove(partition);
        if (drained != null) {
            drained.complete(true);
        }
    }

    /** Completes when the partition is no longer full. */
    CompletableFuture<Boolean> whenQueueDrained(TopicPartition partition) {
        return drainFutures.getOrDefault(partition, CompletableFuture.completedFuture(true));
    }
}
