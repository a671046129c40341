package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.AppendOutcomes;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.replica.LeaderCommand.Append;
import io.jofka.node.broker.replica.LeaderCommand.DeleteRecords;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.partition.AppendResponse;
import io.jofka.node.partition.LeaderEffect;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.partition.LeaderMachine;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State that only a partition's owner may touch: the leader machine, the write side of the log, and operations in
 * progress. Carries out the machine's effects in the order that {@link LeaderEffect} defines. Not thread-safe; {@link
 * LeaderReplica} lets in one thread at a time.
 */
final class LeaderExecutor {
    private final LeaderReplica leader;
    private final LeaderReplica.Context context;
    private final Log log;
    private final LeaderMachine<LeaderCommand> machine;
    private final RemoteDecisions remote;
    private final PausedAppends paused = new PausedAppends();

    /** Effects of the machine that are not carried out yet. */
    private final List<LeaderEffect<LeaderCommand>> effects = new ArrayList<>(4);

    /** Batches accepted in this drain and not yet written. */
    private final List<ByteBuffer> buffers = new ArrayList<>();

    private final List<BatchHeader> headers = new ArrayList<>();
    private long gatheredBytes;

    private boolean flushing;
    /** Whether appends wait, and only for the running flush. Any thread may read it. */
    volatile boolean awaitsOnlyFlush;

    private long snapshotOffset;
    /** Producer state to store once the log is flushed up to its offset. */
    private @Nullable StateSnapshot pendingSnapshot;

    private final List<OrphanedAppend> orphaned = new ArrayList<>();
    private LeaderCommand.@Nullable Finish finishing;
    private boolean finished;
    private boolean failed;
    private boolean inWaitingList;

    LeaderExecutor(
            LeaderReplica leader,
            LeaderReplica.Context context,
            Log log,
            LeaderMachine<LeaderCommand> machine,
            long snapshotOffset) {
        this.leader = leader;
        this.context = context;
        this.log = log;
        this.machine = machine;
        this.remote = new RemoteDecisions(leader, context);
        this.snapshotOffset = snapshotOffset;
    }

    LeaderMachine<LeaderCommand> machine() {
        return machine;
    }

    /**
     * Executes a run of commands as one batch. Never throws: an internal error takes this partition offline and is
     * reported.
     */
    void run(LeaderCommand first) {
        LeaderCommand command = first;
        while (command != null) {
            LeaderCommand next = command.next();
            try {
                execute(command);
                if (next == null) {
                    writeGathered();
                }
            } catch (StorageFailure e) {
                storageFailed(e);
                abandon(command);
            } catch (RuntimeException e) {
                context.reportBug(leader.partition(), e);
                fail(Fault.INTERNAL, "The partition stopped after an internal error: " + e.getMessage());
                abandon(command);
            }
            command = next;
        }
        if (leader.offline() != null) {
            paused.release(this::reject);
        }
        boolean waiting = machine.isWaiting();
        awaitsOnlyFlush = flushing && waiting && machine.isSoleInSyncReplica();
        if (waiting != inWaitingList) {
            inWaitingList = waiting;
            context.setWaiting(leader, waiting);
        }
    }

    private void execute(LeaderCommand command) {
        switch (command) {
            case Append a when paused.isPaused() -> paused.hold(a, context.limits());
            case Append a -> append(a);
            case DeleteRecords d -> {
                writeGathered();
                if (leader.offline() == null) {
                    step(new LeaderEvent.DeleteRequested<>(d, d.beforeOffset, d.deadlineNanos));
                } else {
                    reject(d);
                }
            }
            case LeaderCommand.Step s -> {
                writeGathered();
                if (!finished && !failed) {
                    step(s.event);
                }
            }
            case LeaderCommand.Run r -> r.action.accept(this);
            case LeaderCommand.Finish f -> finish(f);
            case LeaderCommand.Query<?> a -> a.respond(this);
        }
    }

