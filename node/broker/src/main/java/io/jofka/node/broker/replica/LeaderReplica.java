package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.IsrProposals;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.RemoteReads;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.common.Clock;
import io.jofka.node.common.DeferredWork;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.RemoteCommits;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.partition.EndedTransaction;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.partition.LeaderMachine;
import io.jofka.node.partition.UndecidedIsr;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A partition that this node leads: gives its state one owner at a time and publishes its offsets. Thread-safe.
 *
 * <p>It has no thread of its own. A caller that submits a command and finds no owner becomes the owner and executes
 * everything queued as one batch: one append and, with {@code durability=forced}, one flush for all (see {@link
 * FlatCombiner} and docs/internals/decisions/0010-flat-combining.md). While a flush runs on a flush thread, appends continue; the
 * next flush covers them together. Futures complete on the owner's thread, in log order.
 */
public final class LeaderReplica {
    /** Timeout for deleting records; shorter than the timeouts of REST and of forwarding nodes. */
    private static final long DELETION_NANOS = 8_000_000_000L;

    record Offline(Fault fault, String detail) {}

    /** Services that all leader replicas of a node share. Thread-safe. */
    interface Context {
        BrokerConfig config();

        FlatCombiner.Limits limits();

        Clock clock();

        FlushQueue flushQueue();

        IsrProposals isrProposals();

        TransactionAdmission transactions();

        RemoteReads remoteReads();

        RemoteCommits remoteCommits();

        /**
         * Whether another node may already lead partitions that this node's image assigns to it; producer state may be
         * stale.
         */
        boolean mayBeStaleLeader();

        /** Called when appends start or stop waiting for the high watermark, so that their deadlines are checked. */
        void setWaiting(LeaderReplica leader, boolean waiting);

        /** Reports a full disk; returns the message for the sender. */
        String reportDiskFull(TopicPartition partition, StorageFailure failure);

        /** Reports a storage failure of the partition or, depending on its scope, of the whole directory. */
        void storageFailed(TopicPartition partition, StorageFailure failure);

        /** Reports an internal error. */
        void reportBug(TopicPartition partition, Throwable bug);
    }

    private static final int MAINTENANCE_NONE = 0;
    private static final int MAINTENANCE_RUNS = 1;
    private static final int MAINTENANCE_OVER = 2;

    private final TopicPartition partition;
    private final Log log;
    private final LeaderExecutor owner;
    private final LeaderTier tier;
    private final FlatCombiner<LeaderCommand> commands;
    private final FetchWaiters waiters = new FetchWaiters();
    private final FollowerPositions followers = new FollowerPositions();
    private final EarlyAcks earlyAcks = new EarlyAcks();
    private final AtomicInteger maintenance = new AtomicInteger(MAINTENANCE_NONE);
    private final AtomicReference<LeaderCommand.@Nullable Query<Boolean>> drainQuery = new AtomicReference<>();
    private volatile PartitionSettings settings;
    private volatile PartitionOffsets offsets;
    private final InheritedLog inherited;
    private final Clock clock;
    private final long startNanos;

    private volatile @Nullable Offline offline;
    private volatile List<OrphanedAppend> orphaned = List.of();
    private volatile UndecidedIsr undecidedIsr = UndecidedIsr.NONE;
    private volatile List<EndedTransaction> ended = List.of();

    /** @param snapshotOffset offset of the newest stored producer state, or -1 */
    LeaderReplica(
            TopicPartition partition,
            Log log,
            LeaderMachine<LeaderCommand> machine,
            long snapshotOffset,
            PartitionSettings settings,
            Context context) {
        this.partition = partition;
        this.log = log;
        this.settings = settings;
        this.owner = new LeaderExecutor(this, context, log, machine, snapshotOffset);
        this.tier = new LeaderTier(this, context);
        this.offsets = owner.positions();
        log.integrity().advanceHighWatermark(offsets.highWatermark());
        this.inherited = new InheritedLog(this::offsets, waiters, earlyAcks);
        this.clock = context.clock();
        this.startNanos = clock.nanos();
        this.commands = new FlatCombiner<>(context.limits(), owner::run);
    }

