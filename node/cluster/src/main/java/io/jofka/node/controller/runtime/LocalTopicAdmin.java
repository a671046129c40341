package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RandomSource;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.CreateTopics;
import io.jofka.node.metadata.MetadataCommand.DeleteTopics;
import io.jofka.node.metadata.MetadataCommand.GrowTopics;
import io.jofka.node.metadata.NamedConfigs;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Implements {@link TopicAdmin} by submitting commands to the active controller. Thread-safe and stateless. */
record LocalTopicAdmin(ItemCommands commands, RandomSource seed, Optional<String> deletionRefusal)
        implements TopicAdmin {

    @Override
    public CompletableFuture<Answer<Created>> createTopics(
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
        return commands.each(command, topics, validateOnly, timeoutMs, (_, made) -> made.map(LocalTopicAdmin::created));
    }

    @Override
    public CompletableFuture<Answer<Deleted>> deleteTopics(List<TopicRef> topics, boolean validateOnly, int timeoutMs) {
        DeleteTopics command = new DeleteTopics(topics.stream()
                .map(topic -> new MetadataCommand.TopicKey(topic.name(), topic.id(), topic.expectedChangedIndex()))
                .toList());
        // the active controller may have other settings than this node
        boolean dryRun = validateOnly || deletionRefusal.isPresent();
        return commands.each(
                command,
                topics,
                dryRun,
                timeoutMs,
                (_, removed) -> unlessDisabled(removed.map(topic -> new Deleted(topic.name(), topic.id()))));
    }

    private Outcome<Deleted> unlessDisabled(Outcome<Deleted> outcome) {
        return outcome instanceof Outcome.Ok<Deleted> && deletionRefusal.isPresent()
                ? new Outcome.Refused<>(Fault.POLICY_VIOLATION, deletionRefusal.get(), "")
                : outcome;
    }

    @Override
    public CompletableFuture<Answer<Grown>> createPartitions(
            List<Growth> growths, boolean validateOnly, int timeoutMs) {
        GrowTopics command = new GrowTopics(growths.stream()
                .map(growth ->
                        new MetadataCommand.Growth(growth.topic(), growth.totalPartitions(), growth.assignment()))
                .toList());
        return commands.each(
                command,
                growths,
                validateOnly,
                timeoutMs,
                (asked, result) -> result.map(total -> new Grown(asked.topic(), total)));
    }

    @Override
    public CompletableFuture<Answer<Altered>> alterConfigs(
            List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
        AlterConfigs command =
                new AlterConfigs(changes.stream().map(LocalTopicAdmin::change).toList());
        return commands.each(command, changes, validateOnly, timeoutMs, (_, name) -> name.map(Altered::new));
    }

    private static MetadataCommand.ConfigChange change(ConfigChange change) {
        String name = switch (change.resource()) {
            case TOPIC, NODE -> change.name();
            case GROUP -> NamedConfigs.GROUP.key(change.name());
            case CLIENT_METRICS -> NamedConfigs.CLIENT_METRICS.key(change.name());
        };
        List<MetadataCommand.ConfigOp> ops = change.ops().stream()
                .map(op -> new MetadataCommand.ConfigOp(kind(op.kind()), op.key(), op.value()))
                .toList();
        return new MetadataCommand.ConfigChange(
                change.resource() == Resource.TOPIC, name, ops, change.expectedChangedIndex());
    }

    private static MetadataCommand.ConfigOp.Kind kind(ConfigOp.Kind kind) {
        return switch (kind) {
            case SET -> MetadataCommand.ConfigOp.Kind.SET;
            case DELETE -> MetadataCommand.ConfigOp.Kind.DELETE;
            case APPEND -> MetadataCommand.ConfigOp.Kind.APPEND;
            case SUBTRACT -> MetadataCommand.ConfigOp.Kind.SUBTRACT;
        };
    }

    private static Created created(MetadataCommand.CreatedTopic made) {
        return new Created(made.name(), made.id(), made.partitions(), made.replicationFactor(), made.configs());
    }
}
