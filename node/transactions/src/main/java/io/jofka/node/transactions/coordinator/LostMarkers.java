package io.jofka.node.transactions.coordinator;

import io.jofka.node.broker.OpenTransactions;
import io.jofka.node.broker.OpenTransactions.OpenTransaction;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.transactions.machine.TransactionResponse.Completed;
import io.jofka.node.transactions.machine.TransactionResponse.Found;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Writes a marker again that a partition has lost after its coordinator counted it. Transactions whose outcome the
 * coordinator no longer remembers become {@link HangingTransactions}. Thread-safe.
 */
final class LostMarkers {
    static final int PERIOD_S = 2;
    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_PER_CHECK = 1_000;

    private record Key(TopicPartition partition, long producerId, long firstOffset) {
        Key(OpenTransaction one) {
            this(one.partition(), one.producerId(), one.firstOffset());
        }
    }

    private final OpenTransactions open;
    private final HangingTransactions.Search search;
    private final EventSink events;
    /** The inherited transactions that need no marker from here. */
    private final Set<Key> checked = ConcurrentHashMap.newKeySet();

    LostMarkers(OpenTransactions open, HangingTransactions.Search search, EventSink events) {
        this.open = open;
        this.search = search;
        this.events = events;
    }

    /** Asks the coordinators about each transaction that a new leader has found open, until they answer. */
    CompletableFuture<Void> repair() {
        return open.inherited().thenCompose(inherited -> {
            checked.retainAll(inherited.stream().map(Key::new).collect(Collectors.toSet()));
            List<OpenTransaction> asked = inherited.stream()
                    .filter(one -> !checked.contains(new Key(one)))
                    .limit(MAX_PER_CHECK)
                    .toList();
            return asked.isEmpty()
                    ? CompletableFuture.allOf()
                    : search.find(
                                    asked.stream()
                                            .map(HangingTransactions::participant)
                                            .toList(),
                                    TIMEOUT_MS)
                            .thenCompose(outcome -> outcome instanceof Outcome.Ok<Found>(Found found)
                                    ? CompletableFuture.allOf(asked.stream()
                                            .map(one -> end(one, found))
                                            .toArray(CompletableFuture[]::new))
                                    : CompletableFuture.allOf());
        });
    }

    private CompletableFuture<Void> end(OpenTransaction seen, Found found) {
        Optional<Completed> completed = found.completed().stream()
                .filter(one -> one.participant().equals(HangingTransactions.participant(seen))
                        && one.epoch() == seen.producerEpoch())
                .findFirst();
        if (completed.isEmpty()) {
            checked.add(new Key(seen));
            return CompletableFuture.allOf();
        }
        Marker marker = new Marker(
                seen.producerId(),
                completed.get().markerEpoch(),
                -1,
                completed.get().commit(),
                Math.max(0, seen.coordinatorEpoch()));
        // rejected if the coordinator's own marker has arrived in the meantime
        return open.end(seen, marker, TIMEOUT_MS).thenAccept(outcome -> {
            if (outcome instanceof ProduceOutcome.Appended appended && !appended.duplicate()) {
                events.publish(
                        "log.repaired",
                        "The lost marker of the transaction at offset " + seen.firstOffset()
                                + " has been written again",
                        Map.of("partition", seen.partition().toString()));
            }
        });
    }
}
