package io.jofka.node.transactions.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.OpenTransactions;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.transactions.machine.Participant;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HangingTransactionsTest {
    private static final long PRODUCER = 7;
    private static final int IDLE_MS = 60_000;

    private final TopicPartition partition = new TopicPartition(UUID.randomUUID(), 3);
    private final List<OpenTransactions.OpenTransaction> open = new ArrayList<>();
    private final List<Marker> written = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private Outcome<Found> known = new Outcome.Ok<>(new Found(List.of()));

    private final OpenTransactions partitions = new OpenTransactions() {
        @Override
        public CompletableFuture<List<OpenTransaction>> inherited() {
            return idleFor(0);
        }

        @Override
        public CompletableFuture<List<OpenTransaction>> idleFor(long ms) {
            return CompletableFuture.completedFuture(
                    open.stream().filter(one -> one.idleMs() >= ms).toList());
        }

        @Override
        public CompletableFuture<Optional<OpenTransaction>> find(TopicPartition where, long producerId) {
            return CompletableFuture.completedFuture(
                    open.stream().filter(one -> one.producerId() == producerId).findFirst());
        }

        @Override
        public CompletableFuture<ProduceOutcome> end(OpenTransaction seen, Marker marker, int timeoutMs) {
            written.add(marker);
            open.remove(seen);
            return CompletableFuture.completedFuture(new ProduceOutcome.Appended(9, 9, -1, 0, false));
        }
    };
    private final LostMarkers lost = new LostMarkers(
            partitions, (_, _) -> CompletableFuture.completedFuture(known), (type, _, _) -> events.add(type));
    private final HangingTransactions hanging = new HangingTransactions(
            partitions,
            (_, _) -> CompletableFuture.completedFuture(known),
            _ -> "orders",
            (type, message, details) -> events.add(type + " " + details.get("firstOffset") + ": " + message),
            IDLE_MS);

    private void begin(long idleMs) {
        open.add(new OpenTransactions.OpenTransaction(partition, PRODUCER, (short) 2, 5, 8, 4, idleMs));
    }

    private ProduceOutcome abort(int producerEpoch, int coordinatorEpoch) {
        return hanging.end(partition, new Marker(PRODUCER, (short) producerEpoch, -1, false, coordinatorEpoch), 1_000)
                .join();
    }

    @Test
    void transactionThatNoCoordinatorKnowsIsReportedOnce() {
        begin(IDLE_MS - 1);
        hanging.detect().join();
        assertThat("it may have a coordinator again", events, empty());

        begin(IDLE_MS);
        hanging.detect().join();
        hanging.detect().join();
        assertThat(
                events,
                contains("transaction.hanging 5: Readers of committed records wait at offset 5 of orders-3:"
                        + " no coordinator knows the open transaction of producer 7."));
        assertThat(hanging.count(), is(1));

        known = new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, "away");
        hanging.detect().join();
        assertThat("nobody denies it", hanging.count(), is(1));
        open.clear();
        hanging.detect().join();
        assertThat(hanging.count(), is(0));
    }

    @Test
    void transactionOfACoordinatorIsLeftToIt() {
        begin(IDLE_MS);
        known = new Outcome.Ok<>(new Found(List.of(new Participant(PRODUCER, partition))));
        hanging.detect().join();
        assertThat(events, empty());
        assertThat(rejection(abort(2, 4)), is(Fault.INVALID_TXN_STATE));
        known = new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, "away");
        assertThat(rejection(abort(2, 4)), is(Fault.COORDINATOR_NOT_AVAILABLE));
        assertThat(written, empty());
    }

    private static Fault rejection(ProduceOutcome outcome) {
        assertThat(outcome, instanceOf(ProduceOutcome.Rejected.class));
        return ((ProduceOutcome.Rejected) outcome).fault();
    }

    @Test
    void operatorEndsItWithTheEpochsThatThePartitionHas() {
        begin(0);
        assertThat(rejection(abort(1, 4)), is(Fault.FENCED_PRODUCER));
        assertThat(rejection(abort(3, 4)), is(Fault.FENCED_PRODUCER));
        assertThat(rejection(abort(2, 3)), is(Fault.NOT_COORDINATOR));
        assertThat(abort(2, 1_000), instanceOf(ProduceOutcome.Appended.class));
        assertThat(
                "later coordinators can still write markers",
                written,
                equalTo(List.of(new Marker(PRODUCER, (short) 2, -1, false, 4))));
        assertThat("again", abort(2, 4), instanceOf(ProduceOutcome.Appended.class));
        assertThat(written.size(), is(1));
    }

    private void complete(int epoch) {
        known = new Outcome.Ok<>(new Found(
                List.of(),
                List.of(new TransactionResponse.Completed(
                        new Participant(PRODUCER, partition), (short) epoch, (short) (epoch + 1), true))));
    }

    @Test
    void lostMarkerIsWrittenAgainOnceTheCoordinatorAnswers() {
        begin(0);
        known = new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, "away");
        lost.repair().join();
        assertThat(written, empty());
        complete(2);
        lost.repair().join();
        assertThat(written, contains(new Marker(PRODUCER, (short) 3, -1, true, 4)));
        assertThat(events, contains("log.repaired"));
    }

    @Test
    void outcomeOfAnotherTransactionIsNotApplied() {
        begin(0);
        complete(3);
        lost.repair().join();
        assertThat(written, empty());
    }
}
