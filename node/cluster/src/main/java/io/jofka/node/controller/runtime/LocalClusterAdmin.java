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
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.RaiseMetadataLevel;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.config.QuotedText;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Implements {@link ClusterAdmin} by submitting commands to the active controller. Thread-safe and stateless. */
final class LocalClusterAdmin implements ClusterAdmin {
    private static final int MIN_TIMEOUT_MS = 1_000;
    private static final int MAX_TIMEOUT_MS = 300_000;
    /** For partitions that this node does not know; the controller rejects it. */
    private static final TopicPartition NONE = new TopicPartition(new UUID(0, 0), 0);

    private final CommandSubmitter submitter;
    private final LocalMetadataImages images;

    LocalClusterAdmin(CommandSubmitter submitter, LocalMetadataImages images) {
        this.submitter = submitter;
        this.images = images;
    }

    @Override
    public CompletableFuture<Answer<Integer>> electLeaders(
            Election kind, List<Ballot> ballots, boolean validateOnly, int timeoutMs) {
        ElectLeaders command = new ElectLeaders(
                switch (kind) {
                    case PREFERRED -> ElectLeaders.Election.PREFERRED;
                    case DESIGNATED -> ElectLeaders.Election.DESIGNATED;
                    case UNCLEAN -> ElectLeaders.Election.UNCLEAN;
                },
                ballots.stream().map(ballot -> partition(ballot.place())).toList(),
                ballots.stream().map(Ballot::node).toList());
        return each(command, ballots.stream().map(Ballot::place).toList(), validateOnly, timeoutMs, leader -> leader);
    }

    @Override
    public CompletableFuture<Answer<List<Integer>>> moveReplicas(
            List<Move> moves, boolean validateOnly, int timeoutMs) {
        MoveReplicas command = new MoveReplicas(moves.stream()
                .map(move -> new MetadataCommand.Move(partition(move.place()), move.target()))
                .toList());
        return each(command, moves.stream().map(Move::place).toList(), validateOnly, timeoutMs, replicas -> replicas);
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
        return submitter
                .submit(new RaiseMetadataLevel(level), false, Math.clamp(timeoutMs, MIN_TIMEOUT_MS, MAX_TIMEOUT_MS))
                .thenApply(reply -> switch (reply) {
                    case ControllerReply.Done<Outcome<Integer>>(long index, Outcome<Integer> verdict) ->
                        new Answer<>(index, List.of(outcome(verdict, raised -> raised)));
                    case ControllerReply.Failed<Outcome<Integer>>(Fault fault, String detail) ->
                        failed(1, fault, detail);
                });
    }

    private TopicPartition partition(Place place) {
        return images.image()
                .topic(place.topic())
                .filter(_ -> place.partition() >= 0)
                .map(topic -> new TopicPartition(topic.id(), place.partition()))
                .orElse(NONE);
    }

    private CompletableFuture<Answer<Integer>> one(
            MetadataCommand<Outcome<OptionalInt>> command, boolean validateOnly, int timeoutMs) {
        return submitter
                .submit(command, validateOnly, Math.clamp(timeoutMs, MIN_TIMEOUT_MS, MAX_TIMEOUT_MS))
                .thenApply(reply -> switch (reply) {
                    case ControllerReply.Done<Outcome<OptionalInt>>(long index, Outcome<OptionalInt> verdict) ->
                        new Answer<>(index, List.of(outcome(verdict, OptionalInt::getAsInt)));
                    case ControllerReply.Failed<Outcome<OptionalInt>>(Fault fault, String detail) ->
                        failed(1, fault, detail);
                });
    }

    private <V, T> CompletableFuture<Answer<T>> each(
            MetadataCommand<List<Outcome<V>>> command,
            List<Place> places,
            boolean validateOnly,
            int timeoutMs,
            Function<V, T> value) {
        return submitter
                .submit(command, validateOnly, Math.clamp(timeoutMs, MIN_TIMEOUT_MS, MAX_TIMEOUT_MS))
                .thenApply(reply -> switch (reply) {
                    case ControllerReply.Done<List<Outcome<V>>>(long index, List<Outcome<V>> verdicts) ->
                        new Answer<>(index, outcomes(places, verdicts, value));
                    case ControllerReply.Failed<List<Outcome<V>>>(Fault fault, String detail) ->
                        failed(places.size(), fault, detail);
                });
    }

    private static <V, T> List<Outcome<T>> outcomes(
            List<Place> places, List<Outcome<V>> results, Function<V, T> value) {
        List<Outcome<T>> outcomes = new ArrayList<>(results.size());
        for (int i = 0; i < results.size(); i++) {
            outcomes.add(
                    results.get(i) instanceof Outcome.Refused<V> refused
                                    && refused.fault() == Fault.UNKNOWN_TOPIC_OR_PARTITION
                            ? new Outcome.Refused<>(refused.fault(), absent(places.get(i)), refused.pointer())
                            : outcome(results.get(i), value));
        }
        return outcomes;
    }

    /** The controller knows only the topic's id. */
    private static String absent(Place place) {
        return "Topic '" + QuotedText.of(place.topic()) + "' has no partition " + place.partition();
    }

    private <T> Answer<T> failed(int count, Fault fault, String detail) {
        List<Outcome<T>> outcomes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            outcomes.add(new Outcome.Refused<>(fault, detail, ""));
        }
        return new Answer<>(images.image().index(), outcomes);
    }

    private static <V, T> Outcome<T> outcome(Outcome<V> verdict, Function<V, T> value) {
        return switch (verdict) {
            case Outcome.Ok<V>(V accepted) -> new Outcome.Ok<>(value.apply(accepted));
            case Outcome.Refused<V>(Fault fault, String detail, String pointer) ->
                new Outcome.Refused<>(fault, detail, pointer);
        };
    }
}
