package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Invariant;
import io.jofka.node.partition.LeaderEffect.Response;
import io.jofka.node.partition.LeaderEvent.Ack;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The first phase of the appends of a {@link LeaderMachine}: checks sequences and transactions, assigns offsets, and adds what it
 * accepts to the {@link AppendPlan}. It changes neither the offsets of the log nor the state of its producers.
 */
final class AppendPlanner<T> {
    private static final long NOT_ADMITTED = -1;

    private final LeaderMachine<T> leader;
    private final InSyncReplicas replicas;
    private final ProducerState producers;
    private final AppendPlan<T> plan;
    private final Admissions<T> admissions;

    AppendPlanner(
            LeaderMachine<T> leader,
            InSyncReplicas replicas,
            ProducerState producers,
            AppendPlan<T> plan,
            Admissions<T> admissions) {
        this.leader = leader;
        this.replicas = replicas;
        this.producers = producers;
        this.plan = plan;
        this.admissions = admissions;
    }

    void propose(LeaderEvent.Proposed<T> e, List<LeaderEffect<T>> effects) {
        propose(e, NOT_ADMITTED, effects);
    }

    void admitted(LeaderEvent.Admitted<T> e, List<LeaderEffect<T>> effects) {
        admissions.take(e.request()).forEach(batch -> propose(batch, e.number(), effects));
    }

    void notAdmitted(LeaderEvent.NotAdmitted<T> e, List<LeaderEffect<T>> effects) {
        admissions.take(e.request()).forEach(batch -> reject(batch.ticket(), e.fault(), e.detail(), effects));
    }

    /** @param admitted number of the transaction that the coordinator has admitted the batch for */
    private void propose(LeaderEvent.Proposed<T> e, long admitted, List<LeaderEffect<T>> effects) {
        if (e.ack() == Ack.ALL && rejectedForTooFewReplicas(e.ticket(), effects)) {
            return;
        }
        BatchHeader first = e.batches().getFirst();
        if (!first.hasProducerId()) {
            accept(e.ticket(), assignOffsets(e.batches(), e.nowMs()), e.ack(), e.deadlineNanos(), null, null, effects);
            return;
        }
        Invariant.check(e.batches().size() == 1, "a producer has several batches in one append");
        if (first.isTransactional() && admissions.join(e)) {
            return;
        }
        ProducerEntry known = plan.producer(first.producerId(), producers);
        switch (SequenceCheck.of(
                known, first, leader.logStartOffset() == 0 && !producers.hasEvictedProducers(), e.first())) {
            case SequenceCheck.Rejected r -> reject(e.ticket(), r.fault(), r.detail(), effects);
            case SequenceCheck.Duplicate d -> duplicate(e, d.original(), effects);
            case SequenceCheck.InSequence s -> proposeNext(e, known, admitted, effects);
        }
    }

    private void proposeNext(
            LeaderEvent.Proposed<T> e, @Nullable ProducerEntry known, long admitted, List<LeaderEffect<T>> effects) {
        BatchHeader batch = e.batches().getFirst();
        ProducerEntry entry = known == null ? ProducerEntry.fresh(batch.producerId(), batch.producerEpoch()) : known;
        boolean open = entry.openTransactionStart() >= 0;
        if (batch.isTransactional() && !(open && entry.epoch() == batch.producerEpoch())) {
            if (admitted == NOT_ADMITTED || entry.latest().isOver(admitted)) {
                admissions.request(e, effects);
                return;
            }
            if (open) {
                reject(
                        e.ticket(),
                        Fault.INVALID_TXN_STATE,
                        "A transaction from an older epoch of the producer is still open.",
                        effects);
                return;
            }
            entry = entry.admitted(admitted);
        } else if (open && !batch.isTransactional()) {
            reject(
                    e.ticket(),
                    Fault.INVALID_TXN_STATE,
                    "The producer has an open transaction, but the batch is not transactional.",
                    effects);
            return;
        }
        List<BatchHeader> decided = assignOffsets(e.batches(), e.nowMs());
        ProducerEntry after = entry.appended(decided.getFirst(), e.nowMs());
        accept(e.ticket(), decided, e.ack(), e.deadlineNanos(), after, null, effects);
    }

    void copy(LeaderEvent.Copied<T> e, List<LeaderEffect<T>> effects) {
        Optional<AppendResponse> rejection = CopyRules.rejection(e, leader.epoch(), plan.end());
        if (rejection.isPresent()) {
            effects.add(new Response<>(e.ticket(), rejection.get()));
        } else if (!rejectedForTooFewReplicas(e.ticket(), effects)) {
            List<BatchHeader> decided = OffsetAssignment.keep(e.batches(), leader.epoch());
            plan.copied().add(new LeaderEvent.Copied<>(e.ticket(), decided, e.markers(), e.nowMs()));
            accept(e.ticket(), decided, Ack.LEADER, 0, null, null, effects);
        }
    }

