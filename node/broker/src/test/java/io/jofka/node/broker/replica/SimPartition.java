package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.IsrProposals;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.RemoteReads;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.RemoteCommits;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.sim.PowerCut;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedContext;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.sim.SimulatedDisk.Operation;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.storage.log.LogDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A partition in a single thread: the production leader, state machine and log on a simulated disk and clock. Its
 * flushes run when the simulation decides, and it can crash and restart.
 */
final class SimPartition implements LeaderReplica.Context {
    /** A bug planted on purpose, which the checks must find. */
    enum Planted {
        NOTHING,
        /** Acknowledges unflushed records although the topic is {@code durability=forced}. */
        ACK_BEFORE_FORCE,
        /** Loses the producer state at each restart. */
        STATE_NOT_REBUILT,
        /** Returns records to readers before they are durable. */
        READ_ABOVE_HIGH_WATERMARK
    }

    private static final Path ROOT = Path.of("/data/log");
    private static final TopicPartition ID = new TopicPartition(new UUID(1, 2), 0);

    final SimulatedClock clock = new SimulatedClock();
    final SimulatedDisk disk = new SimulatedDisk(clock::wallMs);
    final SimHistory history = new SimHistory();
    final boolean forced;
    private final RandomGenerator random;
    private final Planted planted;
    private PartitionSettings settings;
    private final BrokerConfig config;
    private final List<Waiting> forces = new ArrayList<>();
    private int epoch = 1;
    private boolean failed;
    private String lastFailure = "";
    private @Nullable LogDirectory directory;
    private @Nullable LeaderReplica leader;
    private @Nullable Log log;

    private record Waiting(Log log, CompletableFuture<Long> future) {}

    SimPartition(RandomGenerator random, boolean forced, Planted planted) {
        this.random = random;
        this.forced = forced;
        this.planted = planted;
        this.settings = randomSettings();
        BrokerConfig d = BrokerConfig.defaults();
        this.config = new BrokerConfig(
                d.queuedCommands(),
                d.queuedBytes(),
                64 << 10,
                1 + random.nextInt(16),
                d.maxInflatedBytes(),
                d.maxInflationRatio(),
                d.maxProducers(),
                d.producerExpiryMs(),
                d.maxFetchWaiters(),
                d.maxWaitMs(),
                d.highWatermarkWaitMs(),
                1,
                d.tickMs(),
                d.retentionMs(),
                d.compactionMs(),
                d.checkpointMs(),
                10_000,
                2_000);
    }

    private PartitionSettings randomSettings() {
        Map<String, String> configs = new HashMap<>();
        configs.put("segment.bytes", Integer.toString(1 << (10 + random.nextInt(4))));
        configs.put("index.interval.bytes", Integer.toString(64 << random.nextInt(4)));
        configs.put("durability", forced && planted != Planted.ACK_BEFORE_FORCE ? "forced" : "replicated");
        if (random.nextInt(4) == 0) {
            configs.put("retention.bytes", "4096");
        }
        return PartitionSettings.of(
                TopicSettings.of(configs), BrokerConfig.defaults().producerExpiryMs(), true, 100);
    }

    boolean hasRetention() {
        return settings.log().retentionBytes() >= 0;
    }

    LeaderReplica leader() {
        LeaderReplica now = leader;
        if (now == null) {
            throw new IllegalStateException("not started");
        }
        return now;
    }

    boolean hasFailed() {
        return failed;
    }

    /** Opens the log like a starting node. May throw {@link PowerCut}. */
    void start() {
        failed = false;
        epoch++;
        if (random.nextInt(4) == 0) {
            // changed while the node was down
            settings = randomSettings();
        }
        LogDirectory opened =
                LogDirectory.open(SimulatedContext.of(1, clock), ROOT, "cluster", disk, StorageConfig.simulated());
        directory = opened;
        Log raw = new DirectoryStore(opened).open(ID, settings.log());
        Log seenByOpener = planted == Planted.STATE_NOT_REBUILT ? new ForgetfulLog(raw) : raw;
        log = raw;
        PartitionImage image = new PartitionImage(0, List.of(1), List.of(1), List.of(), 1, epoch, epoch);
        leader = new LeaderOpener(1, this, (_, _) -> false).open(ID, seenByOpener, image, settings, PreviousRole.NONE);
        history.restarted(leader.offsets());
        completeFlushes();
    }

    /** Runs all requested flushes. */
    void completeFlushes() {
        while (!forces.isEmpty()) {
            runFlush();
        }
    }

    void runFlush() {
        if (!forces.isEmpty()) {
            Waiting next = forces.removeFirst();
            long offset;
            try {
                offset = next.log().flush();
            } catch (StorageFailure e) {
                next.future().completeExceptionally(e);
                return;
            }
            next.future().complete(offset);
            if (disk.isDark()) {
                // the future caught the exception
                throw new PowerCut("the completion of a flush");
            }
        }
    }

