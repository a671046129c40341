package io.jofka.node.transactions.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.OpenTransactions;
import io.jofka.node.broker.OpenTransactions.OpenTransaction;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.transactions.machine.Participant;
import io.jofka.node.transactions.machine.TransactionResponse.Found;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Transactions that are open in partitions of this node although no coordinator knows them: nobody will end them, and
 * readers of committed records wait behind them for ever. That happens if the coordinators have lost what they stored.
 * An operator must end them. Thread-safe.
 */
final class HangingTransactions {
    static final int PERIOD_S = 60;
    private static final int TIMEOUT_MS = 10_000;
    /** Maximum transactions that the coordinators are asked about at once; the others have their turn later. */
    private static final int MAX_PER_CHECK = 1_000;

    /** See {@link TransactionSearch#find}. */
    @FunctionalInterface
    interface Search {
        CompletableFuture<Outcome<Found>> find(List<Participant> participants, int timeoutMs);
    }

    private record Key(TopicPartition partition, long producerId, long firstOffset) {}

    private final OpenTransactions open;
    private final Search search;
    private final Function<UUID, String> topicNames;
    private final EventSink events;
    private final long idleMs;
    private volatile Set<Key> reported = Set.of();

    /** @param idleMs time without new records after which every transaction should have ended */
    HangingTransactions(
            OpenTransactions open, Search search, Function<UUID, String> topicNames, EventSink events, long idleMs) {
        this.open = open;
        this.search = search;
        this.topicNames = topicNames;
        this.events = events;
        this.idleMs = idleMs;
    }

    /** The number of hanging transactions that the last check found. */
    int count() {
        return reported.size();
    }

    /** Searches for hanging transactions and publishes an event for each new one. */
    CompletableFuture<Void> detect() {
        return open.idleFor(idleMs)
                .thenCompose(
                        idle -> findUnknown(idle.stream().limit(MAX_PER_CHECK).toList()))
                // a coordinator that has just ended one no longer knows it, but then its marker is written
                .thenCompose(unknown -> unknown.isEmpty()
                        ? CompletableFuture.completedFuture(Set.<Key>of())
                        : open.idleFor(idleMs)
                                .thenApply(idle -> idle.stream()
                                        .map(HangingTransactions::key)
                                        .filter(unknown::contains)
                                        .collect(Collectors.toSet())))
                .thenAccept(this::report);
    }

    private static Key key(OpenTransaction one) {
        return new Key(one.partition(), one.producerId(), one.firstOffset());
    }

    static Participant participant(OpenTransaction one) {
        return new Participant(one.producerId(), one.partition());
    }

    /** Those that no coordinator knows; if some do not answer, those that are already reported. */
    private CompletableFuture<Set<Key>> findUnknown(List<OpenTransaction> idle) {
        if (idle.isEmpty()) {
            return CompletableFuture.completedFuture(Set.of());
        }
        return search.find(idle.stream().map(HangingTransactions::participant).toList(), TIMEOUT_MS)
                .thenApply(outcome -> switch (outcome) {
                    case Outcome.Rejected<Found> _ -> reported;
                    case Outcome.Ok<Found>(Found found) ->
                        idle.stream()
                                .filter(one -> !found.known().contains(participant(one)))
                                .map(HangingTransactions::key)
                                .collect(Collectors.toSet());
                });
    }

    private void report(Set<Key> hanging) {
        Set<Key> fresh = new HashSet<>(hanging);
        fresh.removeAll(reported);
        reported = hanging;
        for (Key one : fresh) {
            String topic = topicNames.apply(one.partition().topicId());
            int partition = one.partition().partition();
            events.publish(
                    "transaction.hanging",
                    "Readers of committed records wait at offset " + one.firstOffset() + " of " + topic + "-"
                            + partition + ": no coordinator knows the open transaction of producer " + one.producerId()
                            + ".",
                    Map.of(
                            "topic",
                            topic,
                            "partition",
                            partition,
                            "producerId",
                            one.producerId(),
                            "firstOffset",
                            one.firstOffset()));
        }
    }

    /** Ends a transaction in a partition led here. Rejected if a coordinator knows it, to preserve atomicity. */
    CompletableFuture<ProduceOutcome> end(TopicPartition partition, Marker marker, int timeoutMs) {
        return open.find(partition, marker.producerId()).thenCompose(found -> {
            if (found.isEmpty()) {
                // no transaction is open: treat the request as a duplicate
                return CompletableFuture.completedFuture(new ProduceOutcome.Appended(-1, -1, -1, -1, true));
            }
            OpenTransaction seen = found.get();
            Optional<ProduceOutcome> mistake = checkEpochs(seen, marker);
            return mistake.isPresent()
                    ? CompletableFuture.completedFuture(mistake.get())
                    : search.find(List.of(participant(seen)), timeoutMs).thenCompose(outcome -> switch (outcome) {
                        case Outcome.Rejected<Found>(Fault fault, String detail, String _) -> rejected(fault, detail);
                        case Outcome.Ok<Found>(Found known) ->
                            known.known().isEmpty()
                                    ? open.end(seen, withCoordinatorEpoch(seen, marker), timeoutMs)
                                    : rejected(
                                            Fault.INVALID_TXN_STATE,
                                            "The coordinator of the transaction knows it and will end it.");
                    });
        });
    }

    /** A higher epoch would fence the coordinators that write later markers. */
    private static Marker withCoordinatorEpoch(OpenTransaction seen, Marker marker) {
        return new Marker(
                marker.producerId(),
                marker.producerEpoch(),
                marker.number(),
                marker.commit(),
                Math.max(0, seen.coordinatorEpoch()));
    }

    private static CompletableFuture<ProduceOutcome> rejected(Fault fault, String detail) {
        return CompletableFuture.completedFuture(new ProduceOutcome.Rejected(fault, detail));
    }

    private static Optional<ProduceOutcome> checkEpochs(OpenTransaction seen, Marker marker) {
        if (marker.producerEpoch() != seen.producerEpoch()) {
            return Optional.of(new ProduceOutcome.Rejected(
                    Fault.FENCED_PRODUCER,
                    "The open transaction has the producer epoch " + seen.producerEpoch() + "."));
        }
        return marker.coordinatorEpoch() < seen.coordinatorEpoch()
                ? Optional.of(new ProduceOutcome.Rejected(
                        Fault.NOT_COORDINATOR,
                        "The partition has a marker with the coordinator epoch " + seen.coordinatorEpoch() + "."))
                : Optional.empty();
    }
}
