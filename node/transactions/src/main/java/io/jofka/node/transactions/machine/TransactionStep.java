package io.jofka.node.transactions.machine;

import io.jofka.node.common.Invariant;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.transactions.machine.TransactionAction.Cause;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** One step of the machine: its input, and what it has decided so far. */
final class TransactionStep {
    final long nowMs;
    final long wallMs;
    final Deque<Long> producerIds;
    final List<TransactionRecord> records = new ArrayList<>();
    final List<TransactionAction> actions = new ArrayList<>();

    /** @param producerIds unused ones, as many as the step may need */
    TransactionStep(ClockReading now, Deque<Long> producerIds) {
        this.nowMs = now.ms();
        this.wallMs = now.wallMs();
        this.producerIds = producerIds;
    }

    /** Applies the record immediately; it is durable once it is committed. */
    void write(TransactionalId to, TransactionRecord decided) {
        if (decided instanceof Head next) {
            to.head().ifPresent(head -> checkTransition(head, next));
        }
        to.replay(decided);
        records.add(decided);
    }

    /** Checks a new state transition. Replays are not checked, since compaction removes intermediate states. */
    private static void checkTransition(Head head, Head next) {
        TransactionState state = head.state();
        boolean same = next.number() == head.number();
        Invariant.check(
                same || (next.number() == head.number() + 1 && !state.isOpen()),
                "a transaction began out of turn: %s after %s",
                next,
                head);
        if (state.isPreparing()) {
            boolean keepsOutcome =
                    state.isCommit() ? next.state().isCommit() : next.state().isAbort();
            Invariant.check(
                    keepsOutcome && next.marker().equals(head.marker()),
                    "a decided transaction changed its outcome or marker: %s after %s",
                    next,
                    head);
        } else if (state == TransactionState.ONGOING) {
            Invariant.check(next.state().isOpen(), "a transaction ended without markers: %s after %s", next, head);
        }
    }

    ProducerEpoch newProducer() {
        return new ProducerEpoch(producerIds.remove(), (short) 0);
    }

    /** The owner after {@code owner}, which is fenced. */
    ProducerEpoch successor(ProducerEpoch owner) {
        return owner.epoch() < ProducerEpoch.LAST_EPOCH ? owner.bumpEpoch() : newProducer();
    }

    /** Adds the action that writes the markers of a decided transaction. */
    void writeMarkers(TransactionalId of, Head decided, Cause cause) {
        Invariant.check(decided.state().isPreparing(), "markers need a decided transaction: %s", decided);
        actions.add(new TransactionAction.WriteMarkers(
                of.id,
                decided.number(),
                decided.marker(),
                decided.state().isCommit(),
                of.partitions(),
                of.groups(),
                cause));
    }
}
