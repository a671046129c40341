package io.jofka.node.backup.sim;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.backup.machine.RestoreDecisions;
import io.jofka.node.backup.restore.BackupCatalog;
import io.jofka.node.backup.restore.RestoreSources;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.Network;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.controller.TestMetadata;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.decide.MachineFixture;
import io.jofka.node.server.Platform;
import io.jofka.node.server.TestPlatform;
import io.jofka.node.sim.SimulatedSeed;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.machine.TierRules;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.CheckedStore;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.OwnStore;
import io.jofka.node.tier.store.StoreIdentity;
import io.jofka.node.tier.store.VerifiedReads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A cluster as the ports of backups and restores show it: the controller's real decisions, and models of logs and coordinators. */
@SuppressWarnings("FutureReturnValueIgnored") // the proxies return the futures to their callers
final class BackupSite implements MetadataImages, Network {
    static final int LEASE_PERIOD_MS = 20_000;

    /** For the parts that have no state that matters here. */
    private static final Platform COMMON = new TestPlatform(1)
            .build(
                    TestMetadata.of(
                            1,
                            TestMetadata.partial(
                                    MetadataImages.class,
                                    Map.of("current", _ -> MetadataImage.empty(), "onChange", _ -> true)),
                            TestMetadata.unused(TopicAdmin.class)),
                    new PartitionServices(
                            TestMetadata.unused(ProduceService.class),
                            _ -> List.of(),
                            TestMetadata.unused(OffsetService.class),
                            TestMetadata.unused(ReplicaDescriptions.class)),
                    TestPlatform.producerIds(0));

    final MachineFixture metadata = new MachineFixture(new TierRules(), new RestoreDecisions());
    final ModelProgress progress;
    final BackupContext cluster;
    final LeasedStore store;
    /** What the leaders answer instead of their current ends. */
    final Map<TopicPartition, PartitionOffsets> staleEnds = new HashMap<>();

    private final BackupWorld world;
    private final CheckedStore checked;
    private final Map<TopicPartition, ModelLog> logs = new HashMap<>();
    private final Map<Network.Call, Network.Handler> handlers = new HashMap<>();

    BackupSite(BackupWorld world, ObjectStore bucket) {
        this.world = world;
        this.progress = new ModelProgress(world);
        NodeContext node = new NodeContext(
                1,
                world.clock,
                new SimulatedSeed(world.random.nextLong()),
                (_, _, _) -> {},
                COMMON.node().metrics());
        PartitionServices partitions = partitions();
        Platform platform = new Platform(
                node,
                "",
                services(),
                partitions,
                partitions.produce(),
                TestPlatform.producerIds(100),
                this,
                COMMON.security(),
                COMMON.kafka(),
                COMMON.data(),
                COMMON.traffic(),
                COMMON.stats());
        this.cluster = new BackupContext(platform, progress.groups(), progress, progress, 1);
        this.checked = new CheckedStore(
                bucket,
                StoreIdentity.ofTiering(false),
                node,
                this,
                (table, revision, rows, _) ->
                        response(metadata.run(new MetadataCommand.ChangeTable(table, revision, rows))),
                (_, _) -> 0);
        this.store = new LeasedStore(checked, node, LEASE_PERIOD_MS);
    }

    String generation() {
        return store.generation().orElseThrow();
    }

    BackupCatalog catalog(RestoreSources sources) {
        return new BackupCatalog(cluster, new OwnStore("s3://bucket", store, checked, store), sources);
    }

    void connectToStore() {
        world.alone(() -> {
            checked.check();
            store.check();
        });
        world.leases.add(store);
    }

    private MetadataServices services() {
        MetadataServices rest = COMMON.metadata();
        return new MetadataServices(
                this,
                rest.configs(),
                TestMetadata.partial(
                        TopicAdmin.class,
                        Map.of(
                                "createTopics",
                                _ -> response(new Outcome.Ok<>(new CreatedTopic("", new UUID(0, 0), 1, 1, Map.of()))))),
                TestMetadata.partial(
                        ClusterAdmin.class,
                        Map.of(
                                "raiseLevel",
                                arguments -> command(new MetadataCommand.RaiseMetadataLevel((Integer) arguments[0])))),
                rest.quorum(),
                rest.access(),
                (table, revision, rows, _) -> command(new MetadataCommand.ChangeTable(table, revision, rows)),
                rest.remoteCommits(),
                (revision, records, _) -> command(new MetadataCommand.Restore(revision, records)),
                rest.history());
    }

    private <T> CompletableFuture<TopicAdmin.AdminResult<T>> command(MetadataCommand<Outcome<T>> command) {
        return response(call(() -> metadata.run(command), Outcome.rejected(Fault.OUTCOME_UNKNOWN, "No answer.")));
    }

