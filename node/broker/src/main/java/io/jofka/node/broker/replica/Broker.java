package io.jofka.node.broker.replica;

import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.AppendCheck;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.OpenTransactions;
import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.broker.RecordCheck;
import io.jofka.node.broker.RemoteReads;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.TieredLeader;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.broker.replica.PartitionLookup.Found;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Meters;
import io.jofka.node.common.Network;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.RemoteCommits;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;

/** The broker layer of a node: created, started and closed once. Its services are thread-safe. */
public final class Broker {
    private static final ConfigKey MOVE_RATE =
            NodeConfigKeys.table().key(NodeConfigKeys.FOLLOWER_THROTTLE_RATE).orElseThrow();
    private static final ConfigKey LEAVE_RATE =
            NodeConfigKeys.table().key(NodeConfigKeys.LEADER_THROTTLE_RATE).orElseThrow();

    private static final int REPAIR_MS = 500;
    /** 8 MiB/s. */
    private static final long SCRUB_BYTES = 4L << 20;

    private final ExecutorService openers;
    private final ExecutorService drainers;
    private final LocalPartitions partitions;
    private final BrokerMetrics metrics;
    private final Housekeeper housekeeper;
    private final FailedReplicas failed;
    private final FullDiskHandover fullDisk;
    private final PlannedHandovers handovers;
    private final Repairs repairs;
    private final Scrubber scrubber;
    private final PartitionDamage damage;
    private final ReplicaFetchers fetchers;
    private ToLongBiFunction<ClusterImage, ClusterImage> defaultMoveRate = (_, _) -> ReplicaThrottle.UNLIMITED;
    private volatile Consumer<OffsetGaps.Gap> gapListener = _ -> {};
    private final FollowerFetchHandler service;
    private final LeaderReplicas leaders;
    private final FollowerReplicas followers;
    private final MetadataImages images;
    private final EffectiveConfigs configs;
    private final LocalProduceService produce;
    private final BrokerContext context;
    private final TransactionMarkers markers;
    private final OpenTransactions openTransactions;
    private final FetchService fetch;
    private final OffsetService offsets;
    private final ReplicaDescriptions replicas;
    private final ProducerIds producerIds;

