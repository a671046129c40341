package io.jofka.node.broker.replica;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.IsrProposals;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.broker.replica.ReplicaWorld.Planted;
import io.jofka.node.broker.replica.proto.ReplicaFetchRequest;
import io.jofka.node.broker.replica.proto.ReplicaFetchResponse;
import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.broker.replica.proto.ReplicaPosition;
import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataImages.ControllerContact;
import io.jofka.node.controller.runtime.IsrChanges;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.sim.SimulatedSeed;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.storage.log.LogDirectory;
import io.jofka.node.storage.log.LogKit;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** One incarnation of a broker: the production classes with simulated time, network and threads. */
final class ReplicaBroker implements MetadataImages, Clock, IsrProposals {
    static final int HIGH_WATERMARK_WAIT_MS = 60;

    private static final long MS = ReplicaWorld.MS;
    private static final long LAG = 250 * MS;
    /** Maximum pause between fetches after a response with records, and after one without. */
    private static final int SHORT_MS = 8;

    private static final int LONG_MS = 40;
    /** One round for each other partition, and as many for late responses. */
    private static final int MAX_ROUNDS_WITHOUT_RECORDS = 6;

    private final ReplicaWorld world;
    private final ReplicaNode node;
    private final UUID incarnation;
    private final List<Runnable> forces = new ArrayList<>();
    private final Set<Integer> fetching = new HashSet<>();
    private MetadataImage image;

    private final LogDirectory directory;
    private final LogStore store;
    private final BrokerContext context;
    private final LeaderReplicas leaders;
    private final FollowerReplicas followers;
    private final BrokerMetrics counters;
    private final LocalPartitions partitions;
    private final FailedReplicas failed;
    /** Consecutive rounds in which a lagging follower got no records while others did, by partition. */
    private final Map<Integer, Integer> roundsWithoutRecords = new HashMap<>();

    private final ProduceService produce;
    private final FetchService reads;
    private final ServedCall replicas = new ServedCall();
    private final RepairCalls copies;
    private final Repairs repairs;
    private boolean shuttingDown;

    ReplicaBroker(ReplicaWorld world, ReplicaNode node, MetadataImage image) {
        this.world = world;
        this.node = node;
        this.incarnation = node.incarnation;
        this.image = image;
        var metrics = new CompositeMeterRegistry();
        var identity = new NodeContext(node.id, this, new SimulatedSeed(node.id), world::published, metrics);
        var controller = new ControllerServices(
                incarnation,
                this,
                new EffectiveConfigs(node.id, Map.of()),
                () -> CompletableFuture.failedFuture(new IllegalStateException("no producer ids")),
                this);
        directory =
                LogDirectory.open(identity, Path.of("/data/log"), "cluster", node.disk(), StorageConfig.simulated());
        store = new ReplicaStore(new DirectoryStore(directory), this::forceSoon, log -> world.logs.apply(log));
        context = new BrokerContext(
                identity,
                BrokerKit.withHighWatermarkWait(HIGH_WATERMARK_WAIT_MS),
                store,
                controller,
                task -> schedule(0, task),
                ReplicaBroker::bug,
                (fault, detail) -> {
                    world.mark(Mark.DISK_FAILED);
                    opener(() -> failAll(fault, detail));
                });
        copies = new RepairCalls(world, node.id);
        repairs = new Repairs(new ReplicaCopies(node.id, store, this, copies), this);
        LeaderOpener opener = new LeaderOpener(node.id, context, repairs);
        context.setTransactionAdmission((partition, producer) -> world.admissions.admit(this, partition, producer));
        followers = new FollowerReplicas(store, opener, this::opener, (t, s, d) -> {}, ReplicaBroker::bug);
        followers.onMoreToFetch(this::fetchSoonFrom);
        leaders = new LeaderReplicas(store, opener, this::opener, followers, (t, s, d) -> {}, ReplicaBroker::bug);
        partitions = new LocalPartitions(identity, store, controller, context.config(), leaders, followers);
        failed = new FailedReplicas(node.id, partitions, store, this, this, repairs, this);
        counters = new BrokerMetrics(metrics);
        new FollowerFetchHandler(partitions, this, context).serve(replicas);
        produce = new LocalProduceService(
                partitions,
                new IsolationCheck(node.id, this, this),
                new BatchValidation(
                        new InflationLimits(1 << 20, 10_000), new DecompressionMemory(MemoryBudget.ofHeap())),
                this,
                counters);
        var led = new LocalFetchService(partitions, context, counters, MemoryBudget.ofHeap());
        reads = new ReplicaReads(node.id, led, partitions, followers, this, this, counters);
        partitions.changed(MetadataImage.empty(), image);
        startBackgroundTasks();
        world.controller.opened(this);
    }

