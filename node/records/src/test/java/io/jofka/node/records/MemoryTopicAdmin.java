package io.jofka.node.records;

import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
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
    public CompletableFuture<AdminResult<CreatedTopic>> createTopics(
            List<TopicSpec> topics, boolean validateOnly, int timeoutMs) {
        List<Outcome<CreatedTopic>> outcomes = topics.stream()
                .<Outcome<CreatedTopic>>map(spec -> {
                    TopicImage made = images.topic(spec.name(), spec.partitions(), spec.configs());
                    return new Outcome.Ok<>(
                            new CreatedTopic(spec.name(), made.id(), spec.partitions(), 1, spec.configs()));
                })
                .toList();
        return CompletableFuture.completedFuture(
                new AdminResult<>(images.current().index(), outcomes));
    }

    @Override
    public CompletableFuture<AdminResult<RemovedTopic>> deleteTopics(
            List<TopicKey> topics, boolean validateOnly, int timeoutMs) {
        throw new UnsupportedOperationException("the data path deletes no topics");
    }

    @Override
    public CompletableFuture<AdminResult<ExpandedTopic>> createPartitions(
            List<PartitionIncrease> growths, boolean validateOnly, int timeoutMs) {
        throw new UnsupportedOperationException("the data path adds no partitions");
    }

    @Override
    public CompletableFuture<AdminResult<AlteredResource>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        throw new UnsupportedOperationException("the data path alters no configuration");
    }
}
