package io.jofka.node.groups.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.Growth;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Topics that are there already: nobody may change them, only ask what could be done. */
public final class NoChanges implements TopicAdmin {
    @Override
    public CompletableFuture<Answer<CreatedTopic>> createTopics(
            List<TopicSpec> topics, boolean validateOnly, int timeoutMs) {
        throw new AssertionError("made " + topics);
    }

    @Override
    public CompletableFuture<Answer<RemovedTopic>> deleteTopics(
            List<TopicKey> topics, boolean validateOnly, int timeoutMs) {
        if (!validateOnly) {
            throw new AssertionError("deleted " + topics);
        }
        return CompletableFuture.completedFuture(
                new Answer<>(1, List.of(new Outcome.Refused<>(Fault.UNKNOWN_TOPIC_OR_PARTITION, "no such topic", ""))));
    }

    @Override
    public CompletableFuture<Answer<Grown>> createPartitions(
            List<Growth> growths, boolean validateOnly, int timeoutMs) {
        throw new AssertionError("grown " + growths);
    }

    @Override
    public CompletableFuture<Answer<Altered>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        throw new AssertionError("altered " + changes);
    }
}
