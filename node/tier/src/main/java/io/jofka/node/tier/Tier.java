package io.jofka.node.tier;

import io.jofka.node.broker.replica.BrokerConfig;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.groups.Groups;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.read.StoreReads;
import io.jofka.node.tier.restore.Recovery;
import io.jofka.node.tier.restore.RecoveryResource;
import io.jofka.node.tier.store.CheckedStore;
import io.jofka.node.tier.store.PooledStore;
import io.jofka.node.tier.upload.UploadSettings;
import io.jofka.node.tier.upload.Uploader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Tiered storage. Its threads start once the cluster has a store. */
public final class Tier implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(TierSettings.ALL, Tier::new);

    private static final System.Logger LOGGER = System.getLogger(Tier.class.getName());
    private static final Duration CALL_LIMIT = Duration.ofMinutes(1);
    private static final int TICK_MS = 500;

    private final Platform platform;
    private final TierSettings settings;
    private final CheckedStore store;
    private final Recovery recovery;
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

    private Tier(FeatureContext context) {
        platform = context.platform();
        settings = TierSettings.of(context.settings());
        NodeContext node = platform.node();
        store = new CheckedStore(
                new PooledStore(settings.store(), CALL_LIMIT, node.metrics()),
                settings.isFolder(),
                node,
                platform.images(),
                platform.metadata().tables(),
                Recovery::storedRevision);
        recovery =
                new Recovery(platform, context.feature(Groups.class).coordinators(), store, settings.deleteDelayMs());
        context.extensions().resources(() -> List.of(new RecoveryResource(platform, settings.url(), recovery)));
        repeat("jofka-tier-check", store::check);
        StoreReads reads = new StoreReads(
                store, node, work -> Thread.ofVirtual().name("jofka-tier-read").start(work), settings.cacheBytes());
        context.broker().tiering(reads, platform.metadata().remoteCommits());
        Uploader uploader = uploader(context, reads);
        repeat("jofka-tier-tick", uploader::tick);
        TierMetrics.register(platform, store, recovery, uploader, settings.intervalMs());
        serve(context.extensions(), new TierReport(platform, settings.url(), store, recovery, uploader));
    }

    private Uploader uploader(FeatureContext context, StoreReads reads) {
        return new Uploader(
                UploadSettings.of(
                        settings.intervalMs(),
                        settings.deleteDelayMs(),
                        settings.uploadRate(),
                        BrokerConfig.defaults().maxProducers(),
                        context.settings().number("jofka.log.producer-expiry")),
                new Uploader.Cluster(
                        platform.images()::current,
                        context.broker()::tieredLeaders,
                        platform.metadata().remoteCommits(),
                        platform.metadata().tables()),
                store,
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

    private void serve(Extensions extensions, TierReport report) {
        platform.net()
                .serve(
                        TierReport.CALL,
                        (_, _) -> CompletableFuture.completedFuture(report.own().toByteArray()));
        extensions.storeReadiness(report::isReady);
        extensions.resources(() -> List.of(new TierResource(report)));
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
                recovery.start();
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
        recovery.close();
        threads.forEach(PeriodicThread::close);
        uploads.shutdown();
    }
}
