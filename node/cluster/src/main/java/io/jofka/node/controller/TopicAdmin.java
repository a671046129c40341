package io.jofka.node.controller;

import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Manages topics and configurations. The controller decides changes, and Raft commits them. Thread-safe. A future
 * completes when the change is committed and served by this node: its metadata image has reached the returned index,
 * and local partitions are open or removed. Futures never fail: each item has its own outcome, in request order.
 */
public interface TopicAdmin {
    CompletableFuture<AdminResult<CreatedTopic>> createTopics(
            List<TopicSpec> topics, boolean validateOnly, int timeoutMs);

    CompletableFuture<AdminResult<RemovedTopic>> deleteTopics(
            List<TopicKey> topics, boolean validateOnly, int timeoutMs);

    CompletableFuture<AdminResult<ExpandedTopic>> createPartitions(
            List<PartitionIncrease> growths, boolean validateOnly, int timeoutMs);

    CompletableFuture<AdminResult<AlteredResource>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs);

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

    /** {@code index} is a committed metadata index that includes all successful changes. */
    record AdminResult<T>(long index, List<Outcome<T>> outcomes) {}

    record ExpandedTopic(String name, int totalPartitions) {}

    record AlteredResource(String name) {}
}
