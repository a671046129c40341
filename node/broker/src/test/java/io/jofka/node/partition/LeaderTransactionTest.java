package io.jofka.node.partition;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.ControlRecord.Outcome;
import io.jofka.api.fault.Fault;
import io.jofka.node.partition.LeaderEvent.Ack;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LeaderTransactionTest {
    private final Leader leader = new Leader(Leader.replicated());

    private void send(String ticket, long producer, int sequence) {
        leader.append(ticket, Headers.transactional(producer, 0, sequence, 1), Ack.ALL);
    }

    /** Sends the first batch of a transaction, which the coordinator admits. */
    private void begin(String ticket, long producer, int sequence, long number) {
        send(ticket, producer, sequence);
        leader.admit(number);
    }

    @Test
    void firstBatchesWaitInOrderForTheCoordinator() {
        send("a", 1, 0);
        send("b", 1, 1);
        assertThat(leader.machine.logEndOffset(), is(0L));
        assertThat(leader.requests, contains(1L));
        leader.admit(5);
        assertThat(leader.done("a").baseOffset(), is(0L));
        assertThat(leader.done("b").baseOffset(), is(1L));
    }

    @Test
    void batchThatTheCoordinatorDoesNotAdmitIsRefused() {
        send("a", 1, 0);
        leader.step(new LeaderEvent.NotAdmitted<>(1, Fault.INVALID_TXN_STATE, "no transaction"));
        assertThat(leader.rejection("a"), equalTo(Optional.of(Fault.INVALID_TXN_STATE)));
        assertThat(leader.machine.isWaiting(), is(false));
    }

    @Test
    void batchDoesNotWaitBeyondItsDeadlineForTheCoordinator() {
        send("a", 1, 0);
        assertThat(leader.machine.isWaiting(), is(true));
        leader.step(new LeaderEvent.TimePassed<>(Leader.DEADLINE));
        assertThat(leader.rejection("a"), equalTo(Optional.of(Fault.COORDINATOR_NOT_AVAILABLE)));
        leader.admit(1);
        assertThat(leader.machine.logEndOffset(), is(0L));
    }

    @Test
    void batchThatWaitsForTheCoordinatorIsRefusedWhenTheLeaderStops() {
        send("a", 1, 0);
        leader.step(new LeaderEvent.Stopped<>(Fault.NOT_LEADER, "another leads"));
        assertThat(leader.rejection("a"), equalTo(Optional.of(Fault.NOT_LEADER)));
    }

    /** Appended after the marker, it would hold back committed readers until the next transaction of the producer. */
    @Test
    void lateBatchIsNotAppendedBehindTheMarkerOfItsTransaction() {
        begin("a", 1, 0, 1);
        leader.proposeMarker("abort", 1, 0, Outcome.ABORT, 1);
        leader.propose("late", Headers.transactional(1, 0, 1, 1), Ack.ALL);
        leader.written();
        leader.admit(1);
        assertThat("an answer from before the marker is not enough", leader.requests, contains(1L, 2L, 3L));
        assertThat(leader.machine.logEndOffset(), is(2L));
        assertThat(leader.machine.lastStableOffset(), is(2L));
        leader.admit(2);
        assertThat(leader.done("late").baseOffset(), is(2L));
    }

    @Test
    void nextTransactionWaitsForTheMarkerOfThePreviousOne() {
        begin("a", 1, 0, 1);
        leader.append("next", Headers.transactional(1, 1, 0, 1), Ack.ALL);
        leader.mark("commit", 1, 1, Outcome.COMMIT, 1);
        leader.admit(2);
        assertThat(leader.done("commit").baseOffset(), is(1L));
        assertThat(leader.done("next").baseOffset(), is(2L));
    }

    @Test
    void transactionWhoseMarkerIsLostDoesNotGetTheOutcomeOfTheNextOne() {
        begin("a", 1, 0, 1);
        leader.mark("next", 1, 2, Outcome.ABORT, 2);
        assertThat(leader.done("next").duplicate(), is(true));
        assertThat(leader.machine.logEndOffset(), is(1L));
        assertThat(leader.machine.lastStableOffset(), is(0L));
    }

    @Test
    void repeatedMarkerIsAppendedOnce() {
        begin("a", 1, 0, 1);
        leader.mark("commit", 1, 0, Outcome.COMMIT, 1);
        leader.mark("again", 1, 0, Outcome.COMMIT, 1);
        assertThat(leader.done("again").baseOffset(), is(1L));
        assertThat(leader.machine.logEndOffset(), is(2L));
    }

    @Test
    void lateMarkerDoesNotEndALaterTransaction() {
        begin("a", 1, 0, 1);
        leader.mark("commit", 1, 0, Outcome.COMMIT, 1);
        begin("b", 1, 1, 2);
        leader.mark("late", 1, 0, Outcome.COMMIT, 1);
        assertThat(leader.done("late").duplicate(), is(true));
        assertThat(leader.machine.lastStableOffset(), is(2L));
    }

    /** The epoch of the coordinator is forgotten with the producer, so only the number tells that the marker is old. */
    @Test
    void lateMarkerOfAnEarlierCoordinatorDoesNotEndATransactionThatBeganAfterItsProducerExpired() {
        ProducerState producers = new ProducerState(1_000);
        Leader partition = new Leader(
                Leader.replicated(), Set.of(1), 1, new LeaderStart(7, 0, 0, 0, 0, Set.of(), List.of()), producers);
        partition.append("a", Headers.transactional(1, 0, 0, 1), Ack.ALL);
        partition.admit(1);
        partition.mark("commit", 1, 0, Outcome.COMMIT, 1);
        assertThat(producers.expire(Long.MAX_VALUE, 1), is(1));
        partition.append("b", Headers.transactional(1, 0, 1, 1), Ack.ALL);
        partition.admit(2);
        partition.mark("late", 1, 0, Outcome.ABORT, 1);
        assertThat(partition.done("late").duplicate(), is(true));
        assertThat(partition.machine.lastStableOffset(), is(2L));
        assertThat(partition.aborted, empty());
    }

    /** The new records belong to a transaction that its coordinator has begun since it was asked. */
    @Test
    void operatorEndsATransactionOnlyIfItsProducerHasWrittenNothingSinceItWasLookedUp() {
        begin("a", 1, 0, 1);
        send("b", 1, 1);
        leader.markHanging("late", 1, 0, 0);
        assertThat(leader.rejection("late"), equalTo(Optional.of(Fault.INVALID_TXN_STATE)));
        assertThat(leader.machine.lastStableOffset(), is(0L));
        leader.markHanging("abort", 1, 0, 1);
        assertThat(leader.done("abort").baseOffset(), is(2L));
        assertThat(leader.machine.lastStableOffset(), is(3L));
    }

    /** Another leader may lack the marker. */
    @Test
    void nextLeaderHoldsBackCommittedReadersUntilTheMarkerIsReplicated() {
        EndedTransaction ended = new EndedTransaction(7, 3, 8, true);
        Leader next = new Leader(
                Leader.replicated(),
                Set.of(1, 2),
                2,
                new LeaderStart(7, 0, 10, 10, 5, Set.of(), List.of(ended)),
                new ProducerState(1_000));
        assertThat(next.machine.lastStableOffset(), is(3L));
        next.step(new LeaderEvent.FollowerFetched<>(2, new UUID(0, 2), 7, 10, 0));
        assertThat(next.machine.lastStableOffset(), is(10L));
    }

    @Test
    void openTransactionHoldsBackTheLastStableOffset() {
        leader.append("plain", Headers.plain(1), Ack.ALL);
        begin("a", 1, 0, 1);
        send("b", 1, 1);
        assertThat(leader.machine.highWatermark(), is(3L));
        assertThat(leader.machine.lastStableOffset(), is(1L));
        leader.mark("commit", 1, 0, Outcome.COMMIT);
        assertThat(leader.done("commit").baseOffset(), is(3L));
        assertThat(leader.machine.lastStableOffset(), is(4L));
        assertThat(leader.aborted.isEmpty(), is(true));
    }

    @Test
    void abortIsIndexedBeforeReadersSeeIt() {
        begin("a", 1, 0, 1);
        leader.mark("abort", 1, 0, Outcome.ABORT);
        assertThat(leader.aborted, contains(new AbortedTransaction(1, 0, 1, 2)));
        assertThat(leader.last.get(0) instanceof LeaderEffect.Aborted<String>, is(true));
        assertThat(leader.last.get(1) instanceof LeaderEffect.OffsetsChanged<String>, is(true));
    }

    @Test
    void earliestOfSeveralOpenTransactionsCounts() {
        begin("a", 1, 0, 1);
        begin("b", 2, 0, 1);
        leader.mark("abort 1", 1, 0, Outcome.ABORT);
        assertThat(leader.machine.lastStableOffset(), is(1L));
        assertThat(leader.aborted, contains(new AbortedTransaction(1, 0, 2, 1)));
        leader.mark("commit 2", 2, 0, Outcome.COMMIT);
        assertThat(leader.machine.lastStableOffset(), is(4L));
    }

    @Test
    void endedTransactionIsUnstableUntilItsMarkerIsReplicated() {
        Leader two = new Leader(Leader.replicated(), Set.of(1, 2), 2, 0);
        two.append("a", Headers.transactional(1, 0, 0, 1), Ack.ALL);
        two.admit(1);
        two.mark("abort", 1, 0, Outcome.ABORT);
        two.step(new LeaderEvent.FollowerFetched<>(2, Leader.LIFE, 7, 1, 0));
        assertThat(two.machine.highWatermark(), is(1L));
        assertThat(two.machine.lastStableOffset(), is(0L));
        two.step(new LeaderEvent.FollowerFetched<>(2, Leader.LIFE, 7, 2, 0));
        assertThat(two.machine.lastStableOffset(), is(2L));
    }

    @Test
    void plainBatchWithinATransactionIsRefused() {
        begin("a", 1, 0, 1);
        leader.append("b", Headers.producer(1, 0, 1, 1), Ack.ALL);
        assertThat(leader.rejection("b"), equalTo(Optional.of(Fault.INVALID_TXN_STATE)));
    }

    @Test
    void markerOfANewerEpochFencesTheProducer() {
        begin("a", 1, 0, 1);
        leader.mark("abort", 1, 1, Outcome.ABORT);
        assertThat(leader.aborted.size(), is(1));
        send("b", 1, 1);
        assertThat(leader.rejection("b"), equalTo(Optional.of(Fault.FENCED_PRODUCER)));
        leader.mark("late", 1, 0, Outcome.COMMIT);
        assertThat("it was ended before", leader.done("late").duplicate(), is(true));
        assertThat(leader.machine.logEndOffset(), is(2L));
    }

    @Test
    void markerIsNotAppendedWhileTooFewReplicasAreInSync() {
        Leader alone = new Leader(new LeaderRules(false, 2, false), Set.of(1), 2, 0);
        alone.mark("abort", 1, 0, Outcome.ABORT);
        assertThat(alone.rejection("abort"), equalTo(Optional.of(Fault.NOT_ENOUGH_REPLICAS)));
        assertThat(alone.machine.logEndOffset(), is(0L));
    }

    @Test
    void producerIsKnownWhileItsFirstBatchWaitsForTheCoordinator() {
        var first = Headers.transactional(1, 0, 0, 1);
        assertThat(leader.machine.checksSequenceOf(first), is(false));
        leader.append("first", first, Ack.ALL);
        assertThat(leader.machine.logEndOffset(), is(0L));
        assertThat(leader.machine.checksSequenceOf(first), is(true));
    }

    /** A later batch can overtake the first; accepted first, it would turn the first into a gap. */
    @Test
    void producerStartsWithSequenceZeroAfterAMarkerThatRaisedItsEpoch() {
        begin("a", 1, 0, 1);
        leader.step(new LeaderEvent.StartMoved<>(1));
        leader.mark("commit", 1, 1, Outcome.COMMIT);
        leader.append("second", Headers.producer(1, 1, 1, 1), Ack.ALL);
        assertThat(leader.rejection("second"), equalTo(Optional.of(Fault.SEQUENCE_GAP)));
        leader.append("first", Headers.producer(1, 1, 0, 1), Ack.ALL);
        assertThat(leader.done("first").baseOffset(), is(2L));
    }

    @Test
    void deletedRecordsOfAnOpenTransactionDoNotPullTheStableOffsetBelowTheStart() {
        begin("a", 1, 0, 1);
        leader.append("plain", Headers.plain(4), Ack.ALL);
        leader.step(new LeaderEvent.StartMoved<>(3));
        assertThat(leader.machine.lastStableOffset(), is(3L));
        leader.append("more", Headers.plain(1), Ack.ALL);
        assertThat(leader.machine.lastStableOffset(), is(3L));
    }

    @Test
    void markerCountsOnlyOnceItIsFlushedIfItsCoordinatorFlushes() {
        Leader flushing = new Leader(new LeaderRules(false, 1, false, true));
        flushing.append("a", Headers.transactional(1, 0, 0, 1), Ack.ALL);
        flushing.admit(1);
        assertThat(flushing.done("a").baseOffset(), is(0L));
        assertThat(flushing.forces, is(0));
        flushing.mark("commit", 1, 0, Outcome.COMMIT);
        assertThat(flushing.order, contains("a"));
        assertThat(flushing.forces, is(1));
        flushing.forcedTo(2);
        flushing.append("b", Headers.transactional(1, 0, 1, 1), Ack.ALL);
        flushing.admit(2);
        assertThat(flushing.order, contains("a", "commit", "b"));
        assertThat(flushing.forces, is(1));
    }
}
