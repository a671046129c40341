package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;

/**
 * Periodic work on all partitions: deadlines of appends, lag of followers, retention with producer expiry and
 * checkpoints, compaction. Each has its own platform thread, so that a long compaction does not delay the others. Work
 * on log files runs on these threads alongside the partition's owner; everything else goes through the owner.
 * Simulations call the rounds one by one, without {@link #start}.
 */
final class Housekeeper implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Housekeeper.class.getName());

    /** After a compaction the thread rests for as long as it worked, up to this limit. */
    private static final long MAX_THROTTLE_NANOS = 5_000_000_000L;

    private static final int MAX_REVIEW_MS = 2_500;
    private static final int LOCAL_RETENTION_MS = 1_000;
    private static final long MIN_COMPACTION_MS = 100;
    private static final long COMPACTION_STEP_MS = 15_000;

    /** Interval between checks of deadlines while no append waits. */
    private static final int QUIET_TICK_MS = 1_000;

    private final Supplier<List<LeaderReplica>> partitions;
    private final FollowerReplicas followers;
    private final BrokerContext context;
    private final IsolationCheck isolation;
    private final BrokerConfig config;
    private final PeriodicThread deadlines = new PeriodicThread("jofka-deadlines", this::checkDeadlines);
    private final List<ScheduledExecutorService> threads = new ArrayList<>();

    /** Signals shutdown to the periodic tasks. They are not interrupted: an interrupt would close the files they work on. */
    private final CountDownLatch ending = new CountDownLatch(1);

    private volatile ToLongBiFunction<TopicPartition, Long> compactionLimit = (_, end) -> end;

    Housekeeper(
            Supplier<List<LeaderReplica>> partitions,
            FollowerReplicas followers,
            BrokerContext context,
            IsolationCheck isolation) {
        this.isolation = isolation;
        this.partitions = partitions;
        this.followers = followers;
        this.context = context;
        this.config = context.config();
    }

    void limitCompaction(ToLongBiFunction<TopicPartition, Long> limit) {
        compactionLimit = limit;
    }

    void start() {
        context.wakeDeadlinesBy(deadlines::wake);
        deadlines.start();
        every("jofka-isr", Math.min(MAX_REVIEW_MS, Math.max(10, config.replicaLagMs() / 2)), this::shrinkIsrs);
        ScheduledExecutorService housekeeper = every("jofka-housekeeper", config.retentionMs(), this::retention);
        schedule(housekeeper, config.checkpointMs(), this::checkpoint);
        schedule(housekeeper, LOCAL_RETENTION_MS, this::localRetention);
        compactWhenDue(thread("jofka-compaction"), 0);
    }

    /** Runs other periodic work on a thread of its own, which ends with the others. */
    void run(String threadName, long periodMs, Runnable round) {
        var _ = every(threadName, periodMs, round);
    }

    /** Waits in steps, since the interval can change. */
    private void compactWhenDue(ScheduledExecutorService thread, long waitedMs) {
        long leftMs = Math.max(MIN_COMPACTION_MS, context.compactionMs()) - waitedMs;
        if (leftMs <= 0) {
            guarded(this::compaction);
            compactWhenDue(thread, 0);
        } else if (!isEnding()) {
            long stepMs = Math.min(leftMs, COMPACTION_STEP_MS);
            var _ = thread.schedule(() -> compactWhenDue(thread, waitedMs + stepMs), stepMs, TimeUnit.MILLISECONDS);
        }
    }

    private ScheduledExecutorService every(String name, long periodMs, Runnable round) {
        ScheduledExecutorService thread = thread(name);
        schedule(thread, periodMs, round);
        return thread;
    }

    private ScheduledExecutorService thread(String name) {
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name(name).daemon(true).factory());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        threads.add(thread);
        return thread;
    }

    private void schedule(ScheduledExecutorService thread, long periodMs, Runnable round) {
        var _ = thread.scheduleWithFixedDelay(() -> guarded(round), periodMs, periodMs, TimeUnit.MILLISECONDS);
    }

    private void guarded(Runnable round) {
        try {
            round.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Internal error during housekeeping", e);
        }
    }

    private boolean isEnding() {
        return ending.getCount() == 0;
    }

    private long checkDeadlines() {
        boolean waiting = context.checkDeadlines(isolation::isIsolated);
        followers.checkDeadlines(context.clock().nanos());
        return waiting || followers.hasOrphanedAppends() ? config.tickMs() : QUIET_TICK_MS;
    }

    /** Deletes expired segments and forgets idle producers. */
    void retention() {
        long nowMs = context.clock().wallMs();
        localRetention();
        for (LeaderReplica leader : partitions.get()) {
            if (isEnding()) {
                return;
            }
            if (leader.remote().isEmpty()) {
                maintain(
                        leader,
                        (log, highWatermark) -> log.applyRetention(
                                nowMs, context.retentionBound(leader.partition(), log, highWatermark)));
            }
            leader.expireProducers(nowMs, context.producerExpiryMs());
        }
        for (FollowerReplica replica : followers.all()) {
            if (isEnding()) {
                return;
            }
            if (replica.followerLog().settings().remote().isEmpty()) {
                maintain(
                        replica,
                        (log, highWatermark) -> log.applyRetention(
                                nowMs, context.retentionBound(replica.partition(), log, highWatermark)));
            }
        }
    }

    /** Deletes the segments of tiered logs that are uploaded and past the local retention. */
    void localRetention() {
        if (!context.clusterHasStore()) {
            return;
        }
        long nowMs = context.clock().wallMs();
        for (LeaderReplica leader : partitions.get()) {
            if (leader.remote().isPresent() && !isEnding()) {
                maintain(leader, (_, _) -> leader.tier().applyLocalRetention(nowMs));
            }
        }
        for (FollowerReplica replica : followers.all()) {
            FollowerLog stored = replica.followerLog();
            if (stored.settings().remote().isPresent() && !isEnding()) {
                maintain(
                        replica,
                        (log, highWatermark) -> log.applyRetention(nowMs, stored.prepareLocalRetention(highWatermark)));
            }
        }
    }

    /** Flushes changed logs and stores producer states. */
    void checkpoint() {
        for (LeaderReplica leader : partitions.get()) {
            guarded(leader.partition(), leader::checkpoint, why -> leader.fail(Fault.STORAGE_OFFLINE, why));
        }
        for (FollowerReplica replica : followers.all()) {
            guarded(replica.partition(), replica.followerLog()::checkpoint, replica::fail);
        }
    }

    /** Removes lagging followers from the in-sync replicas. */
    void shrinkIsrs() {
        long nowNanos = context.clock().nanos();
        long lagNanos = TimeUnit.MILLISECONDS.toNanos(config.replicaLagMs());
        partitions.get().forEach(leader -> leader.reviewFollowers(nowNanos, lagNanos));
    }

    /** Runs one pass over all logs that are compacted. */
    void compaction() {
        for (LeaderReplica leader : partitions.get()) {
            if (isEnding()) {
                return;
            }
            if (leader.settings().log().compact()) {
                long began = context.clock().nanos();
                long nowMs = context.clock().wallMs();
                long[] freed = new long[1];
                // records of open transactions must stay: compaction ends at the last stable offset
                long stable = leader.offsets().lastStableOffset();
                maintain(
                        leader,
                        (log, highWatermark) -> freed[0] = compact(
                                leader.partition(),
                                log,
                                nowMs,
                                Math.min(stable, highWatermark),
                                context.followersCompactedTo(leader)));
                throttleCompaction(freed[0], began);
            }
        }
        for (FollowerReplica replica : followers.all()) {
            if (isEnding()) {
                return;
            }
            if (replica.followerLog().settings().log().compact()) {
                long nowMs = context.clock().wallMs();
                maintain(
                        replica,
                        (log, highWatermark) -> compact(
                                replica.partition(),
                                log,
                                nowMs,
                                replica.followerLog().compactableTo(highWatermark),
                                replica.followerLog().allCompactedTo()));
            }
        }
    }

    /** Tombstones and markers stay until the other replicas have applied them: one that is away would miss them. */
    private long compact(TopicPartition partition, Log log, long nowMs, long endOffset, long othersCompactedTo) {
        // the end offset was read before this check, so any backup that pins the topic later includes it
        if (context.isCompactionPaused(partition)) {
            return 0;
        }
        log.integrity().purgeOnlyBelow(othersCompactedTo);
        long bound = Math.min(compactionLimit.applyAsLong(partition, endOffset), context.heldFrom(partition));
        return log.compact(nowMs, bound, () -> isEnding() || context.heldFrom(partition) < bound);
    }

    private void throttleCompaction(long freed, long began) {
        if (freed > 0) {
            try {
                var _ = ending.await(
                        Math.min(MAX_THROTTLE_NANOS, context.clock().nanos() - began), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void maintain(LeaderReplica leader, ObjLongConsumer<Log> work) {
        leader.maintain(log -> guarded(
                leader.partition(),
                () -> work.accept(log, leader.offsets().highWatermark()),
                why -> leader.fail(Fault.STORAGE_OFFLINE, why)));
    }

    private void maintain(FollowerReplica replica, ObjLongConsumer<Log> work) {
        replica.followerLog()
                .maintain(log ->
                        guarded(replica.partition(), () -> work.accept(log, replica.highWatermark()), replica::fail));
    }

    /** Reports a failure of one log, so that the others still have their turn. */
    private void guarded(TopicPartition partition, Runnable work, Consumer<String> fail) {
        try {
            work.run();
        } catch (DamagedRecords e) {
            LOG.log(System.Logger.Level.DEBUG, "Housekeeping continues after the repair", e);
        } catch (StorageFailure e) {
            if (e.scope() == StorageFailure.Scope.FULL) {
                context.reportDiskFull(partition, e);
            } else {
                context.storageFailed(partition, e);
                fail.accept("Housekeeping of the partition failed: " + e.getMessage());
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Internal error during housekeeping of " + partition, e);
        }
    }

    /** Ends the rounds; waits a few seconds for a running compaction. */
    @Override
    public void close() {
        ending.countDown();
        deadlines.close();
        threads.forEach(ScheduledExecutorService::shutdown);
        try {
            for (ScheduledExecutorService thread : threads) {
                if (!thread.awaitTermination(5, TimeUnit.SECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
