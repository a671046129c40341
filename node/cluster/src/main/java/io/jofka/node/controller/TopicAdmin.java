package io.jofka.node.controller;

import io.jofka.node.common.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Manages topics and configurations. The controller decides changes, and Raft commits them. Thread-safe. A future
 * completes when the change is committed and served by this node: its metadata image has reached the returned index,
 * and local partitions are open or removed. Futures never fail: each item has its own outcome, in request order.
 */
public interface TopicAdmin {
    CompletableFuture<Answer<Created>> createTopics(List<TopicSpec> topics, boolean validateOnly, int timeoutMs);

    CompletableFuture<Answer<Deleted>> deleteTopics(List<TopicRef> topics, boolean validateOnly, int timeoutMs);

    CompletableFuture<Answer<Grown>> createPartitions(List<Growth> growths, boolean validateOnly, int timeoutMs);

    CompletableFuture<Answer<Altered>> alterConfigs(List<ConfigChange> changes, boolean validateOnly, int timeoutMs);

    /**
     * @param partitions -1 for the default
     * @param replicationFactor -1 for the default
     * @param assignment node ids by partition number; empty to let the controller assign
     */
    record TopicSpec(
            String name,
            int partitions,
            int replicationFactor,
            Map<Integer, List<Integer>> assignment,
            Map<String, String> configs) {}

    /**
     * A topic by name or id. If it has changed since {@code expectedChangedIndex}, the request is rejected with
     * PRECONDITION_FAILED.
     */
    record TopicRef(Optional<String> name, Optional<UUID> id, Optional<Long> expectedChangedIndex) {}

    /**
     * Increases a topic to {@code totalPartitions}; {@code assignment} has the replicas of the new partitions in order,
     * or is empty.
     */
    record Growth(String topic, int totalPartitions, List<List<Integer>> assignment) {}

    /** {@code name} is a topic name or, for {@code NODE}, a node id or empty for the cluster-wide default. */
    record ConfigChange(Resource resource, String name, List<ConfigOp> ops, Optional<Long> expectedChangedIndex) {}

    enum Resource {
        TOPIC,
        NODE,
        /** Settings of a group, which need not exist. */
        GROUP,
        /** A subscription to client metrics. */
        CLIENT_METRICS
    }

    /** Kafka's incremental operations (KIP-339). DELETE ignores {@code value}. */
    record ConfigOp(Kind kind, String key, String value) {
        public enum Kind {
            SET,
            DELETE,
            APPEND,
            SUBTRACT
        }
    }

    /** {@code index} is a committed metadata index that includes all successful changes. */
    record Answer<T>(long index, List<Outcome<T>> outcomes) {}

    record Created(String name, UUID id, int partitions, int replicationFactor, Map<String, String> configs) {}

    record Deleted(String name, UUID id) {}

    record Grown(String name, int totalPartitions) {}

    record Altered(String name) {}
}
