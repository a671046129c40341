package io.jofka.node.broker.replica;

import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Topic administration that answers only when the partitions that this node gained are open, so that a new topic can be
 * used immediately. Thread-safe.
 */
public record OpeningTopicAdmin(TopicAdmin topics, Broker broker) implements TopicAdmin {
    private <T> CompletableFuture<AdminResult<T>> opened(CompletableFuture<AdminResult<T>> response) {
        return response.thenCompose(given -> broker.opened().handle((opened, failure) -> given));
    }

    @Override
    public CompletableFuture<AdminResult<CreatedTopic>> createTopics(
            List<TopicSpec> specs, boolean validateOnly, int timeoutMs) {
        return opened(topics.createTopics(specs, validateOnly, timeoutMs));
    }

    @Override
    public CompletableFuture<AdminResult<RemovedTopic>> deleteTopics(
            List<TopicKey> refs, boolean validateOnly, int timeoutMs) {
        return topics.deleteTopics(refs, validateOnly, timeoutMs);
    }

    @Override
    public CompletableFuture<AdminResult<ExpandedTopic>> createPartitions(
            List<PartitionIncrease> growths, boolean validateOnly, int timeoutMs) {
        return opened(topics.createPartitions(growths, validateOnly, timeoutMs));
    }

    @Override
    public CompletableFuture<AdminResult<AlteredResource>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        return topics.alterConfigs(changes, validateOnly, timeoutMs);
    }
}
