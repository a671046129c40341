package io.jofka.node.tier;

import io.jofka.node.broker.replica.BrokerConfig;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.controller.MetadataImages.ControllerContact;
import io.jofka.node.groups.Groups;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.queues.Queues;
import io.jofka.node.records.Records;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.backup.Backups;
import io.jofka.node.tier.backup.ClientCuts;
import io.jofka.node.tier.backup.Cuts;
import io.jofka.node.tier.backup.RetainingStore;
import io.jofka.node.tier.read.RebuiltManifests;
import io.jofka.node.tier.read.StoreReads;
import io.jofka.node.tier.restore.RestoreSources;
import io.jofka.node.tier.restore.Restores;
import io.jofka.node.tier.restore.SnapshotDirectory;
import io.jofka.node.tier.restore.SourceCopies;
import io.jofka.node.tier.store.CheckedStore;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.PooledStore;
import io.jofka.node.tier.upload.UploadSettings;
import io.jofka.node.tier.upload.Uploader;
import io.jofka.node.transactions.Transactions;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Tiered storage and backups. Its threads start once the cluster has a store. */
public final class Tier implements NodeFeature {
    public static final FeatureType TYPE =
            new FeatureType(TierSettings.ALL, List.of(BackupsResource.class, TierResource.class), Tier::new);

    private static final System.Logger LOGGER = System.getLogger(Tier.class.getName());
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
    private static final int TICK_MS = 500;
    private static final int BACKUP_THREADS = 16;
    private static final long MIN_LEASE_PERIOD_MS = 1_000;
    private static final long MAX_LEASE_PERIOD_MS = 10_000;

    private final Platform platform;
    private final TierSettings settings;
    private final CheckedStore store;
    private final LeasedStore leased;
    private final SourceCopies copies;
    private final StoreReads reads;
    private final Backups backups;
    private final StoreJobs jobs;
    private final List<PeriodicThread> threads = new ArrayList<>();
    private final ExecutorService uploads = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("jofka-tier-upload").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicBoolean running = new AtomicBoolean();

    private final AtomicLong savedRevision = new AtomicLong();

    private Tier(FeatureContext context) {
        platform = context.platform();
        settings = TierSettings.of(context.settings());
        NodeContext node = platform.node();
        ObjectStore unchecked = new PooledStore(settings.store(), CALL_TIMEOUT, node.metrics());
        store = new CheckedStore(
                unchecked,
                settings.isDirectory(),
                node,
                platform.images(),
                platform.metadata().tables(),
                (same, generation) -> new SnapshotDirectory(same, generation).revision());
        leased = new LeasedStore(
                store,
                node,
                platform.images(),
                Math.clamp(settings.deleteDelayMs() / 4, MIN_LEASE_PERIOD_MS, MAX_LEASE_PERIOD_MS));
        repeat("jofka-tier-check", () -> {
            store.check();
            leased.check();
        });
        BackupContext cluster = new BackupContext(
                platform,
                context.feature(Groups.class).coordinators(),
                context.feature(Queues.class).backups(),
                context.feature(Records.class).idempotency()::restore,
                BACKUP_THREADS);
        RestoreSources sources = sources(context.settings(), unchecked);
        copies = new SourceCopies(leased, cluster, sources);
        Executor readers = work -> Thread.ofVirtual().name("jofka-tier-read").start(work);
        reads = new StoreReads(
                copies,
                node,
                readers,
                Math.min(
                        settings.cacheBytes(),
                        node.memory().account(MemoryBudget.Part.REMOTE_CACHE).maxBytes()));
        reads.rebuildWith(new RebuiltManifests(unchecked, readers));
        context.broker().setRemoteStorage(reads, platform.metadata().remoteCommits());
        Uploader uploader = uploader(context, new RetainingStore(copies, cluster, readers));
        repeat("jofka-tier-tick", uploader::tick);
        Cuts cuts = new Cuts(cluster, context.feature(Transactions.class).holds());
        backups = new Backups(cuts, leased, reads::manifest, settings.schedule(context.settings()));
        Restores restores = new Restores(cluster, leased, sources);
        context.broker().addAppendCheck(restores::rejection);
        jobs = new StoreJobs(platform, leased);
        TierMetrics.register(platform, leased, jobs, uploader, settings.intervalMs());
        TierMetrics.register(node.metrics(), backups);
        serve(context.extensions(), new TierReport(platform, settings.url(), leased, jobs, uploader), cuts, restores);
    }

    private RestoreSources sources(Settings all, ObjectStore own) {
        SequencedMap<String, ObjectStore> stores = new LinkedHashMap<>(Map.of(settings.url(), own));
        if (!all.text(TierSettings.RESTORE_URL).isEmpty()) {
            stores.put(
                    all.text(TierSettings.RESTORE_URL),
                    new PooledStore(TierSettings.restoreSource(all), CALL_TIMEOUT, new SimpleMeterRegistry()));
        }
        stores.remove("");
        return new RestoreSources(stores);
    }

    private void saveRevision() {
        ClusterImage image = platform.images().current();
        long revision = image.table(TierTables.POINTERS).revision();
        if (revision != savedRevision.get()) {
            new SnapshotDirectory(leased, TierTables.generation(image).orElseThrow()).saveRevision(revision);
            savedRevision.set(revision);
        }
    }

    private Uploader uploader(FeatureContext context, ObjectStore retaining) {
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
                retaining,
                reads::manifest,
                platform.node(),
                uploads,
                LockSupport::parkNanos);
    }

    private void repeat(String name, Runnable step) {
        threads.add(new PeriodicThread(name, () -> {
            step.run();
            return TICK_MS;
        }));
    }

    private void serve(Extensions extensions, TierReport report, Cuts cuts, Restores restores) {
        platform.net()
                .serve(
                        TierReport.CALL,
                        (_, _) -> CompletableFuture.completedFuture(
                                report.localReport().toByteArray()));
        extensions.storeReadiness(report::isReady);
        extensions
                .provide(ClientCuts.class, new ClientCuts(cuts))
                .provide(Backups.class, backups)
                .provide(Restores.class, restores)
                .provide(TierReport.class, report);
    }

    @Override
    public void start() {
        boolean configured = !settings.url().isEmpty();
        if (configured) {
            try {
                store.generation();
            } catch (IOException | InterruptedException e) {
                LOGGER.log(System.Logger.Level.WARNING, "tiered storage starts later: " + e.getMessage());
            }
        }
        // a node without the setting must report that, and still apply retention
        platform.images().onChange((_, image) -> {
            if ((configured || TierTables.generation(image).isPresent()) && !running.getAndSet(true)) {
                jobs.repeat("revision", this::saveRevision);
                jobs.repeat("backup", backups::createIfDue);
                jobs.repeat("copy", () -> copies.copyAll(reads::manifest));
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
        jobs.close();
        backups.stop();
        threads.forEach(PeriodicThread::close);
        uploads.shutdown();
        leased.release();
    }
}
