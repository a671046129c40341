package io.jofka.node.broker.replica;

import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.Growth;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Topic administration that answers only when the partitions that this node gained are open, so that a new topic can be
 * used immediately. Thread-safe.
 */
public record OpeningTopicAdmin(TopicAdmin topics, Broker broker) implements TopicAdmin {
    private <T> CompletableFuture<Answer<T>> opened(CompletableFuture<Answer<T>> answer) {
        return answer.thenCompose(given -> broker.opened().handle((opened, failure) -> given));
    }

    @Override
    public CompletableFuture<Answer<CreatedTopic>> createTopics(
            List<TopicSpec> specs, boolean validateOnly, int timeoutMs) {
        return opened(topics.createTopics(specs, validateOnly, timeoutMs));
    }

    @Override
    public CompletableFuture<Answer<RemovedTopic>> deleteTopics(
            List<TopicKey> refs, boolean validateOnly, int timeoutMs) {
        return topics.deleteTopics(refs, validateOnly, timeoutMs);
    }

    @Override
    public CompletableFuture<Answer<Grown>> createPartitions(
            List<Growth> growths, boolean validateOnly, int timeoutMs) {
        return opened(topics.createPartitions(growths, validateOnly, timeoutMs));
    }

    @Override
    public CompletableFuture<Answer<Altered>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        return topics.alterConfigs(changes, validateOnly, timeoutMs);
    }
}
