package io.jofka.node.transactions.machine;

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
        to.replay(decided);
        records.add(decided);
    }

    ProducerEpoch newProducer() {
        return new ProducerEpoch(producerIds.remove(), (short) 0);
    }

    /** The owner after {@code owner}, which is fenced. */
    ProducerEpoch successor(ProducerEpoch owner) {
        return owner.epoch() < ProducerEpoch.LAST_EPOCH ? owner.fencing() : newProducer();
    }

    /** Has the markers of a decided transaction written. */
    void writeMarkers(TransactionalId of, Head decided, Cause cause) {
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