    /** @param image a newer image of the partition, which this node still leads */
    void reassign(PartitionImage image) {
        writeGathered();
        if (finished || failed) {
            return;
        }
        if (image.leaderEpoch() > machine.epoch()) {
            log.assignEpoch(image.leaderEpoch());
            step(new LeaderEvent.EpochRaised<>(image.leaderEpoch()));
        }
        step(new LeaderEvent.IsrCommitted<>(LeaderOpener.committed(image)));
    }

    /** Holds new appends until this pause and all others have ended. Returns the end of the log. */
    long pauseAppends(Object pause) {
        writeGathered();
        paused.begin(pause);
        return machine.logEndOffset();
    }

    void resumeAppends(Object pause) {
        paused.end(pause);
        if (!paused.isPaused()) {
            paused.release(this::append);
        }
    }

    void configure(PartitionSettings settings) {
        writeGathered();
        if (finished || failed) {
            return;
        }
        if (!settings.continuesRemote(log)) {
            fail(Fault.LEADER_NOT_AVAILABLE, "The log is being reopened at the end of its remote records.");
            return;
        }
        log.configure(settings.log());
        step(new LeaderEvent.RulesChanged<>(settings.rules()));
        step(new LeaderEvent.StartMoved<>(Math.min(leader.tier().logStart(), machine.highWatermark())));
        leader.tier().applyRemotePointer(settings, machine);
    }

    /** Flushes the log and stores the producer state, if anything has changed since the last checkpoint. */
    void checkpointIfServing() {
        writeGathered();
        if (leader.offline() == null) {
            checkpoint();
        }
    }

    void expireProducers(long nowMs, long expiryMs) {
        writeGathered();
        machine.producers().expire(nowMs, expiryMs);
    }

    /** Retention or compaction has ended on the housekeeper's thread; the log start may have moved. */
    void maintenanceEnded() {
        writeGathered();
        if (!finished) {
            step(new LeaderEvent.StartMoved<>(Math.min(leader.tier().logStart(), machine.highWatermark())));
        }
        finishIfIdle();
    }

    /** Ends a command that failed; a log must be closed even if the appends before it failed. */
    private void abandon(LeaderCommand command) {
        if (command instanceof LeaderCommand.Finish f && finishing != f) {
            finish(f);
        } else {
            reject(command);
        }
    }

    /** Rejects a command; has no effect if it was already answered. */
    private void reject(LeaderCommand command) {
        LeaderReplica.Offline why = leader.offline();
        Fault fault = why == null ? Fault.INTERNAL : why.fault();
        String detail = why == null ? "The partition stopped." : why.detail();
        if (command instanceof Append a) {
            a.future.complete(new ProduceOutcome.Rejected(fault, detail));
        } else if (command instanceof DeleteRecords d) {
            d.future.complete(new Outcome.Rejected<>(fault, detail));
        } else if (command instanceof LeaderCommand.Query<?> ask) {
            ask.future.completeExceptionally(new IllegalStateException(detail));
        }
    }

    private void append(Append append) {
        if (leader.offline() != null) {
            reject(append);
            return;
        }
        if (append.duplicateOnly
                || (gatheredBytes > 0
                        && gatheredBytes + append.sizeBytes() > context.config().drainBytes())) {
            writeGathered();
        }
        if (append.duplicateOnly && !machine.producers().hasStored(append.headers.getFirst())) {
            append.future.complete(new ProduceOutcome.Rejected(Fault.INVALID_RECORD, "The batch is not a duplicate."));
            return;
        }
        var first = append.firstSequence(leader, machine);
        if (first.isEmpty()) {
            append.future.complete(new ProduceOutcome.Rejected(
                    Fault.UNKNOWN_PRODUCER_ID, "An earlier batch of the producer may be missing; retry in order."));
            return;
        }
        step(append.proposal(context.clock().wallMs(), first.get()));
    }

    /** Writes the gathered batches with one append. */
    private void writeGathered() {
        if (!machine.isPlanning()) {
            return;
        }
        LeaderEvent<LeaderCommand> outcome = new LeaderEvent.Written<>();
        try {
            if (!buffers.isEmpty()) {
                log.append(buffers.toArray(ByteBuffer[]::new), List.copyOf(headers));
            }
        } catch (StorageFailure e) {
            if (e.scope() != StorageFailure.Scope.FULL) {
                throw e;
            }
            outcome =
                    new LeaderEvent.WriteFailed<>(Fault.DISK_FULL, context.reportDiskFull(leader.partition(), e), true);
        } finally {
            buffers.clear();
            headers.clear();
            gatheredBytes = 0;
        }
        step(outcome);
    }

