package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RandomSource;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.CreateTopics;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.DeleteTopics;
import io.jofka.node.metadata.MetadataCommand.GrowTopics;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.NamedConfigs;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Implements {@link TopicAdmin} by submitting commands to the active controller. Thread-safe and stateless. */
record LocalTopicAdmin(ItemCommands commands, RandomSource seed, Optional<String> deletionRejection)
        implements TopicAdmin {

    @Override
    public CompletableFuture<AdminResult<CreatedTopic>> createTopics(
            List<TopicSpec> topics, boolean validateOnly, int timeoutMs) {
        CreateTopics command = new CreateTopics(topics.stream()
                .map(topic -> new MetadataCommand.NewTopic(
                        topic.name(),
                        seed.nextUuid(),
                        topic.partitions(),
                        topic.replicationFactor(),
                        topic.assignment(),
                        topic.configs()))
                .toList());
        return commands.submitItems(command, topics, validateOnly, timeoutMs, (_, made) -> made);
    }

    @Override
    public CompletableFuture<AdminResult<RemovedTopic>> deleteTopics(
            List<TopicKey> topics, boolean validateOnly, int timeoutMs) {
        DeleteTopics command = new DeleteTopics(topics);
        // the active controller may have other settings than this node
        boolean dryRun = validateOnly || deletionRejection.isPresent();
        return commands.submitItems(command, topics, dryRun, timeoutMs, (_, removed) -> unlessDisabled(removed));
    }

    private Outcome<RemovedTopic> unlessDisabled(Outcome<RemovedTopic> outcome) {
        return outcome instanceof Outcome.Ok<RemovedTopic> && deletionRejection.isPresent()
                ? new Outcome.Rejected<>(Fault.POLICY_VIOLATION, deletionRejection.get(), "")
                : outcome;
    }

    @Override
    public CompletableFuture<AdminResult<ExpandedTopic>> createPartitions(
            List<PartitionIncrease> growths, boolean validateOnly, int timeoutMs) {
        GrowTopics command = new GrowTopics(growths);
        return commands.submitItems(
                command,
                growths,
                validateOnly,
                timeoutMs,
                (asked, result) -> result.map(total -> new ExpandedTopic(asked.topic(), total)));
    }

    @Override
    public CompletableFuture<AdminResult<AlteredResource>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        AlterConfigs command =
                new AlterConfigs(changes.stream().map(LocalTopicAdmin::change).toList());
        return commands.submitItems(
                command, changes, validateOnly, timeoutMs, (_, name) -> name.map(AlteredResource::new));
    }

    private static MetadataCommand.ConfigChange change(ConfigChange change) {
        String name = switch (change.resource()) {
            case TOPIC, NODE -> change.name();
            case GROUP -> NamedConfigs.GROUP.key(change.name());
            case CLIENT_METRICS -> NamedConfigs.CLIENT_METRICS.key(change.name());
        };
        return new MetadataCommand.ConfigChange(
                change.resource() == Resource.TOPIC, name, change.ops(), change.expectedChangedIndex());
    }
}