    public TopicPartition partition() {
        return partition;
    }

    /** The offsets after the latest change. */
    public PartitionOffsets offsets() {
        return offsets;
    }

    InheritedLog inherited() {
        return inherited;
    }

    /** Waits until this leader {@linkplain InheritedLog#knowsHighWatermark is settled} or offline, the deadline, or an interrupt. */
    void awaitKnownHighWatermark(long deadlineNanos) {
        await(() -> inherited.knowsHighWatermark(offsets), deadlineNanos);
    }

    /** Waits until the high watermark has reached the offset, this leader is offline, the deadline, or an interrupt. */
    void awaitHighWatermark(long offset, long deadlineNanos) {
        await(() -> offsets.highWatermark() >= offset, deadlineNanos);
    }

    private void await(BooleanSupplier condition, long deadlineNanos) {
        while (offline == null
                && !condition.getAsBoolean()
                && deadlineNanos - clock.nanos() > 0
                && !Thread.currentThread().isInterrupted()) {
            FetchWaiter waiter = new FetchWaiter();
            register(waiter);
            try {
                if (offline == null && !condition.getAsBoolean()) {
                    waiter.await(deadlineNanos - clock.nanos());
                }
            } finally {
                unregister(waiter);
            }
        }
    }

    EarlyAcks earlyAcks() {
        return earlyAcks;
    }

    /** When this node became leader. */
    long startNanos() {
        return startNanos;
    }

    public PartitionSettings settings() {
        return settings;
    }

    /** Empty if the partition is not tiered. Read {@link #localStart} first: it rises only after the remote end. */
    Optional<RemoteLog> remote() {
        return settings.remote();
    }

    long localStart() {
        return log.logStartOffset();
    }

    LeaderTier tier() {
        return tier;
    }

    FollowerPositions followers() {
        return followers;
    }

    /** For reads and lookups, which need no owner. */
    Log log() {
        return log;
    }

    @Nullable
    Offline offline() {
        return offline;
    }

    /** Appends validated data batches; the bytes belong to this replica until the future completes. */
    CompletableFuture<ProduceOutcome> append(
            ByteBuffer batches, List<BatchHeader> headers, LeaderEvent.Ack ack, long deadlineNanos) {
        return submit(new LeaderCommand.Append(batches, headers, ack, deadlineNanos, null, null));
    }

    CompletableFuture<ProduceOutcome> append(
            ByteBuffer batches, List<BatchHeader> headers, ProduceOptions options, long deadlineNanos) {
        boolean mustCommit = options.acks() == Acks.LEADER && !earlyAcks.areAllowed(offsets.highWatermark());
        LeaderEvent.Ack ack = mustCommit || options.acks() == Acks.ALL ? LeaderEvent.Ack.ALL : LeaderEvent.Ack.LEADER;
        CompletableFuture<ProduceOutcome> outcome =
                submit(new LeaderCommand.Append(batches, headers, ack, deadlineNanos, null, options));
        return mustCommit ? outcome.thenApply(EarlyAcks::explain) : outcome;
    }

    /** Ends a producer's transaction in this partition; for its transaction coordinator only. */
    CompletableFuture<ProduceOutcome> appendMarker(
            ByteBuffer batch, BatchHeader header, LeaderCommand.Marker marker, long deadlineNanos) {
        return submit(
                new LeaderCommand.Append(batch, List.of(header), LeaderEvent.Ack.ALL, deadlineNanos, marker, null));
    }

