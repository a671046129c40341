package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.common.Invariant;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.partition.LeaderEffect.Response;
import io.jofka.node.partition.LeaderEvent.Ack;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Leads one partition: assigns offsets, checks producer sequences and transactions, advances the high watermark and the
 * last stable offset, and decides when appends are acknowledged. Pure: no files, threads, clock or randomness. The
 * owner passes events to it and carries out the effects in the order that {@link LeaderEffect} defines.
 *
 * <p>An append has two phases: {@link AppendPlanner} plans it, and {@link LeaderEvent.Written} applies it; a
 * {@link LeaderEvent.WriteFailed} in between leaves no trace. Offsets, all exclusive: log start &lt;= high watermark &lt;= log end, last stable &lt;= high
 * watermark, forced &lt;= log end. The high watermark, and with it everything that can be read, is the smallest end of
 * the in-sync replicas (KIP-101): of what is flushed or of what is in the page cache, see {@link LeaderRules#forced}.
 * It never falls, and it does not advance while fewer replicas are in sync than the topic requires (KIP-966).
 *
 * @param <T> the caller's ticket
 */
public final class LeaderMachine<T> {
    private int epoch;
    private final boolean isCopy;
    private final InSyncReplicas replicas;
    private final ProducerState producers;
    private final AppendPlan<T> plan;
    private final AppendPlanner<T> planner;
    private final PendingAcks<T> waiting = new PendingAcks<>();
    private final Admissions<T> admissions = new Admissions<>();
    private final Deletions<T> deletions;
    private final OffsetInvariants invariants = new OffsetInvariants();
    private LeaderRules rules;

    private long epochStart;
    private long logStart;
    private long end;
    private long flushed;
    private long highWatermark;
    private long lastStable;
    private boolean flushing;
    private final EndingTransactions ending = new EndingTransactions();

    /** @param producers the state as of {@code start.end()}; owned by the machine from now on */
    public LeaderMachine(
            int self, LeaderStart start, LeaderRules rules, ProducerState producers, CommittedReplicas replicas) {
        this.epoch = start.epoch();
        this.isCopy = CopyEpochs.isCopy(epoch);
        this.replicas = new InSyncReplicas(self, replicas, start.undecidedIsr());
        this.epochStart = start.end();
        this.rules = rules;
        this.producers = producers;
        this.logStart = start.logStart();
        this.deletions = new Deletions<>(this.replicas, () -> this.rules.minInsyncReplicas(), logStart);
        this.end = start.end();
        this.plan = new AppendPlan<>(end);
        this.planner = new AppendPlanner<>(this, this.replicas, producers, plan, admissions);
        this.flushed = start.flushed();
        this.highWatermark = Math.max(start.logStart(), start.highWatermark());
        start.ended().forEach(ending::add);
        advance();
    }

    public int epoch() {
        return epoch;
    }

    public long logStartOffset() {
        return logStart;
    }

    /** Excludes batches that are planned and not yet written. */
    public long logEndOffset() {
        return end;
    }

    public long flushedOffset() {
        return flushed;
    }

    public long highWatermark() {
        return highWatermark;
    }

    public long lastStableOffset() {
        return lastStable;
    }

    /** The partition epoch, once all its in-sync replicas have fetched from this leader and so have no other records. */
    public OptionalInt agreedPartitionEpoch() {
        return replicas.haveAllFetched() ? OptionalInt.of(replicas.partitionEpoch()) : OptionalInt.empty();
    }

    public UndecidedIsr undecidedIsr() {
        return new UndecidedIsr(epoch, replicas.partitionEpoch(), replicas.proposed());
    }

    /** Transactions whose markers are not below the high watermark. */
    public List<EndedTransaction> ended() {
        return ending.above(highWatermark);
    }

    LeaderRules rules() {
        return rules;
    }

    /** For the owner only. */
    public ProducerState producers() {
        return producers;
    }

    /** Whether the partition knows the producer's next sequence, or will once its waiting batches are stored. */
    public boolean checksSequenceOf(BatchHeader batch) {
        ProducerEntry known = plan.producer(batch.producerId(), producers);
        return admissions.has(batch)
                || (known != null && (known.hasSequence() || known.epoch() != batch.producerEpoch()));
    }

    /** Whether the high watermark waits for nothing but this node's flush. */
    public boolean isSoleInSyncReplica() {
        return replicas.size() == 1 && replicas.meetsMinIsr(rules.minInsyncReplicas());
    }

    public boolean isWaiting() {
        return !waiting.isEmpty() || !admissions.isEmpty() || !deletions.isEmpty();
    }

    /** Whether any append is planned and not yet reported as written or failed. */
    public boolean isPlanning() {
        return !plan.isEmpty();
    }

    /** Processes an event and adds the resulting actions to {@code effects}. */
    public void step(LeaderEvent<T> event, List<LeaderEffect<T>> effects) {
        switch (event) {
            case LeaderEvent.Proposed<T> e when isCopy -> effects.add(new Response<>(e.ticket(), CopyRules.READ_ONLY));
            case LeaderEvent.MarkerProposed<T> e
            when isCopy -> effects.add(new Response<>(e.ticket(), CopyRules.IGNORED_MARKER));
            case LeaderEvent.Copied<T> e -> planner.copy(e, effects);
            case LeaderEvent.Proposed<T> e -> planner.propose(e, effects);
            case LeaderEvent.MarkerProposed<T> e -> planner.proposeMarker(e, effects);
            case LeaderEvent.Written<T> e -> written(effects);
            case LeaderEvent.WriteFailed<T> e -> writeFailed(e, effects);
            case LeaderEvent.Admitted<T> e -> planner.admitted(e, effects);
            case LeaderEvent.NotAdmitted<T> e -> planner.notAdmitted(e, effects);
            case LeaderEvent.Flushed<T> e -> onFlushed(e.offset(), effects);
            case LeaderEvent.FlushRequested<T> e -> maybeFlush(true, effects);
            case LeaderEvent.FollowerFetched<T> e -> fetched(e, effects);
            case LeaderEvent.IsrCommitted<T> e -> {
                if (replicas.committed(e.replicas())) {
                    advanceAndAck(effects);
                }
            }
            case LeaderEvent.IsrReviewed<T> e ->
                replicas.maybeShrink(deletions.requiredStart(), end, e.nowNanos(), e.lagNanos())
                        .ifPresent(isr -> propose(isr, Map.of(), effects));
            case LeaderEvent.IsrRejected<T> e -> {
                replicas.rejected(e.partitionEpoch(), e.certain(), e.nowNanos());
                advanceAndAck(effects);
            }
            case LeaderEvent.EpochRaised<T> e -> {
                Invariant.check(plan.isEmpty(), "a new epoch within a plan");
                if (e.epoch() > epoch) {
                    epoch = e.epoch();
                    epochStart = end;
                    replicas.forgetAcknowledgements();
                    effects.add(new LeaderEffect.OffsetsChanged<>());
                }
            }
            case LeaderEvent.DeleteRequested<T> e -> deletions.asked(e, logStart, highWatermark, effects);
            case LeaderEvent.StartMoved<T> e -> startMoved(e.offset(), effects);
            case LeaderEvent.RulesChanged<T> e -> {
                rules = e.rules();
                advanceAndAck(effects);
                maybeFlush(false, effects);
            }
            case LeaderEvent.TimePassed<T> e -> {
                waiting.expired(e.nowNanos(), effects);
                admissions.expired(e.nowNanos(), effects);
                deletions.expired(e.nowNanos(), effects);
            }
            case LeaderEvent.Stopped<T> e -> {
                writeFailed(new LeaderEvent.WriteFailed<>(e.fault(), e.detail(), false), effects);
                waiting.stopped(e.fault(), e.detail(), effects);
                admissions.stopped(e.fault(), e.detail(), effects);
                deletions.stopped(e.fault(), e.detail(), effects);
                return; // also after a failed check, all waiting requests must be answered
            }
        }
        invariants.check(this);
    }

    private void written(List<LeaderEffect<T>> effects) {
        end = plan.end();
        for (AppendPlan.Item<T> item : plan.items()) {
            apply(item, effects);
        }
        for (LeaderEvent.Copied<T> copied : plan.copied()) {
            for (BatchHeader batch : copied.batches()) {
                Optional<ControlRecord> marker =
                        Optional.ofNullable(copied.markers().get(batch.baseOffset()));
                applyEnd(producers.replay(batch, marker, copied.nowMs()).orElse(null), effects);
            }
        }
        advance();
        effects.add(new LeaderEffect.OffsetsChanged<>());
        waiting.completeBelow(highWatermark, replicas.meetsMinIsr(rules.minInsyncReplicas()), effects);
        for (AppendPlan.Item<T> item : plan.items()) {
            ackOrWait(item.ticket(), item.ack(), item.done(), item.deadlineNanos(), effects);
        }
        plan.clear(end);
        maybeFlush(false, effects);
    }

    private void apply(AppendPlan.Item<T> item, List<LeaderEffect<T>> effects) {
        ProducerEntry producer = item.producer();
        if (producer != null) {
            producers.put(producer);
        }
        applyEnd(item.ended(), effects);
    }

    private void applyEnd(@Nullable EndedTransaction ended, List<LeaderEffect<T>> effects) {
        if (ended != null) {
            ending.add(ended);
            if (ended.aborted()) {
                long stable = Math.min(producers.firstOpenTransaction(), ended.lastOffset() + 1);
                effects.add(new LeaderEffect.Aborted<>(
                        new AbortedTransaction(ended.producerId(), ended.firstOffset(), ended.lastOffset(), stable)));
            }
        }
    }

    /** Answers now, or once the high watermark has passed the records. */
    void ackOrWait(T ticket, Ack ack, AppendResponse.Done done, long deadlineNanos, List<LeaderEffect<T>> effects) {
        if (ack == Ack.LEADER || done.lastOffset() < highWatermark) {
            effects.add(new Response<>(ticket, done));
        } else {
            waiting.add(ticket, done, deadlineNanos);
        }
    }

    private void writeFailed(LeaderEvent.WriteFailed<T> e, List<LeaderEffect<T>> effects) {
        for (AppendPlan.Item<T> item : plan.items()) {
            AppendResponse response = e.certain()
                    ? new AppendResponse.Rejected(e.fault(), e.detail())
                    : new AppendResponse.Unknown(e.fault(), e.detail());
            effects.add(new Response<>(item.ticket(), response));
        }
        plan.clear(end);
    }

    private void onFlushed(long offset, List<LeaderEffect<T>> effects) {
        Invariant.check(offset <= end, "flushed to %s, but the log ends at %s", offset, end);
        flushing = false;
        if (offset > flushed) {
            flushed = offset;
            advanceAndAck(effects);
        }
        maybeFlush(false, effects);
    }

    /** Starts one flush at a time; the next one covers everything that arrives meanwhile. */
    private void maybeFlush(boolean asked, List<LeaderEffect<T>> effects) {
        if ((asked || rules.needFlush(flushed, end, ending)) && !flushing && flushed < end) {
            flushing = true;
            effects.add(new LeaderEffect.Flush<>(end));
        }
    }

    private void fetched(LeaderEvent.FollowerFetched<T> e, List<LeaderEffect<T>> effects) {
        if (e.epoch() == epoch && e.offset() <= end && replicas.isFollower(e.node())) {
            long endToReach = e.joining() == LeaderEvent.Joining.TO_TAKE_OVER ? e.offset() : end;
            replicas.fetched(e.node(), e.incarnation(), e.logStart(), e.offset(), endToReach, e.nowNanos());
            advanceAndAck(effects);
            // only now, since a proposal holds back the high watermark until it is decided
            if (e.joining() != LeaderEvent.Joining.NOT_YET && e.logStart() >= deletions.requiredStart()) {
                // a joining replica needs all committed records, and all that this leader began with (KIP-101)
                long needed = Math.max(highWatermark, epochStart);
                replicas.maybeExpand(e.node(), e.offset(), needed, rules.minInsyncReplicas(), e.nowNanos())
                        .ifPresent(isr -> propose(isr, Map.of(e.node(), e.incarnation()), effects));
            }
        }
    }

    private void propose(Set<Integer> isr, Map<Integer, UUID> joining, List<LeaderEffect<T>> effects) {
        effects.add(new LeaderEffect.ProposeIsr<>(epoch, replicas.partitionEpoch(), isr, joining));
    }

    private void startMoved(long offset, List<LeaderEffect<T>> effects) {
        if (offset > logStart) {
            Invariant.check(offset <= highWatermark, "start %s above high watermark %s", offset, highWatermark);
            logStart = offset;
            lastStable = Math.max(lastStable, offset);
            effects.add(new LeaderEffect.OffsetsChanged<>());
        }
    }

    private void advanceAndAck(List<LeaderEffect<T>> effects) {
        long before = highWatermark;
        advance();
        deletions.confirm(logStart, effects);
        if (highWatermark > before) {
            effects.add(new LeaderEffect.OffsetsChanged<>());
            waiting.completeBelow(highWatermark, replicas.meetsMinIsr(rules.minInsyncReplicas()), effects);
        }
    }

    private void advance() {
        if (replicas.meetsMinIsr(rules.minInsyncReplicas())) {
            long own = rules.needFlush(flushed, end, ending) ? flushed : end;
            highWatermark = Math.max(highWatermark, replicas.commonEnd(own));
        }
        long unstable = Math.min(producers.firstOpenTransaction(), ending.firstOffset(highWatermark));
        lastStable = Math.max(lastStable, Math.min(highWatermark, Math.max(logStart, unstable)));
    }
}
