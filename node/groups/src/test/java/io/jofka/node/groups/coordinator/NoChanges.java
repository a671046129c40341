package io.jofka.node.groups.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Topics that are there already: nobody may change them, only ask what could be done. */
public final class NoChanges implements TopicAdmin {
    @Override
    public CompletableFuture<AdminResult<CreatedTopic>> createTopics(
            List<TopicSpec> topics, boolean validateOnly, int timeoutMs) {
        throw new AssertionError("made " + topics);
    }

    @Override
    public CompletableFuture<AdminResult<RemovedTopic>> deleteTopics(
            List<TopicKey> topics, boolean validateOnly, int timeoutMs) {
        if (!validateOnly) {
            throw new AssertionError("deleted " + topics);
        }
        return CompletableFuture.completedFuture(new AdminResult<>(
                1, List.of(new Outcome.Rejected<>(Fault.UNKNOWN_TOPIC_OR_PARTITION, "no such topic", ""))));
    }

    @Override
    public CompletableFuture<AdminResult<ExpandedTopic>> createPartitions(
            List<PartitionIncrease> growths, boolean validateOnly, int timeoutMs) {
        throw new AssertionError("grown " + growths);
    }

    @Override
    public CompletableFuture<AdminResult<AlteredResource>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        throw new AssertionError("altered " + changes);
    }
}
