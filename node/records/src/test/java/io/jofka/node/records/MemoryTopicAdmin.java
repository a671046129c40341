package io.jofka.node.records;

import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.Growth;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.TopicImage;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Creates topics in {@link MemoryImages}; nothing else is asked of it. */
final class MemoryTopicAdmin implements TopicAdmin {
    private final MemoryImages images;

    MemoryTopicAdmin(MemoryImages images) {
        this.images = images;
    }

    @Override
    public CompletableFuture<Answer<CreatedTopic>> createTopics(
            List<TopicSpec> topics, boolean validateOnly, int timeoutMs) {
        List<Outcome<CreatedTopic>> outcomes = topics.stream()
                .<Outcome<CreatedTopic>>map(spec -> {
                    TopicImage made = images.topic(spec.name(), spec.partitions(), spec.configs());
                    return new Outcome.Ok<>(
                            new CreatedTopic(spec.name(), made.id(), spec.partitions(), 1, spec.configs()));
                })
                .toList();
        return CompletableFuture.completedFuture(new Answer<>(images.current().index(), outcomes));
    }

    @Override
    public CompletableFuture<Answer<RemovedTopic>> deleteTopics(
            List<TopicKey> topics, boolean validateOnly, int timeoutMs) {
        throw new UnsupportedOperationException("the data path deletes no topics");
    }

    @Override
    public CompletableFuture<Answer<Grown>> createPartitions(
            List<Growth> growths, boolean validateOnly, int timeoutMs) {
        throw new UnsupportedOperationException("the data path adds no partitions");
    }

    @Override
    public CompletableFuture<Answer<Altered>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        throw new UnsupportedOperationException("the data path alters no configuration");
    }
}
