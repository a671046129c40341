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
import io.jofka.node.registry.Registry;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.backup.Backups;
import io.jofka.node.tier.backup.Cuts;
import io.jofka.node.tier.backup.RetainingStore;
import io.jofka.node.tier.folder.Transfers;
import io.jofka.node.tier.machine.TierRules;
import io.jofka.node.tier.read.RebuiltManifests;
import io.jofka.node.tier.read.StoreReads;
import io.jofka.node.tier.restore.BackupCatalog;
import io.jofka.node.tier.restore.RestoreSources;
import io.jofka.node.tier.restore.Restores;
import io.jofka.node.tier.restore.SnapshotDirectory;
import io.jofka.node.tier.restore.SourceCopies;
import io.jofka.node.tier.store.BlockingStore;
import io.jofka.node.tier.store.CheckedStore;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.OwnStore;
import io.jofka.node.tier.store.PooledStore;
import io.jofka.node.tier.store.StoreIdentity;
import io.jofka.node.tier.upload.UploadSettings;
import io.jofka.node.tier.upload.Uploader;
import io.jofka.node.transactions.Transactions;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tiered storage and backups. Its threads start once the cluster has a store. */
public final class Tier implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(
            TierSettings.ALL, List.of(BackupsResource.class, TierResource.class), new TierRules(), Tier::new);

    private static final System.Logger LOGGER = System.getLogger(Tier.class.getName());
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
    private static final int TICK_MS = 500;
    private static final int BACKUP_THREADS = 32;
    private static final long MIN_LEASE_PERIOD_MS = 1_000;
    private static final long MAX_LEASE_PERIOD_MS = 10_000;

    private final Platform platform;
    private final TierSettings settings;
    private final OwnStore tierStore;

    /** The same as that of tiering, unless the backups have their own. */
    private final OwnStore backupStore;

    private final SourceCopies copies;
    private final StoreReads reads;
    private final Backups backups;
    private final StoreJobs tierJobs;
    private final StoreJobs backupJobs;
    private final PeriodicThread backupCheck;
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

    private Tier(FeatureContext context) {
        platform = context.platform();
        settings = TierSettings.of(context.settings());
        NodeContext node = platform.node();
        tierStore =
                open(settings.url(), settings.store(), StoreIdentity.ofTiering(settings.isDirectory()), node.metrics());
        backupStore = settings.hasBackupStore(context.settings()) ? openBackupStore(context.settings()) : tierStore;
        repeat("jofka-tier-check", tierStore::check);
        backupCheck = periodic("jofka-backup-check", backupStore::check);
        BackupContext cluster = new BackupContext(
                platform,
                context.feature(Groups.class).coordinators(),
                context.feature(Queues.class).backups(),
                context.feature(Records.class).idempotency()::restore,
                BACKUP_THREADS);
        RestoreSources sources = sources(context.settings());
        copies = new SourceCopies(tierStore.leased(), cluster, sources);
        Executor readers = work -> Thread.ofVirtual().name("jofka-tier-read").start(work);
        reads = new StoreReads(
                copies,
                node,
                readers,
                Math.min(
                        settings.cacheBytes(),
                        node.memory().account(MemoryBudget.Part.REMOTE_CACHE).maxBytes()));
        reads.rebuildWith(new RebuiltManifests(tierStore.unchecked(), readers));
        context.broker().setRemoteStorage(reads, platform.metadata().remoteCommits());
        Uploader uploader = uploader(context, new RetainingStore(copies, cluster, readers));
        repeat("jofka-tier-tick", uploader::tick);
        Cuts cuts = new Cuts(cluster, context.feature(Transactions.class).holds());
        backups = new Backups(
                cuts,
                backupStore.leased(),
                isShared() ? Optional.of(reads::manifest) : Optional.empty(),
                settings.schedule(context.settings()));
        LongAdder failures = TierMetrics.jobFailures(node.metrics());
        tierJobs = new StoreJobs(platform, tierStore.leased(), failures);
        backupJobs = isShared() ? tierJobs : new StoreJobs(platform, backupStore.leased(), failures);
        TierMetrics.register(platform, tierStore.leased(), tierJobs, uploader, settings.intervalMs());
        TierMetrics.register(node.metrics(), backups);
        serve(
                context,
                new TierReport(platform, settings.url(), tierStore.leased(), tierJobs, uploader),
                cuts,
                new BackupCatalog(cluster, backupStore, sources));
    }

    private boolean isShared() {
        return backupStore.equals(tierStore);
    }

    private OwnStore open(String url, Supplier<BlockingStore> store, StoreIdentity identity, MeterRegistry metrics) {
        ObjectStore unchecked = new PooledStore(store, CALL_TIMEOUT, metrics);
        CheckedStore checked = new CheckedStore(
                unchecked,
                identity,
                platform.node(),
                platform.images(),
                platform.metadata().tables(),
                (same, generation) -> new SnapshotDirectory(same, generation).revision());
        long leasePeriodMs = Math.clamp(settings.deleteDelayMs() / 4, MIN_LEASE_PERIOD_MS, MAX_LEASE_PERIOD_MS);
        return new OwnStore(url, unchecked, checked, new LeasedStore(checked, platform.node(), leasePeriodMs));
    }

    private OwnStore openBackupStore(Settings all) {
        String url = all.text(TierSettings.BACKUP_URL);
        return open(
                url,
                TierSettings.storeOf(all, TierSettings.BACKUP),
                StoreIdentity.ofBackups(url),
                new SimpleMeterRegistry());
    }

    private RestoreSources sources(Settings all) {
        SequencedMap<String, ObjectStore> stores = new LinkedHashMap<>();
        Stream.of(backupStore, tierStore).forEach(own -> stores.put(own.url(), own.unchecked()));
        if (!all.text(TierSettings.RESTORE_URL).isEmpty()) {
            stores.put(
                    all.text(TierSettings.RESTORE_URL),
                    new PooledStore(
                            TierSettings.storeOf(all, TierSettings.RESTORE), CALL_TIMEOUT, new SimpleMeterRegistry()));
        }
        stores.remove("");
        return new RestoreSources(stores);
    }

    private void saveRevision() {
        ClusterImage image = platform.images().current();
        long revision = image.table(TierTables.POINTERS).revision();
        if (revision != savedRevision.get()) {
            new SnapshotDirectory(
                            tierStore.leased(), TierTables.generation(image).orElseThrow())
                    .saveRevision(revision);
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
        threads.add(periodic(name, step));
    }

    private static PeriodicThread periodic(String name, Runnable step) {
        return new PeriodicThread(name, () -> {
            step.run();
            return TICK_MS;
        });
    }

    private void serve(FeatureContext context, TierReport report, Cuts cuts, BackupCatalog catalog) {
        Restores restores = new Restores(
                catalog, tierStore.leased(), context.feature(Queues.class).scheduleImports()::restore);
        context.broker().addAppendCheck(restores::rejection);
        platform.net()
                .serve(
                        TierReport.CALL,
                        (_, _) -> CompletableFuture.completedFuture(
                                report.localReport().toByteArray()));
        context.extensions().storeReadiness(report::isReady);
        context.extensions()
                
                .provide(Backups.class, backups)
                .provide(BackupCatalog.class, catalog)
                .provide(Restores.class, restores)
                .provide(
                        Transfers.class,
                        new Transfers(
                                cuts, restores, context.feature(Registry.class).imports()::tableOf))
                .provide(TierReport.class, report);
    }

    @Override
    public void start() {
        for (OwnStore store : List.of(tierStore, backupStore)) {
            try {
                if (!store.url().isEmpty()) {
                    store.checked().generation();
                }
            } catch (IOException | InterruptedException e) {
                LOGGER.log(System.Logger.Level.WARNING, "the node uses " + store.url() + " later: " + e.getMessage());
            }
        }
        if (!backupStore.url().isEmpty()) {
            backupJobs.repeat("backup", LeasedStore::isReady, backups::createIfDue);
        }
        if (!isShared()) {
            backupJobs.repeat("cleanup", LeasedStore::isHeld, () -> backups.cleanUpIfDue(backupStore.leased()));
            backupCheck.start();
        }
        // a node without the setting must report that, and still apply retention
        platform.images().onChange((_, image) -> {
            if ((!settings.url().isEmpty() || TierTables.generation(image).isPresent()) && !isTiering.getAndSet(true)) {
                tierJobs.repeat("revision", LeasedStore::isReady, this::saveRevision);
                tierJobs.repeat("cleanup", LeasedStore::isHeld, () -> backups.cleanUpIfDue(tierStore.leased()));
                tierJobs.repeat("copy", LeasedStore::isReady, () -> copies.copyAll(reads::manifest));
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
        backupJobs.close();
        backups.stop();
        threads.forEach(PeriodicThread::close);
        backupCheck.close();
        uploads.shutdown();
        tierStore.leased().release();
        backupStore.leased().release();
    }
}
