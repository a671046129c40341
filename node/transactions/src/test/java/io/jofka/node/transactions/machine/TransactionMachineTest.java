package io.jofka.node.transactions.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.FindOpen;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse.Completed;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionMachineTest {
    private final Transactions coordinator = new Transactions();
    private final ProducerEpoch first = coordinator.owner(Transactions.init(Optional.empty()));

    @Test
    void markersNameAllPartitionsAndGroupsOfTheTransaction() {
        coordinator.ask(Transactions.add(first, 0, 63, 64));
        coordinator.ask(new Add(Transactions.ID, first, Transactions.partitions(2), List.of("g")));
        coordinator.owner(Transactions.end(first, true, false));
        assertThat(
                coordinator.markers,
                contains(new TransactionAction.WriteMarkers(
                        Transactions.ID,
                        1,
                        first,
                        true,
                        Transactions.partitions(0, 2, 63, 64),
                        Set.of("g"),
                        TransactionAction.Cause.PRODUCER)));
        coordinator.writeMarkers();
        coordinator.ask(Transactions.add(first, 5));
        coordinator.owner(Transactions.end(first, false, false));
        assertThat(coordinator.markers.getFirst().partitions(), equalTo(Transactions.partitions(5)));
        assertThat(coordinator.markers.getFirst().groups(), empty());
    }

    @Test
    void aDescriptionCanWaitForTheMarkers() {
        coordinator.ask(Transactions.add(first, 0));
        coordinator.owner(Transactions.end(first, true, true));
        int late = coordinator.send(new Describe(Transactions.ID, true));
        coordinator.pass(1_000);
        assertThat(coordinator.response(late).orElseThrow(), instanceOf(Outcome.Rejected.class));
        int waiting = coordinator.send(new Describe(Transactions.ID, true));
        assertThat(coordinator.response(waiting), is(Optional.empty()));
        assertThat(coordinator.head().state(), is(TransactionState.PREPARE_COMMIT));
        coordinator.writeMarkers();
        assertThat(coordinator.head().state(), is(TransactionState.COMPLETE_COMMIT));
        assertThat(
                coordinator.response(waiting).orElseThrow(), equalTo(coordinator.ask(new Describe(Transactions.ID))));
    }

    @Test
    void transactionThatTimesOutIsAbortedAndItsProducerCanRecover() {
        coordinator.ask(Transactions.add(first, 0));
        coordinator.pass(Transactions.TIMEOUT_MS - 1);
        assertThat(coordinator.markers, empty());
        coordinator.pass(1);
        assertThat(coordinator.markers.getFirst().producer(), is(new ProducerEpoch(first.id(), (short) 1)));
        coordinator.writeMarkers();
        assertThat(coordinator.rejection(Transactions.end(first, true, false)), is(Fault.FENCED_TRANSACTIONAL_ID));
        coordinator.owner(Transactions.end(first, false, false));
        assertThat(
                coordinator.owner(Transactions.init(Optional.of(first))), is(new ProducerEpoch(first.id(), (short) 2)));
    }

    @Test
    void transactionIsKnownInItsPartitionsUntilItsMarkersAreWritten() {
        TopicPartition zero = Transactions.partitions(0).iterator().next();
        TopicPartition one = Transactions.partitions(1).iterator().next();
        Participant member = new Participant(first.id(), zero);
        FindOpen find =
                new FindOpen(List.of(member, new Participant(first.id(), one), new Participant(first.id() + 1, zero)));
        assertThat(coordinator.ask(find), equalTo(done()));
        coordinator.ask(Transactions.add(first, 0));
        assertThat(coordinator.ask(find), equalTo(done(member)));
        ProducerEpoch second = coordinator.owner(Transactions.end(first, true, true));
        assertThat(coordinator.ask(find), equalTo(done(member)));
        coordinator.writeMarkers();
        Completed committed = new Completed(member, first.epoch(), second.epoch(), true);
        assertThat(completed(member), contains(committed));
        ProducerEpoch third = coordinator.owner(Transactions.end(second, false, true));
        assertThat("an empty abort has no records", completed(member), contains(committed));
        coordinator.ask(Transactions.add(third, 1));
        ProducerEpoch fourth = coordinator.owner(Transactions.end(third, false, true));
        coordinator.writeMarkers();
        assertThat(completed(member), contains(new Completed(member, third.epoch(), fourth.epoch(), false), committed));
    }

    @Test
    void ofTransactionsThatShareAnEpochOnlyTheNewestHasAKnownOutcome() {
        Participant member = new Participant(
                first.id(), Transactions.partitions(0).iterator().next());
        coordinator.ask(Transactions.add(first, 0));
        coordinator.owner(Transactions.end(first, true, false));
        coordinator.writeMarkers();
        assertThat(completed(member), contains(new Completed(member, first.epoch(), first.epoch(), true)));
        coordinator.ask(Transactions.add(first, 1));
        assertThat(completed(member), empty());
        coordinator.pass(Transactions.TIMEOUT_MS);
        coordinator.writeMarkers();
        assertThat("the abort after the timeout is not that of the earlier transaction", completed(member), empty());
    }

    @Test
    void openTransactionIsAbortedIfItsCoordinatorHasLostRecords() {
        coordinator.ask(Transactions.add(first, 0));
        coordinator.moveAfterLoss();
        assertThat(coordinator.markers.getFirst().commit(), is(false));
        assertThat(coordinator.rejection(Transactions.end(first, true, true)), is(Fault.INVALID_PRODUCER_ID_MAPPING));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noEpochFromBeforeALossCanContinueItsTransaction(boolean wasOpen) {
        if (wasOpen) {
            coordinator.ask(Transactions.add(first, 0));
        }
        coordinator.moveAfterLoss();
        coordinator.writeMarkers();
        Runnable allAreRejected = () -> List.of(first, first.bumpEpoch())
                .forEach(lost -> assertThat(
                        coordinator.rejection(Transactions.add(lost, 1)), is(Fault.INVALID_PRODUCER_ID_MAPPING)));
        allAreRejected.run();

        ProducerEpoch next = coordinator.owner(Transactions.init(Optional.empty()));

        allAreRejected.run();
        assertThat(coordinator.ask(Transactions.add(next, 1)), instanceOf(Outcome.Ok.class));
    }

    private List<Completed> completed(Participant member) {
        return ((TransactionResponse.Found) ((Outcome.Ok<?>) coordinator.ask(new FindOpen(List.of(member)))).value())
                .completed();
    }

    private static Outcome<?> done(Participant... known) {
        return new Outcome.Ok<>(new TransactionResponse.Found(List.of(known)));
    }

    /** Without a new epoch, it would look like the end of the next transaction. */
    @Test
    void lateEndOverAFormerConnectionDoesNotEndTheNextTransaction() {
        coordinator.ask(add(0, 10));
        coordinator.ask(end(20));
        coordinator.writeMarkers();
        coordinator.ask(add(1, 20));
        assertThat(coordinator.rejection(end(10)), is(Fault.PRECONDITION_FAILED));
        assertThat(coordinator.head().state(), is(TransactionState.ONGOING));
        coordinator.owner(end(20));
    }

    /** Its first request was carried out, the second is late, and the third was answered. */
    @Test
    void endIsLateAfterARepeatedOneOverANewerConnection() {
        coordinator.ask(add(0, 10));
        coordinator.ask(end(10));
        coordinator.writeMarkers();
        coordinator.owner(end(30));
        coordinator.ask(add(1, 30));
        assertThat(coordinator.rejection(end(20)), is(Fault.PRECONDITION_FAILED));
    }

    @Test
    void producerWithAPoolOfConnectionsCommitsOverOlderOnes() {
        coordinator.ask(add(0, 30));
        coordinator.owner(end(20));
        coordinator.writeMarkers();
        coordinator.ask(add(0, 30));
        coordinator.owner(end(20));
        coordinator.writeMarkers();
        coordinator.ask(add(0, 10));
        coordinator.owner(end(10));
        assertThat(coordinator.head().number(), is(3L));
    }

    @Test
    void longTransactionalIdCountsForSeveral() {
        Transactions small = new Transactions(new TransactionSettings(60_000, Long.MAX_VALUE, 600_000, 3, 4));
        String id = "x".repeat(2_000);
        ProducerEpoch owner = small.owner(new TransactionRequest.Init(id, 1_000, Optional.empty()));
        assertThat(
                small.rejection(new Add(id, owner, Transactions.partitions(0, 1, 2), List.of())),
                is(Fault.TRANSACTION_ABORTABLE));
        var another = new TransactionRequest.Init("y".repeat(2_000), 1_000, Optional.empty());
        assertThat(small.rejection(another), is(Fault.OVERLOADED));
        small.pass(3_600_000);
        assertThat(small.owner(another).epoch(), is((short) 0));
    }

    /** Only an append shows that no other node coordinates the transaction by now. */
    @Test
    void repeatedRequestIsAppendedBeforeItIsAnswered() {
        coordinator.ask(add(0, 10));
        int before = coordinator.logSize();
        coordinator.ask(add(0, 10));
        assertThat(coordinator.logSize(), is(before + 1));
        coordinator.owner(end(10));
        coordinator.writeMarkers();
        before = coordinator.logSize();
        coordinator.owner(end(10));
        assertThat(coordinator.logSize(), is(before + 1));
    }

    /** It does not know over which connection the transaction began. */
    @Test
    void nextCoordinatorAcceptsTheEndOnlyOverAConnectionThatIsNewerThanItself() {
        coordinator.ask(add(0, 10));
        coordinator.startedNanos = 30;
        coordinator.move();
        assertThat(coordinator.rejection(end(20)), is(Fault.PRECONDITION_FAILED));
        assertThat(coordinator.head().state(), is(TransactionState.ONGOING));
        coordinator.owner(end(40));
    }

    private Add add(int partition, long connectedNanos) {
        return new Add(
                Transactions.ID, first, Transactions.partitions(partition), List.of(), OptionalLong.of(connectedNanos));
    }

    private End end(long connectedNanos) {
        return new End(Transactions.ID, first, true, false, OptionalLong.of(connectedNanos));
    }

    @Test
    void nextCoordinatorWritesTheMarkersAgainAndLeavesTimeToOpenTransactions() {
        coordinator.ask(Transactions.add(first, 0));
        coordinator.nowMs += 10 * Transactions.TIMEOUT_MS;
        coordinator.move();
        coordinator.pass(9_999);
        assertThat(coordinator.markers, empty());
        coordinator.owner(Transactions.end(first, true, false));
        var before = coordinator.markers.stream().map(Transactions::again).toList();
        coordinator.move();
        assertThat(coordinator.markers, equalTo(before));
    }

    @Test
    void requestWaitsForTheMarkersOfThePreviousTransactionOnlyForASecond() {
        coordinator.ask(Transactions.add(first, 0));
        ProducerEpoch next = coordinator.owner(Transactions.end(first, true, true));
        int early = coordinator.send(Transactions.add(next, 1));
        coordinator.pass(1_000);
        assertThat(
                coordinator.response(early).map(response -> ((Outcome.Rejected<?>) response).fault()),
                is(Optional.of(Fault.CONCURRENT_TRANSACTIONS)));
        int again = coordinator.send(Transactions.add(next, 1));
        coordinator.writeMarkers();
        assertThat(coordinator.response(again), is(Optional.of(new Outcome.Ok<>(new TransactionResponse.Open(2)))));
    }

    /** With the last epoch, even the marker could not fence it. */
    @Test
    void producerWithoutEpochsLeftGetsANewId() {
        ProducerEpoch owner = first;
        while (owner.epoch() < ProducerEpoch.LAST_EPOCH) {
            owner = coordinator.owner(Transactions.init(Optional.of(owner)));
        }
        coordinator.ask(Transactions.add(owner, 0));
        ProducerEpoch next = coordinator.owner(Transactions.end(owner, true, true));
        assertThat(next.epoch(), is((short) 0));
        assertThat(next.id(), not(first.id()));
        assertThat(coordinator.markers.getFirst().producer(), is(new ProducerEpoch(first.id(), Short.MAX_VALUE)));
        assertThat("repeated", coordinator.owner(Transactions.end(owner, true, true)), is(next));
        coordinator.writeMarkers();
        coordinator.ask(Transactions.add(next, 0));
        assertThat(coordinator.rejection(Transactions.add(owner, 0)), is(Fault.INVALID_PRODUCER_ID_MAPPING));
    }

    @Test
    void initWaitsForProducerIdsAndSaysSoWhenThereAreNone() {
        Transactions other = new Transactions();
        other.assigns = false;
        for (int i = 0; i < 20; i++) {
            other.owner(new Init("id" + i, 1_000, Optional.empty()));
        }
        int waits = other.send(new Init("late", 1_000, Optional.empty()));
        assertThat(other.response(waits), is(Optional.empty()));
        other.pass(5_000);
        assertThat(
                ((Outcome.Rejected<?>) other.response(waits).orElseThrow()).fault(),
                is(Fault.COORDINATOR_NOT_AVAILABLE));
        assertThat("nothing is left of it", other.state(), hasSize(20));
    }

    @Test
    void idleTransactionalIdExpiresAndItsProducerHasToStartAgain() {
        coordinator.ask(Transactions.add(first, 0, 200));
        coordinator.owner(Transactions.end(first, true, false));
        coordinator.writeMarkers();
        coordinator.pass(TransactionSettings.DEFAULTS.expiryMs() + 700_000);
        assertThat(coordinator.state(), empty());
        assertThat(coordinator.replayedState(), empty());
        assertThat(coordinator.rejection(Transactions.add(first, 0)), is(Fault.INVALID_PRODUCER_ID_MAPPING));
        assertThat(coordinator.owner(Transactions.init(Optional.of(first))).id(), not(first.id()));
    }

    @Test
    void fullCoordinatorForgetsOnlyIdsThatWereIdleForAnHour() {
        Transactions small = new Transactions(new TransactionSettings(60_000, 1L << 40, 600_000, 2, 10));
        small.owner(new Init("a", 1_000, Optional.empty()));
        small.pass(1_000);
        small.owner(new Init("b", 1_000, Optional.empty()));
        assertThat(small.rejection(new Init("c", 1_000, Optional.empty())), is(Fault.OVERLOADED));
        small.pass(3_600_000);
        small.owner(new Init("c", 1_000, Optional.empty()));
        assertThat(
                small.state().stream().map(one -> one.key().transactionalId()).toList(), contains("b", "c"));
    }

    @Test
    void invalidRequestsChangeNothing() {
        assertThat(coordinator.rejection(new Init("", 1_000, Optional.empty())), is(Fault.INVALID_PARAMETER));
        assertThat(coordinator.rejection(new Init("new", 0, Optional.empty())), is(Fault.INVALID_TRANSACTION_TIMEOUT));
        assertThat(
                coordinator.rejection(new Init("new", 900_001, Optional.empty())),
                is(Fault.INVALID_TRANSACTION_TIMEOUT));
        ProducerEpoch stranger = new ProducerEpoch(77, (short) 0);
        assertThat(coordinator.rejection(Transactions.init(Optional.of(stranger))), is(Fault.FENCED_TRANSACTIONAL_ID));
        assertThat(coordinator.rejection(Transactions.add(stranger, 0)), is(Fault.INVALID_PRODUCER_ID_MAPPING));
        assertThat(
                coordinator.rejection(Transactions.end(stranger, true, true)), is(Fault.INVALID_PRODUCER_ID_MAPPING));
        assertThat(coordinator.state(), hasSize(1));
    }

    /** What is stored must stay readable. */
    @Test
    void recordsHaveTheseBytes() {
        assertThat(
                bytes(new TransactionRecord.Head(
                        "t",
                        3,
                        new ProducerEpoch(5, (short) 2),
                        Optional.of(new ProducerEpoch(5, (short) 1)),
                        new ProducerEpoch(5, (short) 2),
                        1_000,
                        TransactionState.PREPARE_COMMIT,
                        100,
                        200)),
                is("01010274:01060a04010a020a04d00f03c8019003"));
        assertThat(
                bytes(new TransactionRecord.Partitions("t", new UUID(1, 2), 1, 3, 5)),
                is("010202740000000000000001000000000000000202:01060000000000000005"));
        assertThat(bytes(new TransactionRecord.Group("t", "g", 3)), is("010302740267:0106"));
    }

    private static String bytes(TransactionRecord stored) {
        byte[] key = TransactionRecordCodec.key(stored);
        byte[] value = TransactionRecordCodec.value(stored);
        assertThat(TransactionRecordCodec.record(key, value), equalTo(stored));
        return HexFormat.of().formatHex(key) + ":" + HexFormat.of().formatHex(java.util.Objects.requireNonNull(value));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionIsAbortedOnceItsCoordinatorLearnsThatItMayHaveLostRecords(boolean moves) {
        coordinator.ask(Transactions.add(first, 0, 1));
        coordinator.loseRecords(2, moves);
        assertThat(coordinator.head().state(), is(TransactionState.ONGOING));

        coordinator.loseRecords(1, moves);
        coordinator.writeMarkers();

        assertThat(coordinator.head().state(), is(TransactionState.COMPLETE_ABORT));
        assertThat(coordinator.rejection(Transactions.end(first, true, false)), is(Fault.FENCED_TRANSACTIONAL_ID));
    }
}
