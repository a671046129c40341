package io.jofka.node.backup;

import io.jofka.node.backup.folder.Transfers;
import io.jofka.node.backup.machine.RestoreDecisions;
import io.jofka.node.backup.restore.BackupCatalog;
import io.jofka.node.backup.restore.HeldGroups;
import io.jofka.node.backup.restore.RestoreSources;
import io.jofka.node.backup.restore.Restores;
import io.jofka.node.backup.restore.SourceCopies;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.Backups;
import io.jofka.node.backup.save.Cuts;
import io.jofka.node.backup.save.RetainingStore;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.groups.Groups;
import io.jofka.node.queues.Queues;
import io.jofka.node.records.Records;
import io.jofka.node.registry.Registry;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.StoreJobs;
import io.jofka.node.tier.StoreSharing;
import io.jofka.node.tier.Tier;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.OwnStore;
import io.jofka.node.tier.store.PooledStore;
import io.jofka.node.tier.store.StoreIdentity;
import io.jofka.node.transactions.Transactions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Backups and restores. They use the store of tiered storage, or stores of their own. */
public final class BackupFeature implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(
            BackupSettings.ALL,
            List.of(BackupsResource.class, GenerationsResource.class),
            new RestoreDecisions(),
            BackupFeature::new);

    private static final int THREADS = 32;

    private final Tier tier;

    /** The same as that of tiering, unless the backups have their own. */
    private final OwnStore store;

    private final StoreJobs jobs;
    private final PeriodicThread check;
    private final Backups backups;

    private BackupFeature(FeatureContext context) {
        Settings settings = context.settings();
        tier = context.feature(Tier.class);
        store = BackupSettings.hasBackupStore(settings) ? openBackupStore(settings) : tier.store();
        jobs = isShared() ? tier.jobs() : tier.jobs().on(store.leased());
        check = Tier.periodic("jofka-backup-check", store::check);
        Queues queues = context.feature(Queues.class);
        BackupContext cluster = new BackupContext(
                context.platform(),
                context.feature(Groups.class).coordinators(),
                queues.backups(),
                context.feature(Records.class).idempotency()::restore,
                THREADS);
        Cuts cuts = new Cuts(cluster, context.feature(Transactions.class).holds());
        backups = new Backups(
                cuts,
                store.leased(),
                isShared() ? Optional.of(tier::manifest) : Optional.empty(),
                BackupSettings.schedule(settings, tier.settings().deleteDelayMs()));
        register(context.platform().node().metrics(), backups);
        BackupCatalog catalog = new BackupCatalog(cluster, store, sources(settings));
        tier.share(sharing(cluster, catalog.sources()));
        Restores restores = new Restores(catalog, tier.store().leased(), queues.scheduleImports()::restore);
        context.broker().addAppendCheck(restores::rejection);
        context.feature(Groups.class).holdBackConsumersOf(group -> HeldGroups.isHeld(cluster.currentImage(), group));
        context.extensions()
                .provide(Backups.class, backups)
                .provide(BackupCatalog.class, catalog)
                .provide(Restores.class, restores)
                .provide(
                        Transfers.class,
                        new Transfers(
                                cuts, restores, context.feature(Registry.class).imports()::tableOf));
    }

    private boolean isShared() {
        return store.equals(tier.store());
    }

    private OwnStore openBackupStore(Settings all) {
        String url = all.text(BackupSettings.BACKUP_URL);
        return tier.open(
                url,
                BackupSettings.storeOf(all, BackupSettings.BACKUP),
                StoreIdentity.ofBackups(url),
                new SimpleMeterRegistry());
    }

    private RestoreSources sources(Settings all) {
        SequencedMap<String, ObjectStore> stores = new LinkedHashMap<>();
        Stream.of(store, tier.store()).forEach(own -> stores.put(own.url(), own.unchecked()));
        if (!all.text(BackupSettings.RESTORE_URL).isEmpty()) {
            stores.put(
                    all.text(BackupSettings.RESTORE_URL),
                    new PooledStore(
                            BackupSettings.storeOf(all, BackupSettings.RESTORE),
                            Tier.CALL_TIMEOUT,
                            new SimpleMeterRegistry()));
        }
        stores.remove("");
        return new RestoreSources(stores);
    }

    /** Tiering reads restored objects from their source until they are copied, and deletes none that a backup names. */
    private StoreSharing sharing(BackupContext cluster, RestoreSources sources) {
        LeasedStore tiered = tier.store().leased();
        SourceCopies copies = new SourceCopies(tiered, cluster, sources);
        return new StoreSharing(
                new RetainingStore(
                        copies,
                        cluster,
                        work -> Thread.ofVirtual().name("jofka-tier-read").start(work)),
                () -> Optional.of("The restore is unfinished, so no backups are made. If it was interrupted, repeat it")
                        .filter(_ -> SavedImages.isHalfRestored(cluster.currentImage())),
                image -> SavedImages.lineage(image).getAncestorsMap().keySet(),
                () -> {
                    tier.jobs().repeat("cleanup", LeasedStore::isHeld, () -> backups.cleanUpIfDue(tiered));
                    tier.jobs().repeat("copy", LeasedStore::isReady, () -> copies.copyAll(tier::manifest));
                });
    }

    private static void register(MeterRegistry metrics, Backups backups) {
        Gauge.builder("jofka.backup.age.seconds", () -> backups.ageMs() / 1000.0)
                .description("Age of the last complete backup in the store; without one, the uptime of the node")
                .register(metrics);
        Gauge.builder("jofka.backup.interval.seconds", () -> backups.intervalMs() / 1000.0)
                .description("Time between scheduled backups; 0 without them")
                .register(metrics);
        Gauge.builder("jofka.backup.overdue", () -> backups.isOverdue() ? 1 : 0)
                .description("1 while a scheduled backup is overdue")
                .register(metrics);
    }

    @Override
    public void start() {
        if (!isShared()) {
            store.connect();
            jobs.repeat("cleanup", LeasedStore::isHeld, () -> backups.cleanUpIfDue(store.leased()));
            check.start();
        }
        if (!store.url().isEmpty()) {
            jobs.repeat("backup", LeasedStore::isReady, backups::createIfDue);
        }
    }

    @Override
    public void close() {
        tier.jobs().close();
        jobs.close();
        backups.stop();
        check.close();
        if (!isShared()) {
            store.leased().release();
        }
    }
}
