package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.IsrProposals;
import io.jofka.node.broker.RemoteReads;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.common.Clock;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.RemoteCommits;
import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.config.OtherBrokerKeys;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageFailure;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Shared by all partitions of a node. Reports failures; a full disk at most once in ten seconds. Thread-safe. */
final class BrokerContext implements LeaderReplica.Context {
    private static final Logger LOG = System.getLogger(BrokerContext.class.getName());
    private static final long FULL_REPORT_NANOS = 10_000_000_000L;
    /** Longer than any append may wait: added to the current time, it expires all of them. */
    private static final long ALL_NANOS = 3_600_000_000_000L;

    private volatile ToLongFunction<TopicPartition> holds = _ -> Long.MAX_VALUE;
    private final BrokerConfig config;
    private final FlatCombiner.Limits limits;
    private final Clock clock;
    private final FlushQueue flushQueue;
    private final IsrProposals isrProposals;
    private final MetadataImages images;
    private final EffectiveConfigs configs;
    private final EventSink events;
    private final Consumer<Throwable> bugs;
    /** Takes all partitions of the log directory offline. */
    private final BiConsumer<Fault, String> directoryFailed;

    private volatile TransactionAdmission transactions =
            (partition, producer) -> CompletableFuture.completedFuture(new TransactionAdmission.Response.Rejected(
                    Fault.COORDINATOR_NOT_AVAILABLE, "The coordinator of the transaction has not started yet."));

    private volatile RemoteReads remoteReads = new MissingStore();
    private volatile RemoteCommits remoteCommits = commits -> CompletableFuture.completedFuture(commits.stream()
            .map(_ -> Outcome.<Long>rejected(Fault.REMOTE_UNAVAILABLE, MissingStore.WHY))
            .toList());

    private final Set<LeaderReplica> waiting = ConcurrentHashMap.newKeySet();

    /** Whether an append has waited since the last check of deadlines. */
    private volatile boolean used;

    /** Whether deadlines are checked at the long idle interval; the first append that waits triggers a check. */
    private volatile boolean quiet;

    private volatile Runnable wakeDeadlines = () -> {};
    private final AtomicBoolean directoryDown = new AtomicBoolean();
    private final AtomicLong fullReportedNanos;
    /** Partitions that have rejected records because the disk is full. */
    private final Set<TopicPartition> rejecting = ConcurrentHashMap.newKeySet();

    private final Set<Integer> followersWithSpace = ConcurrentHashMap.newKeySet();

    /**
     * @param handOver runs the work that a draining thread leaves to others
     * @param bugs receives internal errors, which make the node unhealthy
     * @param directoryFailed called once, when the log directory has failed
     */
    BrokerContext(
            NodeContext node,
            BrokerConfig config,
            FlushQueue flushQueue,
            ControllerServices controller,
            Executor handOver,
            Consumer<Throwable> bugs,
            BiConsumer<Fault, String> directoryFailed) {
        this.config = config;
        this.limits =
                new FlatCombiner.Limits(config.queuedCommands(), config.queuedBytes(), config.drainRounds(), handOver);
        this.clock = node.clock();
        this.flushQueue = flushQueue;
        this.isrProposals = controller.isrProposals();
        this.images = controller.images();
        this.configs = controller.configs();
        this.events = node.events();
        this.bugs = bugs;
        this.directoryFailed = directoryFailed;
        this.fullReportedNanos = new AtomicLong(clock.nanos() - FULL_REPORT_NANOS);
    }

    @Override
    public BrokerConfig config() {
        return config;
    }

    long producerExpiryMs() {
        return configs.nodeNumber(images.current(), OtherBrokerKeys.PRODUCER_EXPIRY, config.producerExpiryMs());
    }

    long followersCompactedTo(LeaderReplica leader) {
        return images.current()
                .partition(leader.partition())
                .map(leader.followers()::compactedTo)
                .orElse(0L);
    }

    long compactionMs() {
        return configs.nodeNumber(images.current(), OtherBrokerKeys.COMPACTION_INTERVAL, config.compactionMs());
    }