    // ---------------------------------------------------------------- ports

    @Override
    public long wallMs() {
        return node.wallMs();
    }

    @Override
    public long nanos() {
        return node.nanos();
    }

    @Override
    public ClusterImage current() {
        return image;
    }

    @Override
    public boolean await(long index, int timeoutMs) {
        return image.index() >= index;
    }

    @Override
    public ControllerContact contact() {
        return world.controller.contact(node);
    }

    @Override
    public void onChange(Listener listener) {
        throw new UnsupportedOperationException("images arrive through learn()");
    }

    private static void bug(Throwable bug) {
        throw new AssertionError("a bug was reported", bug);
    }

    // ---------------------------------------------------------------- time

    void schedule(long nanos, Runnable task) {
        world.after(nanos, node.id, () -> {
            if (node.broker() == this) {
                node.deliver(() -> {
                    if (node.broker() == this) {
                        task.run();
                    }
                });
            }
        });
    }

    void every(long nanos, Runnable task) {
        schedule(nanos, () -> {
            task.run();
            every(nanos, task);
        });
    }

    /** Runs a task like the opener thread, which waits for flushes in progress before it releases a log. */
    private void opener(Runnable task) {
        schedule(world.random.nextLong(4 * MS), () -> {
            // the end of a flush may start another one
            while (!forces.isEmpty()) {
                List.copyOf(forces).forEach(Runnable::run);
            }
            task.run();
        });
    }

    private CompletableFuture<Long> forceSoon(Log log) {
        CompletableFuture<Long> done = new CompletableFuture<>();
        if (world.planted == Planted.ACKNOWLEDGED_BEFORE_FORCE) {
            done.complete(log.logEndOffset());
            return done;
        }
        Runnable[] force = new Runnable[1];
        force[0] = () -> {
            if (forces.remove(force[0])) {
                try {
                    done.complete(LogKit.commit(directory, log));
                } catch (StorageFailure e) {
                    done.completeExceptionally(e);
                }
            }
        };
        forces.add(force[0]);
        schedule(world.random.nextLong(5 * MS), force[0]);
        return done;
    }

    private void startBackgroundTasks() {
        every(60 * MS, () -> context.checkDeadlines(leader -> false));
        every(60 * MS, () -> followers.checkDeadlines(nanos()));
        every(LAG / 2, () -> leaders.open().forEach(leader -> leader.reviewFollowers(nanos(), LAG)));
        Housekeeper housekeeper =
                new Housekeeper(leaders::open, followers, context, new IsolationCheck(node.id, this, this));
        every(700 * MS, housekeeper::checkpoint);
        every(900 * MS, housekeeper::retention);
        every(800 * MS, housekeeper::compaction);
        every(100 * MS, failed::check);
        every(100 * MS, new FullDiskHandover(node.id, store, partitions, this, context)::check);
        world.feature.ifPresent(feature -> feature.started(this, context, leaders, housekeeper));
        if (world.hasDamage) {
            RepairCalls.repairAndScrub(this, repairs, () -> MaintainedLog.all(leaders, followers));
        }
    }

    boolean isOpen(int partition) {
        FollowerReplica follower = followers.get(ReplicaController.id(partition));
        return follower == null
                ? leader(partition) != null
                : follower.followerLog().writable() != null;
    }

