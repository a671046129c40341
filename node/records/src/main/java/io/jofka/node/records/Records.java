package io.jofka.node.records;

import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.records.convert.ConversionRoutes;
import io.jofka.node.records.copy.CopyRoute;
import io.jofka.node.records.copy.SentLetters;
import io.jofka.node.records.files.LoadRoute;
import io.jofka.node.records.files.SaveRoute;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.records.idempotency.IdempotencyService;
import io.jofka.node.records.kafka.RecordApis;
import io.jofka.node.records.produce.CompatibleProduce;
import io.jofka.node.records.produce.ProduceRoutes;
import io.jofka.node.records.produce.StickyPartitions;
import io.jofka.node.records.produce.TopicTargets;
import io.jofka.node.records.read.ReadRoutes;
import io.jofka.node.records.search.ScanSlots;
import io.jofka.node.records.search.SearchContext;
import io.jofka.node.records.search.SearchRoutes;
import io.jofka.node.rest.data.RouteTable;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/** Produces, reads and deletes records, over REST and the Kafka protocol. */
public final class Records implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(
            List.of(
                    Setting.number(
                            "jofka.idempotency.max-keys",
                            10_000_000,
                            1,
                            1_000_000_000,
                            "Maximum number of idempotency keys. Each takes 16 bytes on every node, in at most a quarter of the heap."),
                    Setting.duration(
                            "jofka.idempotency.retention",
                            "1d",
                            60_000,
                            365 * Setting.DAY_MS,
                            "How long an idempotency key is remembered. Use the same value on all nodes.")),
            List.of(),
            Records::new);

    private final IdempotencyService idempotency;
    private final StickyPartitions sticky;
    private final CompatibleProduce compatible;

    private Records(FeatureContext node) {
        this(
                node.platform(),
                node.extensions(),
                keyConfig(node.settings(), node.platform().node().memory().account(MemoryBudget.Part.IDEMPOTENCY_KEYS)),
                node.broker()::appendedBatches,
                node.settings().path("jofka.data-dir"));
    }

    /** @param directory for files while they are loaded */
    public Records(
            Platform platform,
            Extensions extensions,
            IdempotencyConfig keys,
            LongSupplier appendedBatches,
            Path directory) {
        PartitionServices log = platform.partitions();
        this.idempotency = new IdempotencyService(
                platform.images(),
                platform.metadata().topics(),
                platform.internalProduce(),
                log.fetch(),
                platform.producerIds(),
                platform.node(),
                keys);
        this.sticky = new StickyPartitions(platform.node().random());
        TopicTargets targets =
                new TopicTargets(platform.images(), platform.metadata().configs(), platform.data()::isHeld);
        ProduceRoutes produce = new ProduceRoutes(
                platform,
                targets,
                idempotency,
                sticky,
                (target, letter) -> new SentLetters(
                                platform.images(), platform.metadata().tables(), log.offsets(), target, 0)
                        .addEdited(letter));
        register(extensions.routes(), produce);
        this.compatible =
                new CompatibleProduce(platform.data(), targets, log.produce(), platform.producerIds(), sticky);
        SearchRoutes search = new SearchRoutes(new SearchContext(
                platform.data(),
                platform.images(),
                log,
                platform.nodeId(),
                new ScanSlots(platform.clock(), appendedBatches)));
        register(
                extensions.routes(),
                new ReadRoutes(
                        platform.data(),
                        platform.images(),
                        platform.metadata().configs(),
                        log.fetch(),
                        log.offsets(),
                        search));
        CopyRoute copy = new CopyRoute(
                platform.data(), platform.images(), platform.metadata().tables(), log, search, targets, produce);
        LoadRoute load = new LoadRoute(platform.data(), produce, directory);
        SaveRoute save = new SaveRoute(platform.data(), platform.images(), log, search);
        extensions
                .routes()
                .add("loadFile", (in, out, at) -> load.serve(in, out, at.topic()))
                .add("saveFile", (in, out, at) -> save.serve(in, out, at.topic()))
                .add("readLatest", (in, out, at) -> search.latest(in, out, at.topic()))
                .add("copyRecords", (in, out, at) -> copy.serve(in, out, at.topic()));
        register(extensions.routes(), new ConversionRoutes(platform.data(), platform.images()));
        extensions.kafkaApis(RecordApis.of(platform));
    }

    private static void register(RouteTable routes, ProduceRoutes produce) {
        routes.add("produceRecords", (in, out, at) -> produce.records(in, out, at.topic(), at.partition()))
                .add("produceBytes", (in, out, at) -> produce.raw(in, out, at.topic()))
                .add("producePartitionRecords", (in, out, at) -> produce.records(in, out, at.topic(), at.partition()))
                .add("produceBatches", (in, out, at) -> produce.batches(in, out, at.topic(), at.partition()))
                .add("createProducer", (in, out, _) -> produce.createProducer(in, out));
    }

    private static void register(RouteTable routes, ConversionRoutes convert) {
        routes.add("encodeRecords", (in, out, at) -> convert.encode(in, out, at.topic()))
                .add("decodeRecords", (in, out, at) -> convert.decode(in, out, at.topic()));
    }

    private static void register(RouteTable routes, ReadRoutes read) {
        routes.add("readTopic", (in, out, at) -> read.topic(in, out, at.topic()))
                .add("listOffsets", (in, out, at) -> read.offsets(in, out, at.topic()))
                .add("readPartition", (in, out, at) -> read.partition(in, out, at.topic(), at.partition()))
                .add("readBatches", (in, out, at) -> read.batches(in, out, at.topic(), at.partition()))
                .add("truncatePartition", (in, out, at) -> read.truncate(in, out, at.topic(), at.partition()))
                .add("emptyTopic", (in, out, at) -> read.empty(in, out, at.topic()))
                .add("fetchRecords", (in, out, _) -> read.fetch(in, out));
    }

    private static IdempotencyConfig keyConfig(Settings settings, MemoryBudget.Account memory) {
        IdempotencyConfig base = IdempotencyConfig.defaults();
        long fitting = memory.maxBytes() / IdempotencyConfig.KEY_BYTES;
        return new IdempotencyConfig(
                base.shards(),
                Math.min(settings.number("jofka.idempotency.max-keys"), fitting),
                settings.number("jofka.idempotency.retention"),
                Math.min(base.resumeMs(), settings.number("jofka.log.producer-expiry")),
                base.queueLength(),
                base.timeoutMs());
    }

    public IdempotencyService idempotency() {
        return idempotency;
    }

    public CompatibleProduce compatibleProduce() {
        return compatible;
    }

    /** Where records without a key go. */
    public StickyPartitions sticky() {
        return sticky;
    }
}