    void verify() {
        Log now = log;
        if (now != null && !failed) {
            PartitionOffsets offsets = leader().offsets();
            if (planted == Planted.READ_ABOVE_HIGH_WATERMARK) {
                offsets = new PartitionOffsets(
                        offsets.logStartOffset(),
                        offsets.lastStableOffset(),
                        offsets.logEndOffset(),
                        offsets.logEndOffset(),
                        offsets.leaderEpoch());
            }
            history.verify(now, offsets);
        }
    }

    void raiseEpoch() {
        epoch++;
        leader().reassign(new PartitionImage(0, List.of(1), List.of(1), List.of(), 1, epoch, epoch));
    }

    void deleteRecords() {
        long upTo = leader().offsets().highWatermark();
        long before = upTo == 0 ? 0 : random.nextLong(upTo + 1);
        history.deleting(before);
        CompletableFuture<Outcome<Long>> response = leader().deleteRecords(before);
        SimHistory.check(response.isDone(), "delete-records did not answer");
        if (response.resultNow() instanceof Outcome.Ok<Long> ok) {
            SimHistory.check(
                    leader().offsets().logStartOffset() == ok.value() && ok.value() >= before, "wrong start %s", ok);
        }
    }

    void retention() {
        if (hasRetention()) {
            history.retentionRan();
        }
        LeaderReplica now = leader();
        now.maintain(l -> {
            try {
                l.applyRetention(clock.wallMs(), now.offsets().highWatermark());
            } catch (StorageFailure e) {
                storageFailed(ID, e);
                now.fail(Fault.STORAGE_OFFLINE, "retention failed");
            }
        });
    }

    void stop() {
        CompletableFuture<@Nullable Void> closed = leader().close(Fault.SHUTTING_DOWN, "stop");
        completeFlushes();
        SimHistory.check(closed.isDone(), "the partition did not close");
        LogDirectory now = directory;
        try {
            if (now != null) {
                now.close();
            }
        } catch (StorageFailure e) {
            // not a clean stop: the process ends with an error
            disk.kill();
        }
        gone();
    }

    /** Kills the process. Its writes survive. */
    void kill() {
        disk.kill();
        disk.heal();
        gone();
    }

    void cutPower() {
        disk.heal();
        disk.crash(random.nextLong());
        gone();
    }

    /** Cuts the power again after a failed start. */
    void startFailed(Throwable why) {
        lastFailure = String.valueOf(why.getMessage());
        cutPower();
    }

    String lastFailure() {
        return lastFailure;
    }

    long logEnd() {
        Log now = log;
        return now == null ? 0 : now.logEndOffset();
    }

    private void gone() {
        forces.clear();
        leader = null;
        log = null;
        directory = null;
    }

    void failRandomOperation() {
        Operation operation = random.nextBoolean() ? Operation.FORCE : Operation.WRITE;
        disk.fail(operation, random.nextBoolean() ? ".log" : "", random.nextInt(3));
    }

    @Override
    public BrokerConfig config() {
        return config;
    }

    @Override
    public FlatCombiner.Limits limits() {
        return new FlatCombiner.Limits(
                config.queuedCommands(), config.queuedBytes(), config.drainRounds(), Runnable::run);
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public boolean mayBeStaleLeader() {
        return false;
    }

    @Override
    public TransactionAdmission transactions() {
        // producers of this simulation use the number of their transaction as its id
        return (partition, producer) -> CompletableFuture.completedFuture(
                new TransactionAdmission.Response.Admitted(Long.parseLong(producer.transactionalId())));
    }

    @Override
    public IsrProposals isrProposals() {
        return (partition, leaderEpoch, partitionEpoch, isr, joining, rejection) -> {};
    }

    @Override
    public FlushQueue flushQueue() {
        return asked -> {
            CompletableFuture<Long> future = new CompletableFuture<>();
            forces.add(new Waiting(asked, future));
            return future;
        };
    }

    @Override
    public void setWaiting(LeaderReplica waits, boolean waiting) {}

    @Override
    public String reportDiskFull(TopicPartition partition, StorageFailure failure) {
        return "full";
    }

    @Override
    public void storageFailed(TopicPartition partition, StorageFailure failure) {
        failed = true;
    }

    @Override
    public void reportBug(TopicPartition partition, Throwable bug) {
        throw new AssertionError("a bug in the leader", bug);
    }

    @Override
    public RemoteReads remoteReads() {
        return new MissingStore();
    }

    @Override
    public RemoteCommits remoteCommits() {
        throw new AssertionError("the partition is not tiered");
    }
}
