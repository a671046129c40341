package io.jofka.node.live.monitor;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.live.metrics.ClusterStats;
import io.jofka.node.live.metrics.LagMeter;
import io.jofka.node.live.metrics.TopicMeter;
import io.jofka.node.live.proto.NodeStats;
import io.jofka.node.metadata.ClusterImage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Measures every few seconds what this node leads and coordinates, for all nodes. Has its own thread. */
public final class StatsCollector implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(StatsCollector.class.getName());
    private static final int FIRST_MS = 1_000;
    private static final int EVERY_MS = 5_000;

    private final int self;
    private final MetadataImages images;
    private final TopicMeter topics;
    private final LagMeter lags;
    private final NodeReportServer reports;
    private final ClusterStats stats;
    private final ScheduledExecutorService owner = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("jofka-live-stats").factory());

    public StatsCollector(
            int self,
            MetadataImages images,
            TopicMeter topics,
            LagMeter lags,
            NodeReportServer reports,
            ClusterStats stats) {
        this.self = self;
        this.images = images;
        this.topics = topics;
        this.lags = lags;
        this.reports = reports;
        this.stats = stats;
    }

    public void start() {
        ScheduledFuture<?> _ = owner.scheduleWithFixedDelay(this::measure, FIRST_MS, EVERY_MS, TimeUnit.MILLISECONDS);
    }

    private void measure() {
        try {
            ClusterImage image = images.current();
            NodeStats.Builder measured = NodeStats.newBuilder().addAllTopics(topics.measure(image));
            lags.measure(image, measured);
            NodeStats taken = measured.build();
            reports.stats(taken);
            stats.update(self, taken);
            stats.recordLags(image);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.ERROR, "failed to measure topics and groups; retrying", e);
        }
    }

    @Override
    public void close() {
        owner.shutdownNow();
    }
}