    @Override
    public FlatCombiner.Limits limits() {
        return limits;
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public FlushQueue flushQueue() {
        return flushQueue;
    }

    @Override
    public IsrProposals isrProposals() {
        return isrProposals;
    }

    @Override
    public TransactionAdmission transactions() {
        return transactions;
    }

    void setRemoteStorage(RemoteReads reads, RemoteCommits commits) {
        remoteReads = reads;
        remoteCommits = commits;
    }

    @Override
    public RemoteReads remoteReads() {
        return remoteReads;
    }

    @Override
    public RemoteCommits remoteCommits() {
        return remoteCommits;
    }

    boolean clusterHasStore() {
        return TierTables.generation(images.current()).isPresent();
    }

    boolean isCompactionPaused(TopicPartition partition) {
        return BackupPins.pausesCompaction(images.current(), partition.topicId(), clock().wallMs());
    }

    void setTransactionAdmission(TransactionAdmission coordinators) {
        transactions = coordinators;
    }

    @Override
    public boolean mayBeStaleLeader() {
        return images.contact() != MetadataImages.ControllerContact.CURRENT;
    }

    @Override
    public void setWaiting(LeaderReplica leader, boolean waits) {
        if (waits) {
            waiting.add(leader);
            used = true;
            if (quiet) {
                quiet = false;
                wakeDeadlines.run();
            }
        } else {
            waiting.remove(leader);
        }
    }

    /** Sets what to call when the next check of deadlines should not wait for its time. */
    void wakeDeadlinesBy(Runnable waker) {
        wakeDeadlines = waker;
    }

    /**
     * Answers appends whose deadline has passed, and all appends that wait for an isolated leader; called by one thread.
     *
     * @return whether an append has waited since the last call
     */
    boolean checkDeadlines(Predicate<LeaderReplica> isolation) {
        if (!waiting.isEmpty()) {
            long nowNanos = clock.nanos();
            for (LeaderReplica leader : List.copyOf(waiting)) {
                leader.step(new LeaderEvent.TimePassed<>(isolation.test(leader) ? nowNanos + ALL_NANOS : nowNanos));
            }
        }
        boolean active = used || !waiting.isEmpty();
        used = false;
        quiet = !active;
        return active;
    }

    @Override
    public String reportDiskFull(TopicPartition partition, StorageFailure failure) {
        rejecting.add(partition);
        long now = clock.nanos();
        long last = fullReportedNanos.get();
        if (now - last >= FULL_REPORT_NANOS && fullReportedNanos.compareAndSet(last, now)) {
            LOG.log(Level.ERROR, "The disk is full; writes are rejected until there is space", failure);
            events.publish(
                    "disk.full",
                    "The disk is full; writes are rejected until there is space.",
                    Map.of("partition", partition.toString()));
        }
        return "The disk is full; nothing was stored. Retry when there is space.";
    }

    @Override
    public void storageFailed(TopicPartition partition, StorageFailure failure) {
        String reason = String.valueOf(failure.getMessage());
        LOG.log(Level.ERROR, "Partition " + partition + " is offline: " + reason, failure);
        events.publish(
                "partition.offline",
                "Partition " + partition + " is offline: " + reason,
                Map.of("partition", partition.toString(), "reason", reason));
        if (failure.scope() == StorageFailure.Scope.DIRECTORY && directoryDown.compareAndSet(false, true)) {
            LOG.log(Level.ERROR, "The log directory is offline until the node is restarted: {0}", reason);
            events.publish("directory.offline", "The log directory is offline: " + reason, Map.of("reason", reason));
            directoryFailed.accept(Fault.STORAGE_OFFLINE, "The log directory is offline: " + reason);
        }
    }

    /** The partitions that have rejected records since the last call. */
    List<TopicPartition> takeDiskFullPartitions() {
        List<TopicPartition> taken = List.copyOf(rejecting);
        taken.forEach(rejecting::remove);
        return taken;
    }

    void updateDiskSpace(int follower, boolean hasRoom) {
        if (hasRoom) {
            followersWithSpace.add(follower);
        } else {
            followersWithSpace.remove(follower);
        }
    }

    /** Whether the follower's latest fetch said that its disk has space for records. */
    boolean hasDiskSpace(int follower) {
        return followersWithSpace.contains(follower);
    }

    /** Reports that this node asks for another leader. */
    void reportResignation(TopicPartition partition, String reason) {
        String message = "This node stops leading partition " + partition + ": " + reason + ".";
        LOG.log(Level.INFO, message);
        events.publish("leader.resigned", message, Map.of("partition", partition.toString(), "reason", reason));
    }

    @Override
    public void reportBug(TopicPartition partition, Throwable bug) {
        LOG.log(Level.ERROR, "Partition " + partition + " stopped after an internal error", bug);
        events.publish(
                "partition.offline",
                "Partition " + partition + " stopped after an internal error.",
                Map.of("partition", partition.toString(), "reason", String.valueOf(bug)));
        bugs.accept(bug);
    }

    void holdRecords(ToLongFunction<TopicPartition> heldFrom) {
        holds = heldFrom;
    }

    /** The offset from which retention and compaction must keep the records of a partition. */
    long heldFrom(TopicPartition partition) {
        return holds.applyAsLong(partition);
    }

    /** The offset below which retention may delete segments. A user can delete records that are held. */
    long retentionBound(TopicPartition partition, Log log, long highWatermark) {
        return Math.min(highWatermark, Math.max(heldFrom(partition), log.logStartOffset()));
    }
}