    private boolean rejectedForTooFewReplicas(T ticket, List<LeaderEffect<T>> effects) {
        boolean enough = replicas.meetsMinIsr(leader.rules().minInsyncReplicas());
        if (!enough) {
            reject(
                    ticket,
                    Fault.NOT_ENOUGH_REPLICAS,
                    "The partition has " + replicas.size() + " of "
                            + leader.rules().minInsyncReplicas() + " required in-sync replicas (min.insync.replicas).",
                    effects);
        }
        return !enough;
    }

    void proposeMarker(LeaderEvent.MarkerProposed<T> e, List<LeaderEffect<T>> effects) {
        if (rejectedForTooFewReplicas(e.ticket(), effects)) {
            // appended now, it would be appended again at each retry of the coordinator
            return;
        }
        BatchHeader header = e.header();
        ProducerEntry known = plan.producer(header.producerId(), producers);
        ProducerEntry entry = known == null ? ProducerEntry.fresh(header.producerId(), header.producerEpoch()) : known;
        int coordinatorEpoch = e.marker().coordinatorEpoch();
        NumberedTransaction latest = entry.latest();
        if (coordinatorEpoch < entry.coordinatorEpoch()) {
            reject(
                    e.ticket(),
                    Fault.FENCED_PRODUCER,
                    "A newer coordinator of the transaction has already written to this partition.",
                    effects);
            return;
        }
        if (entry.ignoresMarker(header.producerEpoch(), e.number())) {
            long offset = e.number() == latest.number() ? latest.markerOffset() : -1;
            repeat(e.ticket(), Ack.ALL, new AppendResponse.Done(offset, offset, -1, true), e.deadlineNanos(), effects);
            return;
        }
        if (e.lastOffset() >= 0 && (e.lastOffset() != entry.lastOffset() || entry.openTransactionStart() < 0)) {
            reject(
                    e.ticket(),
                    Fault.INVALID_TXN_STATE,
                    "Producer " + header.producerId() + " has written or ended its transaction meanwhile.",
                    effects);
            return;
        }
        List<BatchHeader> decided = assignOffsets(List.of(header), e.nowMs());
        BatchHeader marker = decided.getFirst();
        EndedTransaction ended = entry.openTransactionStart() < 0
                ? null
                : new EndedTransaction(
                        header.producerId(),
                        entry.openTransactionStart(),
                        marker.lastOffset(),
                        e.marker().outcome() == ControlRecord.Outcome.ABORT);
        ProducerEntry after = entry.ended(marker, coordinatorEpoch, e.number(), e.nowMs());
        accept(e.ticket(), decided, Ack.ALL, e.deadlineNanos(), after, ended, effects);
    }

    /** Handles the retry of a batch that is written or planned: it waits like the original. */
    private void duplicate(LeaderEvent.Proposed<T> e, RememberedBatch original, List<LeaderEffect<T>> effects) {
        AppendResponse.Done done = new AppendResponse.Done(
                original.baseOffset(),
                original.lastOffset(),
                leader.rules().logAppendTime() ? original.timestampMs() : -1,
                true);
        repeat(e.ticket(), e.ack(), done, e.deadlineNanos(), effects);
    }

    private void repeat(
            T ticket, Ack ack, AppendResponse.Done done, long deadlineNanos, List<LeaderEffect<T>> effects) {
        if (done.lastOffset() >= leader.logEndOffset()) {
            plan.add(new AppendPlan.Item<>(ticket, ack, done, deadlineNanos, null, null));
        } else {
            leader.ackOrWait(ticket, ack, done, deadlineNanos, effects);
        }
    }

    /** The headers as they will be in the log, with offsets from the planned end on. */
    private List<BatchHeader> assignOffsets(List<BatchHeader> batches, long nowMs) {
        return OffsetAssignment.assign(
                batches, plan.end(), leader.epoch(), leader.rules().logAppendTime(), nowMs);
    }

    private void accept(
            T ticket,
            List<BatchHeader> decided,
            Ack ack,
            long deadlineNanos,
            @Nullable ProducerEntry producer,
            @Nullable EndedTransaction ended,
            List<LeaderEffect<T>> effects) {
        BatchHeader first = decided.getFirst();
        BatchHeader last = decided.getLast();
        plan.extendTo(last.nextOffset());
        AppendResponse.Done done = new AppendResponse.Done(
                first.baseOffset(), last.lastOffset(), first.isLogAppendTime() ? first.maxTimestampMs() : -1, false);
        plan.add(new AppendPlan.Item<>(ticket, ack, done, deadlineNanos, producer, ended));
        effects.add(new LeaderEffect.Store<>(ticket, decided));
    }

    private void reject(T ticket, Fault fault, String detail, List<LeaderEffect<T>> effects) {
        effects.add(new Response<>(ticket, new AppendResponse.Rejected(fault, detail)));
    }
}