    private void step(LeaderEvent<LeaderCommand> event) {
        int from = effects.size();
        machine.step(event, effects);
        for (int i = from; i < effects.size(); i++) {
            execute(effects.get(i));
        }
        effects.subList(from, effects.size()).clear();
    }

    private void execute(LeaderEffect<LeaderCommand> effect) {
        switch (effect) {
            case LeaderEffect.Store<LeaderCommand> e -> gather((Append) e.ticket(), e.batches());
            case LeaderEffect.Admit<LeaderCommand> e -> remote.admit(e);
            case LeaderEffect.Aborted<LeaderCommand> e -> log.addAborted(e.transaction());
            case LeaderEffect.OffsetsChanged<LeaderCommand> e -> leader.publish(positions());
            case LeaderEffect.Response<LeaderCommand> e -> respond((Append) e.ticket(), e.response());
            case LeaderEffect.Flush<LeaderCommand> e -> {
                flushing = true;
                var _ = context.flushQueue().flushSoon(log).whenComplete(leader::onFlushEnded);
            }
            case LeaderEffect.ProposeIsr<LeaderCommand> e -> remote.propose(e);
            case LeaderEffect.MoveStart<LeaderCommand> e -> moveStart((DeleteRecords) e.ticket(), e.offset());
            case LeaderEffect.StartConfirmed<LeaderCommand> e ->
                ((DeleteRecords) e.ticket()).future.complete(new Outcome.Ok<>(e.offset()));
            case LeaderEffect.StartRejected<LeaderCommand> e ->
                ((DeleteRecords) e.ticket()).future.complete(new Outcome.Rejected<>(e.fault(), e.detail()));
        }
    }

    private void moveStart(DeleteRecords command, long offset) {
        try {
            log.advanceStart(offset);
        } catch (StorageFailure e) {
            if (e.scope() != StorageFailure.Scope.FULL) {
                throw e;
            }
            command.future.complete(
                    new Outcome.Rejected<>(Fault.DISK_FULL, context.reportDiskFull(leader.partition(), e)));
            return;
        }
        step(new LeaderEvent.StartMoved<>(offset));
        step(new LeaderEvent.DeleteRequested<>(command, offset, command.deadlineNanos));
    }

    private void gather(Append append, List<BatchHeader> decided) {
        buffers.add(append.withHeaders(decided));
        headers.addAll(decided);
        gatheredBytes += append.sizeBytes();
    }

    /** Hands an unacknowledged append to the follower that this node becomes; false if it needs a response now. */
    private boolean orphan(Append append, AppendResponse response) {
        LeaderCommand.Finish finish = finishing;
        if (finish == null
                || finish.delete
                || finish.fault != Fault.NOT_LEADER
                || !(response instanceof AppendResponse.Unknown unknown)
                || unknown.written().isEmpty()) {
            return false;
        }
        orphaned.add(new OrphanedAppend(
                append.future,
                unknown.written().get(),
                append.deadlineNanos,
                context.limits().handOver()));
        return true;
    }

    private void respond(Append append, AppendResponse response) {
        if (orphan(append, response)) {
            return;
        }
        if (response instanceof AppendResponse.Done d && d.lastOffset() >= machine.highWatermark()) {
            leader.earlyAcks().record(d.lastOffset() + 1, machine.isSoleInSyncReplica());
        }
        append.future.complete(AppendOutcomes.of(
                response, machine.logStartOffset(), leader.inherited().mayHaveLostTail(), context::mayBeStaleLeader));
    }

    PartitionOffsets positions() {
        return new PartitionOffsets(
                machine.logStartOffset(),
                machine.lastStableOffset(),
                machine.highWatermark(),
                machine.logEndOffset(),
                machine.epoch());
    }

