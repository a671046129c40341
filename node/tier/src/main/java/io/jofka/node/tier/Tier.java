package io.jofka.node.tier;

import io.jofka.node.broker.replica.BrokerConfig;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.controller.MetadataImages.ControllerContact;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.machine.TierRules;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.read.RebuiltManifests;
import io.jofka.node.tier.read.StoreReads;
import io.jofka.node.tier.store.BlockingStore;
import io.jofka.node.tier.store.CheckedStore;
import io.jofka.node.tier.store.ForwardingStore;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.OwnStore;
import io.jofka.node.tier.store.PooledStore;
import io.jofka.node.tier.store.StoreIdentity;
import io.jofka.node.tier.upload.UploadSettings;
import io.jofka.node.tier.upload.Uploader;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Tiered storage. Its threads start once the cluster has a store. */
public final class Tier implements NodeFeature {
    public static final FeatureType TYPE =
            new FeatureType(TierSettings.ALL, List.of(TierResource.class), new TierRules(), Tier::new);

    private static final System.Logger LOGGER = System.getLogger(Tier.class.getName());
    public static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
    private static final int TICK_MS = 500;
    private static final long MIN_LEASE_PERIOD_MS = 1_000;
    private static final long MAX_LEASE_PERIOD_MS = 10_000;

    private final Platform platform;
    private final TierSettings settings;
    private final OwnStore tierStore;
    private final StoreReads reads;
    private final StoreJobs tierJobs;
    private final List<PeriodicThread> threads = new ArrayList<>();
    private final ExecutorService uploads = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("jofka-tier-upload").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicBoolean isTiering = new AtomicBoolean();

    private final AtomicLong savedRevision = new AtomicLong();

    private volatile StoreSharing sharing;

    private Tier(FeatureContext context) {
        platform = context.platform();
        settings = TierSettings.of(context.settings());
        NodeContext node = platform.node();
        tierStore =
                open(settings.url(), settings.store(), StoreIdentity.ofTiering(settings.isDirectory()), node.metrics());
        sharing = new StoreSharing(tierStore.leased(), Optional::empty, _ -> Set.of(), () -> {});
        threads.add(periodic("jofka-tier-check", tierStore::check));
        ObjectStore shared = sharedStore();
        Executor readers = work -> Thread.ofVirtual().name("jofka-tier-read").start(work);
        reads = new StoreReads(
                shared,
                node,
                readers,
                Math.min(
                        settings.cacheBytes(),
                        node.memory().account(MemoryBudget.Part.REMOTE_CACHE).maxBytes()));
        reads.rebuildWith(new RebuiltManifests(tierStore.unchecked(), readers));
        context.broker().setRemoteStorage(reads, platform.metadata().remoteCommits());
        Uploader uploader = uploader(context, shared);
        threads.add(periodic("jofka-tier-tick", uploader::tick));
        tierJobs = new StoreJobs(platform, tierStore.leased(), TierMetrics.jobFailures(node.metrics()));
        TierReport report =
                new TierReport(platform, settings.url(), tierStore.leased(), tierJobs, uploader, () -> sharing);
        TierMetrics.register(platform, report::storeProblem, uploader, settings.intervalMs());
        platform.net()
                .serve(
                        TierReport.CALL,
                        (_, _) -> CompletableFuture.completedFuture(
                                report.localReport().toByteArray()));
        context.extensions().storeReadiness(report::isReady);
        context.extensions().provide(TierReport.class, report);
    }

    private ObjectStore sharedStore() {
        return new ForwardingStore(tierStore.leased()) {
            @Override
            public CompletableFuture<byte[]> get(String key, long from, int length) {
                return sharing.store().get(key, from, length);
            }

            @Override
            public CompletableFuture<Void> delete(String key) {
                return sharing.store().delete(key);
            }
        };
    }

    /** Call it before the node starts. */
    public void share(StoreSharing with) {
        sharing = with;
    }

    public TierSettings settings() {
        return settings;
    }

    public OwnStore store() {
        return tierStore;
    }

    public StoreJobs jobs() {
        return tierJobs;
    }

    public CompletableFuture<Manifest> manifest(RemoteLog log) {
        return reads.manifest(log);
    }

    /** Puts the guards of this cluster around a store. */
    public OwnStore open(String url, Supplier<BlockingStore> store, StoreIdentity identity, MeterRegistry metrics) {
        ObjectStore unchecked = new PooledStore(store, CALL_TIMEOUT, metrics);
        CheckedStore checked = new CheckedStore(
                unchecked,
                identity,
                platform.node(),
                platform.images(),
                platform.metadata().tables(),
                (same, generation) -> new StoredRevision(same, generation).read());
        long leasePeriodMs = Math.clamp(settings.deleteDelayMs() / 4, MIN_LEASE_PERIOD_MS, MAX_LEASE_PERIOD_MS);
        return new OwnStore(url, unchecked, checked, new LeasedStore(checked, platform.node(), leasePeriodMs));
    }

    private void saveRevision() {
        ClusterImage image = platform.images().current();
        long revision = image.table(TierTables.POINTERS).revision();
        if (revision != savedRevision.get()) {
            new StoredRevision(tierStore.leased(), TierTables.generation(image).orElseThrow()).save(revision);
            savedRevision.set(revision);
        }
    }

    private Uploader uploader(FeatureContext context, ObjectStore store) {
        return new Uploader(
                UploadSettings.of(
                        settings.intervalMs(),
                        settings.deleteDelayMs(),
                        settings.uploadRate(),
                        BrokerConfig.defaults().maxProducers(),
                        context.settings().number("jofka.log.producer-expiry")),
                new Uploader.Cluster(
                        platform.images()::current,
                        () -> platform.images().contact() == ControllerContact.CURRENT,
                        context.broker()::tieredLeaders,
                        platform.metadata().remoteCommits(),
                        platform.metadata().tables()),
                store,
                reads::manifest,
                platform.node(),
                uploads,
                LockSupport::parkNanos);
    }

    public static PeriodicThread periodic(String name, Runnable step) {
        return new PeriodicThread(name, () -> {
            step.run();
            return TICK_MS;
        });
    }

    @Override
    public void start() {
        tierStore.connect();
        // a node without the setting must report that, and still apply retention
        platform.images().onChange((_, image) -> {
            if ((!settings.url().isEmpty() || TierTables.generation(image).isPresent()) && !isTiering.getAndSet(true)) {
                tierJobs.repeat("revision", LeasedStore::isReady, this::saveRevision);
                sharing.startJobs().run();
                threads.forEach(PeriodicThread::start);
            }
        });
        List<String> waiting = TierReport.waitingTopics(platform.images().current());
        if (!waiting.isEmpty()) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "remote.storage.enable=true has no effect on these topics until it is set again in a cluster with "
                            + TierSettings.URL + ": " + String.join(", ", waiting));
        }
    }

    @Override
    public void close() {
        tierJobs.close();
        threads.forEach(PeriodicThread::close);
        uploads.shutdown();
        tierStore.leased().release();
    }
}
