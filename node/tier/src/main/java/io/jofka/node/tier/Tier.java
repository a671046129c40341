package io.jofka.node.tier;

import io.jofka.node.common.Meters;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.store.CheckedStore;
import io.jofka.node.tier.store.PooledStore;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tiered storage. Its threads start once the cluster has a store. */
public final class Tier implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(TierSettings.ALL, Tier::new);

    private static final System.Logger LOGGER = System.getLogger(Tier.class.getName());
    private static final Duration CALL_LIMIT = Duration.ofMinutes(1);
    private static final int TICK_MS = 500;

    private final Platform platform;
    private final TierSettings settings;
    private final CheckedStore store;
    private final List<PeriodicThread> threads = new ArrayList<>();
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
                platform.metadata().tables());
        repeat("jofka-tier-check", store::check);
        serve(context.extensions(), new TierReport(platform, settings.url(), store, () -> 0));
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
        extensions.resources(() -> List.of(new TierResource(report)));
        MeterRegistry metrics = platform.node().metrics();
        Meters.gauge(
                metrics,
                "jofka.tier.store.failing",
                "1 while this node cannot use the cluster's object store",
                store,
                checked -> checked.problem().isPresent() ? 1 : 0);
        Meters.gauge(
                metrics,
                "jofka.tier.remote.bytes",
                "Size of the cluster's records in the object store",
                platform.images(),
                images -> (double) TierReport.remoteBytes(images.current()));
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
        threads.forEach(PeriodicThread::close);
    }
}