    void onFlushEnded(long offset, @Nullable Throwable failure) {
        flushing = false;
        writeGathered();

        if (failed || finished) {
            finishIfIdle();
            return;
        }
        if (failure instanceof StorageFailure e) {
            storageFailed(e);
        } else if (failure != null) {
            context.reportBug(leader.partition(), failure);
            fail(Fault.INTERNAL, "A flush failed with an internal error: " + failure);
        } else {
            step(new LeaderEvent.Flushed<>(offset));
            storePendingSnapshot();
        }
        finishIfIdle();
    }

    private void checkpoint() {
        long end = machine.logEndOffset();
        if (end > snapshotOffset && pendingSnapshot == null) {
            pendingSnapshot = new StateSnapshot(end, ProducerSnapshot.encode(machine.producers(), end));
        }
        step(new LeaderEvent.FlushRequested<>());
        storePendingSnapshot();
    }

    private void storePendingSnapshot() {
        StateSnapshot snapshot = pendingSnapshot;
        if (snapshot != null && snapshot.offset() <= machine.flushedOffset()) {
            pendingSnapshot = null;
            try {
                log.writeSnapshot(snapshot);
                snapshotOffset = snapshot.offset();
            } catch (StorageFailure e) {
                if (e.scope() != StorageFailure.Scope.FULL) {
                    throw e;
                }
                context.reportDiskFull(
                        leader.partition(), e); // the next checkpoint tries again; until then recovery replays more
            }
        }
    }

    private void finish(LeaderCommand.Finish finish) {
        writeGathered();
        if (finished) {
            finish.future.complete(null);
            return;
        }
        LeaderCommand.Finish before = finishing;
        if (before != null) {
            var _ = finish.future.whenComplete((v, e) -> before.future.complete(null));
        }
        finishing = finish;
        boolean serving = leader.offline() == null;
        if (finish.delete) {
            leader.takeOffline(finish.fault, finish.detail);
            step(new LeaderEvent.Stopped<>(finish.fault, finish.detail));
        } else if (serving) {
            leader.takeOffline(finish.fault, finish.detail);
            checkpoint();
        }
        finishIfIdle();
    }

    /** Closes or deletes the log once neither a flush nor maintenance works on it. */
    private void finishIfIdle() {
        LeaderCommand.Finish finish = finishing;
        if (finish == null || finished || flushing || !leader.endMaintenanceForGood()) {
            return;
        }
        finished = true;
        try {
            if (finish.delete) {
                log.delete();
            } else {
                step(new LeaderEvent.Stopped<>(finish.fault, finish.detail));
                log.close();
            }
        } catch (StorageFailure e) {
            context.storageFailed(leader.partition(), e);
        } finally {
            leader.publish(positions());
            leader.closed(List.copyOf(orphaned), machine);
            finish.future.complete(null);
        }
    }

    private void storageFailed(StorageFailure e) {
        context.storageFailed(leader.partition(), e);
        if (e.scope() == StorageFailure.Scope.FULL) {
            fail(Fault.DISK_FULL, "The disk is full: " + e.getMessage());
        } else {
            fail(Fault.STORAGE_OFFLINE, "The storage of the partition failed: " + e.getMessage());
        }
    }

    /**
     * Takes the partition offline. Appends acknowledged in this drain, planned or waiting get an unknown outcome: their
     * records may be in the log after a restart.
     */
    void fail(Fault fault, String detail) {
        failed = true;
        buffers.clear();
        headers.clear();
        gatheredBytes = 0;
        pendingSnapshot = null;
        leader.takeOffline(fault, detail);
        machine.step(new LeaderEvent.Stopped<>(fault, detail), effects);
        for (LeaderEffect<LeaderCommand> effect : effects) {
            if (effect instanceof LeaderEffect.Response<LeaderCommand> a) {
                respond(
                        (Append) a.ticket(),
                        a.response() instanceof AppendResponse.Done
                                ? new AppendResponse.Unknown(fault, detail)
                                : a.response());
            } else if (effect instanceof LeaderEffect.StartRejected<?>
                    || effect instanceof LeaderEffect.StartConfirmed<?>) {
                execute(effect);
            }
        }
        effects.clear();
        finishIfIdle();
    }
}