    RepairCalls copies() {
        return copies;
    }

    void checkpoint() {
        directory.checkpoint();
    }

    /** Fetches from each leader that a replica on this broker follows. */
    private void fetchSoonFrom(int leader) {
        if (leader >= 0 && fetching.add(leader)) {
            schedule(world.random.nextLong(3 * MS), () -> fetchFrom(leader));
        }
    }

    private void failAll(Fault fault, String detail) {
        partitions.failAll(fault, detail);
    }

    /** Whether the disk has not failed. */
    boolean isHealthy() {
        return directory.offline().isEmpty();
    }

    /** Whether no replica on this broker has failed. */
    boolean hasHealthyReplicas() {
        return partitions.failed().isEmpty();
    }

    // ---------------------------------------------------------------- the cluster

    void learn(MetadataImage next) {
        if (next.index() <= image.index()) {
            return;
        }
        MetadataImage before = image;
        image = next;
        partitions.changed(before, next);
        for (int p = 0;
                p < world.checks.partitions()
                        && next.topic(ReplicaController.TOPIC).isPresent();
                p++) {
            if (ReplicaController.partition(next, p).isr().contains(node.id)) {
                node.joinedIsr();
            }
        }
        if (world.planted == Planted.TRUNCATION_BY_HIGH_WATERMARK) {
            TruncationByHighWatermark.cut(followers, before, next);
        }
    }

    ReplicaNode node() {
        return node;
    }

    UUID incarnation() {
        return incarnation;
    }

    boolean isShuttingDown() {
        return shuttingDown;
    }

    /** Waits until other nodes lead and pending clients have responses, then closes everything. */
    void shutDown(Runnable closed) {
        shuttingDown = true;
        shutDown(closed, 15);
    }

    private void shutDown(Runnable closed, int tries) {
        boolean leads = false;
        for (int p = 0; p < world.checks.partitions(); p++) {
            leads |= image.partition(ReplicaController.id(p))
                    .filter(state -> state.leader() == node.id)
                    .isPresent();
        }
        if (tries > 0 && (leads || followers.hasOrphanedAppends())) {
            schedule(20 * MS, () -> shutDown(closed, tries - 1));
        } else {
            var _ = partitions.close().thenRun(() -> {
                directory.close();
                closed.run();
            });
        }
    }

    @Override
    public void propose(
            TopicPartition partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> isr,
            Map<Integer, UUID> joining,
            IsrChanges.Rejection rejection) {
        if (!isr.contains(node.id)) {
            if (world.controller.hasUnnoticedLoss()) {
                // a second fault: this may be the only replica with the records of the lost one
                return;
            }
            world.mark(Mark.LEADER_RESIGNED);
        }
        world.controller.propose(
                this,
                new IsrChange(partition.topicId(), partition.partition(), leaderEpoch, partitionEpoch, isr, joining),
                rejection);
    }

    /** Sends one request at a time, like the production thread, and fewer while the leader has no new records. */
    private void fetchFrom(int leader) {
        ReplicaFetch round = ReplicaFetch.with(leader, followers);
        Optional<CompletableFuture<Void>> unforced = round.startFlushes(store);
        if (unforced.isPresent()) {
            var _ = unforced.get().thenRun(() -> fetchFrom(leader));
            return;
        }
        if (round.isEmpty()) {
            fetching.remove(leader);
            return;
        }
        boolean[] over = new boolean[1];
        IntConsumer next = pauseMs -> {
            if (!over[0]) {
                over[0] = true;
                schedule(MS * (1 + world.random.nextInt(pauseMs)), () -> fetchFrom(leader));
            }
        };
        byte[] request = world.planted == Planted.IN_SYNC_BEFORE_CAUGHT_UP
                ? new AlteredFetches(world).claimCaughtUp(round.request(incarnation, 0, store.hasFreeSpace()), leader)
                : new AlteredFetches(world).withSmallLimits(round.request(incarnation, 0, store.hasFreeSpace()));
        world.send(node.id, leader, () -> {
            ReplicaBroker target =
                    Objects.requireNonNull(world.nodes.get(leader)).broker();
            if (target != null) {
                byte[] response =
                        target.replicas.handler().handle(node.id, request).join();
                world.send(leader, node.id, () -> {
                    if (node.broker() == this) {
                        take(round, request, response, next);
                    }
                });
            }
        });
        schedule(120 * MS, () -> next.accept(SHORT_MS));
    }