    /** @param bugs receives internal errors, which make the node unhealthy */
    public Broker(
            NodeContext node,
            BrokerConfig config,
            LogStore store,
            ControllerServices controller,
            Network net,
            Consumer<Throwable> bugs) {
        int nodeId = node.nodeId();
        Clock clock = node.clock();
        MeterRegistry registry = node.metrics();
        this.images = controller.images();
        this.configs = controller.configs();
        this.openers = Executors.newFixedThreadPool(
                config.openers(),
                Thread.ofPlatform().name("jofka-opener-", 0).daemon(true).factory());
        this.drainers = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("jofka-drain-", 0).factory());
        this.context = new BrokerContext(
                node,
                config,
                store,
                controller,
                drainers,
                bugs,
                (fault, detail) -> openers.execute(() -> failAll(fault, detail)));
        this.repairs = new Repairs(new ReplicaCopies(nodeId, store, images, net), clock);
        this.scrubber = new Scrubber(clock);
        LeaderOpener opener = new LeaderOpener(
                nodeId,
                context,
                repairs,
                new PromotionAborts(clock, new RecoveryGap(clock, images, configs, this::reportGap)));
        this.followers = new FollowerReplicas(store, opener, openers, node.events(), bugs);
        this.fetchers =
                new ReplicaFetchers(controller.incarnation(), followers, store, net, clock, config.replicaLagMs());
        followers.onMoreToFetch(fetchers::changed);
        this.leaders = new LeaderReplicas(store, opener, openers, followers, node.events(), bugs);
        this.partitions = new LocalPartitions(node, store, controller, config, leaders, followers);
        this.failed = new FailedReplicas(nodeId, partitions, store, images, controller.isrProposals(), repairs, clock);
        this.fullDisk = new FullDiskHandover(nodeId, store, partitions, images, context);
        store.exemptFromReserve(this::isInternal);
        this.damage = new DamageService(nodeId, store, partitions, repairs, net);
        this.service = new FollowerFetchHandler(partitions, images, context);
        service.serve(net);
        this.handovers = new PlannedHandovers(nodeId, partitions, images, net, clock, config.handoverTimeoutMs());
        handovers.serve();
        IsolationCheck isolation = new IsolationCheck(nodeId, images, clock);
        this.metrics = new BrokerMetrics(registry);
        this.housekeeper = new Housekeeper(this::leaders, followers, context, isolation);
        this.produce = new LocalProduceService(
                partitions,
                isolation,
                new BatchValidation(
                        new InflationLimits(config.maxInflatedBytes(), config.maxInflationRatio()),
                        new DecompressionMemory(node.memory())),
                clock,
                metrics);
        this.markers = new LocalTransactionMarkers(partitions, clock);
        this.openTransactions = new LocalOpenTransactions(partitions, this::leaders, clock);
        LocalFetchService led = new LocalFetchService(partitions, context, metrics, node.memory());
        this.fetch = new ReplicaReads(nodeId, led, partitions, followers, images, clock, metrics);
        this.offsets = new LocalOffsetService(partitions, context);
        this.replicas = new LocalReplicaDescriptions(partitions, leaders, followers, store, clock, context::heldFrom);
        this.producerIds = new BlockProducerIds(
                controller.producerIds(),
                this::minProducerId,
                () -> BlockProducerIds.base(images.current().clusterId()));
        registerGauges(registry);
    }

    private boolean isInternal(TopicPartition partition) {
        return images.current()
                .topic(partition.topicId())
                .filter(TopicImage::internal)
                .isPresent();
    }

    private void registerGauges(MeterRegistry registry) {
        Meters.gauge(
                registry,
                "jofka.broker.partitions",
                "Partitions that this node leads",
                leaders,
                l -> l.all().size());
        Meters.gauge(
                registry,
                "jofka.broker.partitions.offline",
                "Partitions that this node leads but that are offline",
                leaders,
                LeaderReplicas::offlineCount);
    }

    /** Sets the bytes per second that this node fetches for moves without a throttle, after each change of the image. Call it before the start. */
    public void defaultMoveRate(ToLongBiFunction<ClusterImage, ClusterImage> rate) {
        defaultMoveRate = rate;
    }

    /** The listener is told of the offsets that a leader skips in recovery mode. It may block. */
    public void onOffsetGap(Consumer<OffsetGaps.Gap> listener) {
        gapListener = listener;
    }

    private void reportGap(OffsetGaps.Gap gap) {
        drainers.execute(() -> gapListener.accept(gap));
    }

    /** Sets the listener for replication traffic from this node to its followers. */
    public void setTrafficListener(TrafficListener traffic) {
        service.setTrafficListener(traffic);
    }

    /**
     * Opens the partitions that the current image assigns and follows the image from then on; completes when they are
     * open or have failed to open.
     */
    public CompletableFuture<Void> start() {
        images.onChange(partitions);
        images.onChange((before, after) -> {
            long throttle = Long.parseLong(configs.nodeValue(after, MOVE_RATE));
            long otherwise = defaultMoveRate.applyAsLong(before, after);
            fetchers.limit(throttle == ReplicaThrottle.UNLIMITED ? otherwise : throttle);
            service.limit(Long.parseLong(configs.nodeValue(after, LEAVE_RATE)));
        });
        housekeeper.start();
        housekeeper.run("jofka-repair", REPAIR_MS, () -> {
            scrubber.findDeletedFiles(MaintainedLog.all(leaders, followers));
            repairs.repairDamaged(MaintainedLog.all(leaders, followers));
            scrubber.step(MaintainedLog.all(leaders, followers), SCRUB_BYTES);
        });
        failed.start(fullDisk::check);
        return leaders.allOpened();
    }

    /** Completes when every partition that the newest image assigns to this node is open or has failed to open. */
    public CompletableFuture<Void> opened() {
        return leaders.allOpened();
    }

    /** For the partitions that this node leads. */
    public PartitionServices services() {
        return new PartitionServices(produce, fetch, offsets, replicas);
    }

    public ProduceService produce() {
        return produce;
    }

    /** The leadership of a partition, once its log is open; empty if this node does not lead it. */
    public CompletableFuture<Optional<PartitionLeadership>> leadership(TopicPartition partition) {
        return switch (partitions.find(partition)) {
            case Found.Opening opening -> opening.opened().thenApply(this::leadership);
            case Found found -> CompletableFuture.completedFuture(leadership(found));
        };
    }

    private Optional<PartitionLeadership> leadership(Found found) {
        return found instanceof Found.Here here && here.leader().offline() == null
                ? Optional.of(new PartitionLeadership(here.leader(), produce))
                : Optional.empty();
    }

    /** Sets the coordinators that decide which transactional batches the partitions accept. */
    public void setTransactionAdmission(TransactionAdmission coordinators) {
        context.setTransactionAdmission(coordinators);
    }

    /** Connects the object store; call it before {@link #start}. */
    public void setRemoteStorage(RemoteReads reads, RemoteCommits commits) {
        context.setRemoteStorage(reads, commits);
    }

    /** The tiered partitions that this node leads. */
    public List<TieredLeader> tieredLeaders() {
        return leaders.tiered(context::heldFrom);
    }

    /** Sets the offset from which retention and compaction must keep each partition; call it before {@link #start}. The function must not block. */
    public void holdRecords(ToLongFunction<TopicPartition> heldFrom) {
        context.holdRecords(heldFrom);
    }

    /** Adds a check before each append; call it before {@link #start}. */
    public void addAppendCheck(AppendCheck check) {
        produce.add(check);
    }

    /** @param limit maps a partition and the offset up to which it could be compacted to the offset up to which it may */
    public void limitCompaction(ToLongBiFunction<TopicPartition, Long> limit) {
        housekeeper.limitCompaction(limit);
    }

    /** How many batches this node has appended as a leader. */
    public long appendedBatches() {
        return metrics.producedBatches.sum();
    }

    /** Sets the check of the content of records; a node has only one. */
    public void setRecordCheck(RecordCheck.Source source) {
        produce.checkRecords(source);
    }

    /** For the partitions that this node leads. */
    public TransactionMarkers markers() {
        return markers;
    }

    public OpenTransactions openTransactions() {
        return openTransactions;
    }

    /** Sets how often the scrubber reads each log; with 0, it does so only on request. */
    public void scrubEvery(long intervalMs) {
        scrubber.setInterval(intervalMs);
    }

    public PlannedHandovers handovers() {
        return handovers;
    }

    /** Blocks until the in-sync replicas have the records that were acknowledged with {@code acks=1} so far, or the time is up. */
    public void awaitEarlyAcks(int timeoutMs) {
        long deadlineNanos = context.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        for (LeaderReplica leader : leaders.open()) {
            if (images.current()
                    .partition(leader.partition())
                    .filter(now -> now.isr().size() > 1)
                    .isPresent()) {
                leader.awaitHighWatermark(leader.earlyAcks().end(), deadlineNanos);
            }
        }
    }

    /** The number of partitions with records that this leader has acknowledged with {@code acks=1}, and that its possible successors lack. */
    public long partitionsWithUnreplicatedAcks() {
        return leaders.open().stream()
                .filter(leader ->
                        leader.offsets().highWatermark() < leader.earlyAcks().end()
                                && images.current()
                                        .partition(leader.partition())
                                        .filter(now -> now.isr().size() == 1
                                                && !now.eligible().isEmpty())
                                        .isPresent())
                .count();
    }

    public PartitionDamage damage() {
        return damage;
    }

    public FetchService fetch() {
        return fetch;
    }

    public OffsetService offsets() {
        return offsets;
    }

    public ReplicaDescriptions replicas() {
        return replicas;
    }

    public ProducerIds producerIds() {
        return producerIds;
    }

    /** Whether callers still wait for the outcome of records written here before another node became leader. */
    public boolean isHandingOver() {
        return partitions.hasFormerLeaders() || followers.hasOrphanedAppends();
    }

    /** Rejects new work, then flushes and closes all logs; completes when that is done. */
    public CompletableFuture<Void> close() {
        failed.close();
        repairs.stop();
        housekeeper.close();
        fetchers.stop();
        return partitions.close().whenComplete((v, e) -> {
            openers.shutdown();
            drainers.shutdown();
        });
    }

    private void failAll(Fault fault, String detail) {
        partitions.failAll(fault, detail);
    }

    /** For callers that run housekeeping round by round. */
    Housekeeper housekeeper() {
        return housekeeper;
    }

    List<LeaderReplica> leaders() {
        return leaders.open();
    }

    private long minProducerId() {
        return RecoveryMargins.producerIdRange(images.current()) * RecoveryMargins.PRODUCER_IDS;
    }
}
