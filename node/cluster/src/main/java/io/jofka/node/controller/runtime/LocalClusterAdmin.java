package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.TopicAdmin.Answer;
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
    public CompletableFuture<Answer<Integer>> electLeaders(
            Election kind, List<Ballot> ballots, boolean validateOnly, int timeoutMs) {
        ElectLeaders command = new ElectLeaders(
                kind,
                ballots.stream().map(ballot -> partition(ballot.place())).toList(),
                ballots.stream().map(Ballot::node).toList());
        return commands.each(
                command, ballots, validateOnly, timeoutMs, (ballot, result) -> named(ballot.place(), result));
    }

    @Override
    public CompletableFuture<Answer<List<Integer>>> moveReplicas(
            List<Move> moves, boolean validateOnly, int timeoutMs) {
        MoveReplicas command = new MoveReplicas(moves.stream()
                .map(move -> new MetadataCommand.Move(partition(move.place()), move.target()))
                .toList());
        return commands.each(command, moves, validateOnly, timeoutMs, (move, result) -> named(move.place(), result));
    }

    @Override
    public CompletableFuture<Answer<List<Integer>>> movePlanned(MetadataCommand.MoveReplicas command, int timeoutMs) {
        return commands.submit(command, command.moves().size(), false, timeoutMs, results -> results);
    }

    @Override
    public CompletableFuture<Answer<String>> pin(String topic, OptionalInt partition, boolean pinned, int timeoutMs) {
        return commands.submit(
                new MetadataCommand.PinPartitions(topic, partition, pinned), 1, false, timeoutMs, List::of);
    }

    @Override
    public CompletableFuture<Answer<String>> setBalanceMode(String mode, int timeoutMs) {
        return commands.submit(new MetadataCommand.SetBalanceMode(mode), 1, false, timeoutMs, List::of);
    }

    @Override
    public CompletableFuture<Answer<Integer>> drain(int node, boolean draining, boolean validateOnly, int timeoutMs) {
        return one(new DrainNode(node, draining), validateOnly, timeoutMs);
    }

    @Override
    public CompletableFuture<Answer<Integer>> decommission(int node, boolean validateOnly, int timeoutMs) {
        return one(new DecommissionNode(node), validateOnly, timeoutMs);
    }

    @Override
    public CompletableFuture<Answer<Integer>> unregister(int node, int timeoutMs) {
        return one(new UnregisterNode(node), false, timeoutMs);
    }

    @Override
    public CompletableFuture<Answer<Integer>> raiseLevel(int level, int timeoutMs) {
        return commands.submit(new RaiseMetadataLevel(level), 1, false, timeoutMs, List::of);
    }

    private TopicPartition partition(Place place) {
        return commands.images()
                .image()
                .topic(place.topic())
                .filter(_ -> place.partition() >= 0)
                .map(topic -> new TopicPartition(topic.id(), place.partition()))
                .orElse(NONE);
    }

    private CompletableFuture<Answer<Integer>> one(
            MetadataCommand<Outcome<OptionalInt>> command, boolean validateOnly, int timeoutMs) {
        return commands.submit(
                command, 1, validateOnly, timeoutMs, result -> List.of(result.map(OptionalInt::getAsInt)));
    }

    /** The controller knows only the topic's id. */
    private static <V> Outcome<V> named(Place place, Outcome<V> result) {
        if (result instanceof Outcome.Refused<V> refused && refused.fault() == Fault.UNKNOWN_TOPIC_OR_PARTITION) {
            String detail = "Topic '" + QuotedText.of(place.topic()) + "' has no partition " + place.partition();
            return new Outcome.Refused<>(refused.fault(), detail, refused.pointer());
        }
        return result;
    }
}