    private void take(ReplicaFetch round, byte[] request, byte[] response, IntConsumer next) {
        try {
            boolean noRecords = true;
            List<ReplicaFetchResult> parts =
                    ReplicaFetchResponse.parseFrom(response).getPartsList();
            checkNoPartitionStarves(request, parts);
            for (ReplicaFetchResult part : parts) {
                noRecords &= part.getOutcomeCase() == ReplicaFetchResult.OutcomeCase.BATCHES
                        && part.getBatches().isEmpty();
                if (part.getOutcomeCase() == ReplicaFetchResult.OutcomeCase.DIVERGED) {
                    world.mark(Mark.FOLLOWER_TRUNCATED);
                    if (world.planted == Planted.NEVER_TRUNCATED) {
                        return;
                    }
                } else if (part.getOutcomeCase() == ReplicaFetchResult.OutcomeCase.OUT_OF_RANGE) {
                    world.mark(Mark.FOLLOWER_OUT_OF_RANGE);
                }
            }
            int pauseMs = noRecords ? LONG_MS : SHORT_MS;
            var _ = round.applyResponse(response, store).flushed().thenRun(() -> next.accept(pauseMs));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** Every follower makes progress, however much the others have to fetch. */
    private void checkNoPartitionStarves(byte[] request, List<ReplicaFetchResult> parts)
            throws InvalidProtocolBufferException {
        List<ReplicaPosition> positions = ReplicaFetchRequest.parseFrom(request).getPositionsList();
        boolean hasRecords = parts.stream().anyMatch(part -> !part.getBatches().isEmpty());
        for (int i = 0; i < parts.size(); i++) {
            ReplicaFetchResult part = parts.get(i);
            int partition = positions.get(i).getPartition();
            world.feature.ifPresent(feature -> feature.fetched(node.id, partition, part));
            boolean behind = part.getOutcomeCase() == ReplicaFetchResult.OutcomeCase.BATCHES
                    && part.getBatches().isEmpty()
                    && positions.get(i).getOffset() < part.getLogEnd();
            int rounds = hasRecords && behind ? roundsWithoutRecords.merge(partition, 1, Integer::sum) : 0;
            if (rounds == 0) {
                roundsWithoutRecords.remove(partition);
            } else if (rounds > MAX_ROUNDS_WITHOUT_RECORDS && !world.hasDamage) {
                throw new AssertionError("the follower of partition " + partition + " on node " + node.id + " starves");
            }
        }
    }

    // ---------------------------------------------------------------- clients and checks

    ProduceService produce() {
        return produce;
    }

    FetchService fetch() {
        return reads;
    }

    OffsetService offsets() {
        return new LocalOffsetService(partitions, context);
    }

    TransactionMarkers markers() {
        return new LocalTransactionMarkers(partitions, this);
    }

    /** The leader replica of the partition, or null if it is not on this node. */
    @Nullable
    LeaderReplica leader(int partition) {
        LedPartition led = leaders.get(ReplicaController.id(partition));
        return led != null
                        && led.found() instanceof PartitionLookup.Found.Here h
                        && h.leader().offline() == null
                ? h.leader()
                : null;
    }

    @Nullable
    Log log(int partition) {
        TopicPartition id = ReplicaController.id(partition);
        FollowerReplica follower = followers.get(id);
        if (follower != null) {
            return follower.log();
        }
        return leaders.get(id) != null && partitions.find(id) instanceof PartitionLookup.Found.Here h
                ? h.leader().log()
                : null;
    }
}