    CompletableFuture<ProduceOutcome> submit(LeaderCommand.Append append) {
        Offline why = offline;
        if (why != null) {
            return CompletableFuture.completedFuture(new ProduceOutcome.Rejected(why.fault(), why.detail()));
        }
        if (tier.isLoading() && append.headers.getFirst().hasProducerId()) {
            return CompletableFuture.completedFuture(LeaderTier.LOADING);
        }
        if (!commands.push(append, false)) {
            return CompletableFuture.completedFuture(
                    new ProduceOutcome.Rejected(Fault.OVERLOADED, "The queue of this partition is full."));
        }
        if (DeferredWork.isCollecting() || !(owner.awaitsOnlyFlush && append.canAwaitFlush(settings))) {
            DeferredWork.submit(commands::work);
        }
        return append.future;
    }

    /**
     * Completes when everything queued now is executed. All callers share one command, since the queue is already full.
     */
    CompletableFuture<Boolean> whenQueueDrained() {
        LeaderCommand.Query<Boolean> known = drainQuery.get();
        if (known != null && !known.future.isDone()) {
            return known.future;
        }
        LeaderCommand.Query<Boolean> ask = new LeaderCommand.Query<>(owner -> true);
        if (!drainQuery.compareAndSet(known, ask)) {
            return whenQueueDrained();
        }
        commands.submitUnbounded(ask);
        return ask.future;
    }

    /** Completes when all in-sync replicas have deleted the records. */
    CompletableFuture<Outcome<Long>> deleteRecords(long beforeOffset) {
        long deadlineNanos = clock.nanos() + DELETION_NANOS;
        return remote().map(remote -> tier.deleteRecords(remote, beforeOffset, deadlineNanos))
                .orElseGet(() -> deleteOnReplicas(beforeOffset, deadlineNanos));
    }

    CompletableFuture<Outcome<Long>> deleteOnReplicas(long beforeOffset, long deadlineNanos) {
        LeaderCommand.DeleteRecords command = new LeaderCommand.DeleteRecords(beforeOffset, deadlineNanos);
        if (!commands.submit(command)) {
            return CompletableFuture.completedFuture(
                    new Outcome.Rejected<>(Fault.OVERLOADED, "The queue of this partition is full."));
        }
        return command.future;
    }

    /** Submits an event of the replication protocol or the transaction coordinator. */
    void step(LeaderEvent<LeaderCommand> event) {
        commands.submitUnbounded(new LeaderCommand.Step(event));
    }

    void run(Consumer<LeaderExecutor> action) {
        commands.submitUnbounded(new LeaderCommand.Run(action));
    }

    /** Removes followers that lag. After a restart, nodes that start at the same time first get a chance to show a longer log. */
    void reviewFollowers(long nowNanos, long lagNanos) {
        if (log.integrity().isEndConfirmed() || nowNanos - startNanos >= lagNanos / 2) {
            step(new LeaderEvent.IsrReviewed<>(nowNanos, lagNanos));
        }
    }

    /** Applies a newer leader epoch or newer in-sync replicas while this node remains the leader. */
    void reassign(PartitionImage image) {
        run(executor -> executor.reassign(image));
        inherited.reassigned(image);
    }

    void configure(PartitionSettings newSettings) {
        settings = newSettings;
        LeaderCommand.Run configure = new LeaderCommand.Run(executor -> executor.configure(settings));
        if (tier.logStart() > localStart()) {
            // moving the local start flushes a file, which must not delay the next image
            commands.submitAsync(configure);
        } else {
            commands.submitUnbounded(configure);
        }
    }

    /** Flushes the log and stores the producer state. */
    void checkpoint() {
        run(LeaderExecutor::checkpointIfServing);
    }

    /** Forgets idle producers. */
    void expireProducers(long nowMs, long expiryMs) {
        run(executor -> executor.expireProducers(nowMs, expiryMs));
    }

    void fail(Fault fault, String detail) {
        run(executor -> executor.fail(fault, detail));
    }

