package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.DecommissionNode;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.RaiseMetadataLevel;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.config.QuotedText;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Implements {@link ClusterAdmin} by submitting commands to the active controller. Thread-safe and stateless. */
record LocalClusterAdmin(ItemCommands commands) implements ClusterAdmin {

    /** For partitions that this node does not know; the controller rejects it. */
    private static final TopicPartition NONE = new TopicPartition(new UUID(0, 0), 0);

    @Override
    public CompletableFuture<AdminResult<Integer>> electLeaders(
            Election kind, List<ElectionRequest> elections, boolean validateOnly, int timeoutMs) {
        ElectLeaders command = new ElectLeaders(
                kind,
                elections.stream()
                        .map(election -> partition(election.partitionRef()))
                        .toList(),
                elections.stream().map(ElectionRequest::node).toList());
        return commands.submitItems(
                command,
                elections,
                validateOnly,
                timeoutMs,
                (election, result) -> withTopicName(election.partitionRef(), result));
    }

    @Override
    public CompletableFuture<AdminResult<List<Integer>>> moveReplicas(
            List<Move> moves, boolean validateOnly, int timeoutMs) {
        MoveReplicas command = new MoveReplicas(moves.stream()
                .map(move -> new MetadataCommand.Move(partition(move.partitionRef()), move.target()))
                .toList());
        return commands.submitItems(
                command, moves, validateOnly, timeoutMs, (move, result) -> withTopicName(move.partitionRef(), result));
    }

    @Override
    public CompletableFuture<AdminResult<List<Integer>>> movePlanned(
            MetadataCommand.MoveReplicas command, int timeoutMs) {
        return commands.submit(command, command.moves().size(), false, timeoutMs, results -> results);
    }

    @Override
    public CompletableFuture<AdminResult<String>> pin(
            String topic, OptionalInt partition, boolean pinned, int timeoutMs) {
        return commands.submit(
                new MetadataCommand.PinPartitions(topic, partition, pinned), 1, false, timeoutMs, List::of);
    }

    @Override
    public CompletableFuture<AdminResult<String>> setBalanceMode(String mode, int timeoutMs) {
        return commands.submit(new MetadataCommand.SetBalanceMode(mode), 1, false, timeoutMs, List::of);
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> drain(
            int node, boolean draining, boolean validateOnly, int timeoutMs) {
        return submitNodeCommand(new DrainNode(node, draining), validateOnly, timeoutMs);
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> decommission(int node, boolean validateOnly, int timeoutMs) {
        return submitNodeCommand(new DecommissionNode(node), validateOnly, timeoutMs);
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> unregister(int node, int timeoutMs) {
        return submitNodeCommand(new UnregisterNode(node), false, timeoutMs);
    }

    @Override
    public CompletableFuture<AdminResult<Integer>> raiseLevel(int level, int timeoutMs) {
        return commands.submit(new RaiseMetadataLevel(level), 1, false, timeoutMs, List::of);
    }

    private TopicPartition partition(PartitionRef ref) {
        return commands.images()
                .image()
                .topic(ref.topic())
                .filter(_ -> ref.partition() >= 0)
                .map(topic -> new TopicPartition(topic.id(), ref.partition()))
                .orElse(NONE);
    }

    private CompletableFuture<AdminResult<Integer>> submitNodeCommand(
            MetadataCommand<Outcome<OptionalInt>> command, boolean validateOnly, int timeoutMs) {
        return commands.submit(
                command, 1, validateOnly, timeoutMs, result -> List.of(result.map(OptionalInt::getAsInt)));
    }

    /** Puts the topic's name into the error message, since the controller receives only its id. */
    private static <V> Outcome<V> withTopicName(PartitionRef ref, Outcome<V> result) {
        if (result instanceof Outcome.Rejected<V> rejected && rejected.fault() == Fault.UNKNOWN_TOPIC_OR_PARTITION) {
            String detail = "Topic '" + QuotedText.of(ref.topic()) + "' has no partition " + ref.partition();
            return new Outcome.Rejected<>(rejected.fault(), detail, rejected.pointer());
        }
        return result;
    }
}