    private <T> CompletableFuture<TopicAdmin.AdminResult<T>> response(Outcome<T> outcome) {
        return CompletableFuture.completedFuture(
                new TopicAdmin.AdminResult<>(current().index(), List.of(outcome)));
    }

    /** The request or its answer may be lost. */
    private <T> T call(Supplier<T> request, T lost) {
        world.interleave();
        T response = world.fails() ? lost : request.get();
        return world.fails() ? lost : response;
    }

    @Override
    public CompletableFuture<byte[]> call(int node, Network.Call call, byte[] request, int timeoutMs) {
        CompletableFuture<byte[]> response = call(
                () -> Objects.requireNonNull(handlers.get(call)).handle(1, request),
                CompletableFuture.failedFuture(new Network.NoResponse("lost")));
        while (!response.isDone()) {
            world.act(1);
        }
        return response;
    }

    private PartitionServices partitions() {
        ProduceService produce = (id, batch, _) -> CompletableFuture.completedFuture(this.<ProduceOutcome>call(
                () -> new ProduceOutcome.Appended(log(id).append(batch), -1, -1, -1, false),
                new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "No answer.")));
        FetchService fetch = request -> request.positions().stream()
                .map(from -> this.<FetchService.FetchOutcome>call(
                        () -> log(from.partition())
                                .fetch(
                                        from.offset(),
                                        request.isolation() == FetchService.Isolation.READ_COMMITTED,
                                        1 + world.random.nextInt(60)),
                        new FetchService.FetchOutcome.Rejected(
                                Fault.NOT_LEADER, "It moves.", PartitionOffsets.UNKNOWN)))
                .toList();
        OffsetService offsets = TestMetadata.partial(
                OffsetService.class,
                Map.of(
                        "offsets",
                                arguments -> new Outcome.Ok<>(
                                        log((TopicPartition) arguments[0]).offsets()),
                        "deleteRecords",
                                arguments -> {
                                    log((TopicPartition) arguments[0]).start = (Long) arguments[1];
                                    return CompletableFuture.completedFuture(new Outcome.Ok<>(arguments[1]));
                                }));
        return new PartitionServices(
                produce,
                fetch,
                offsets,
                TestMetadata.partial(
                        ReplicaDescriptions.class,
                        Map.of(
                                "describeLeaders",
                                arguments -> ((List<?>) arguments[0])
                                        .stream()
                                                .map(id -> call(
                                                        () -> Optional.of(led((TopicPartition) id)), Optional.empty()))
                                                .toList())));
    }

    private ReplicaDescriptions.LeaderDescription led(TopicPartition id) {
        return new ReplicaDescriptions.LeaderDescription(
                staleEnds.getOrDefault(id, log(id).offsets()),
                100L * log(id).batches.size(),
                "",
                List.of(),
                log(id).start,
                0);
    }

    TopicPartition id(String topic) {
        return id(topic, 0);
    }

    TopicPartition id(String topic, int partition) {
        return new TopicPartition(current().topic(topic).orElseThrow().id(), partition);
    }

    ModelLog log(String topic) {
        return log(id(topic));
    }

    /** A new log of a tiered partition begins at the end of its objects. */
    ModelLog log(TopicPartition id) {
        return logs.computeIfAbsent(id, _ -> {
            ModelLog log = new ModelLog();
            TierTables.log(current(), id).ifPresent(remote -> {
                log.start = remote.logStart();
                log.end = remote.remoteEnd();
            });
            return log;
        });
    }

    CompletableFuture<Manifest> manifest(RemoteLog log) {
        String key = log.manifest().key();
        return new VerifiedReads(world.store)
                .read(key, 0, Manifests.MAX_BYTES, bytes -> Frame.MANIFEST.decode(key, bytes), _ -> {})
                .thenApply(Optional::orElseThrow);
    }

    void setRow(String table, String key, ByteString value) {
        metadata.replay(new MetadataRecord.TableChange(
                table, current().table(table).revision() + 1, Map.of(key, Optional.of(value))));
    }

    @Override
    public ClusterImage current() {
        return metadata.image;
    }

    @Override
    public boolean await(long index, int timeoutMs) {
        if (index > current().index()) {
            world.pause(timeoutMs);
            world.act(3);
        }
        return true;
    }

    @Override
    public boolean catchUp(int timeoutMs) {
        world.interleave();
        return true;
    }

    @Override
    public void onChange(MetadataImages.Listener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void serve(Network.Call call, Network.Handler handler) {
        handlers.put(call, handler);
    }
}