    /** Returns the error for the reader. Takes the partition offline, unless a resource is only temporarily exhausted. */
    Offline readFailed(StorageFailure failure, Context context) {
        if (failure.scope() == StorageFailure.Scope.FULL) {
            return new Offline(Fault.OVERLOADED, String.valueOf(failure.getMessage()));
        }
        context.storageFailed(partition, failure);
        fail(Fault.STORAGE_OFFLINE, "A read of the partition failed: " + failure.getMessage());
        return new Offline(Fault.STORAGE_OFFLINE, "A read of the partition failed.");
    }

    /**
     * Flushes and closes the log and stores the producer state; callers are rejected with the given reason from now on.
     */
    CompletableFuture<@Nullable Void> close(Fault fault, String detail) {
        LeaderCommand.Finish finish = new LeaderCommand.Finish(false, fault, detail);
        commands.submitUnbounded(finish);
        return finish.future;
    }

    /** Deletes the files; only after the deletion of the topic is committed. */
    CompletableFuture<@Nullable Void> delete() {
        LeaderCommand.Finish finish =
                new LeaderCommand.Finish(true, Fault.UNKNOWN_TOPIC_OR_PARTITION, "The topic was deleted.");
        commands.submitUnbounded(finish);
        return finish.future;
    }

    /** Evaluates a function on the owner's state; the result must not keep a reference to it. */
    <R> CompletableFuture<R> query(Function<LeaderExecutor, R> question) {
        LeaderCommand.Query<R> ask = new LeaderCommand.Query<>(question);
        commands.submitUnbounded(ask);
        return ask.future;
    }

    /**
     * Runs retention or compaction on the calling thread, alongside appends; false if the log is closing or maintenance
     * already runs.
     */
    boolean maintain(Consumer<Log> work) {
        if (offline != null || !maintenance.compareAndSet(MAINTENANCE_NONE, MAINTENANCE_RUNS)) {
            return false;
        }
        try {
            work.accept(log);
        } finally {
            maintenance.set(MAINTENANCE_NONE);
            run(LeaderExecutor::maintenanceEnded);
        }
        return true;
    }

    /** Called by the owner before it closes the log; false while maintenance runs. */
    boolean endMaintenanceForGood() {
        return maintenance.get() == MAINTENANCE_OVER || maintenance.compareAndSet(MAINTENANCE_NONE, MAINTENANCE_OVER);
    }

    /** Called on a flush thread, which other partitions wait for: it must not be the one that closes the log. */
    void onFlushEnded(@Nullable Long offset, @Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        LeaderCommand.Run ended =
                new LeaderCommand.Run(executor -> executor.onFlushEnded(offset == null ? -1 : offset, cause));
        if (offline == null) {
            commands.submitUnbounded(ended);
        } else {
            commands.submitAsync(ended);
        }
    }

    /** Called by the owner to make new offsets visible to readers. */
    void publish(PartitionOffsets moved) {
        PartitionOffsets before = offsets;
        offsets = moved;
        log.integrity().advanceHighWatermark(moved.highWatermark());
        waiters.offsetsChanged(before, moved);
    }

    /** Called by the owner when the log is closed. */
    void closed(List<OrphanedAppend> appends, LeaderMachine<?> machine) {
        orphaned = appends;
        undecidedIsr = machine.undecidedIsr();
        ended = machine.ended();
    }

    /** What this node knows about the partition once the replica is closed. */
    PreviousRole role() {
        return new PreviousRole(offsets().highWatermark(), undecidedIsr, ended, Optional.empty());
    }

    List<OrphanedAppend> orphaned() {
        return orphaned;
    }

    void takeOffline(Fault fault, String detail) {
        if (offline == null || fault == Fault.UNKNOWN_TOPIC_OR_PARTITION) {
            offline = new Offline(fault, detail);
        }
        waiters.wakeAll();
    }

    /**
     * Registers a waiter, which the next change of an offset wakes. Register first, then check {@link #offsets} again.
     */
    void register(FetchWaiter waiter) {
        waiters.add(waiter);
    }

    void unregister(FetchWaiter waiter) {
        waiters.remove(waiter);
    }
}
