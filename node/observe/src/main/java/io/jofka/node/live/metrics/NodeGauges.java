package io.jofka.node.live.metrics;

import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.ReplicaDescriptions.LogDirectory;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.metadata.EffectiveConfigs;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * What alerts and dashboards need beyond the counters of each layer: the state of partitions and groups, the node's
 * disk and version. Everything is read from memory when it is scraped, except for the size of the disk.
 *
 * @param replicas those on this node
 */
public record NodeGauges(
        int self,
        MetadataImages images,
        EffectiveConfigs configs,
        QuorumAdmin quorum,
        ReplicaDescriptions replicas,
        Supplier<List<TopicLag>> lags) {

    /** Call once for each registry. */
    public void register(PrometheusMeterRegistry metrics, String version) {
        PrometheusRegistry collectors = metrics.getPrometheusRegistry();
        collectors.register(new PartitionStateGauge(self, images, configs, quorum));
        collectors.register(new FencedNodesGauge(self, images, quorum));
        collectors.register(new GroupLagGauge(lags));
        // Micrometer removes the suffix "_info" from gauges
        Info build = Info.builder()
                .name("jofka_build_info")
                .help("Version of this node; the value is always 1")
                .labelNames("version")
                .register(collectors);
        build.setLabelValues(version);
        Gauge.builder(
                        "jofka.controller.active",
                        quorum,
                        admin -> admin.raftSummary().leader() == self ? 1 : 0)
                .description("1 on the node that is the active controller")
                .strongReference(true)
                .register(metrics);
        disk(metrics, "jofka.disk.free", "Free space on the disk of the data folder", LogDirectory::usableBytes);
        disk(metrics, "jofka.disk.total", "Size of the disk of the data folder", LogDirectory::totalBytes);
        Gauge.builder("jofka.disk.low", replicas, node -> isLow(node.directories()))
                .description("1 while the disk of the data folder is low on space")
                .strongReference(true)
                .register(metrics);
    }

    private static double isLow(List<LogDirectory> directories) {
        return switch (DiskState.of(
                bytes(directories, LogDirectory::usableBytes), bytes(directories, LogDirectory::totalBytes))) {
            case UNKNOWN -> Double.NaN;
            case OK -> 0;
            case LOW, CRITICAL -> 1;
        };
    }

    private void disk(MeterRegistry metrics, String name, String description, ToLongFunction<LogDirectory> bytes) {
        Gauge.builder(name, replicas, node -> bytes(node.directories(), bytes))
                .description(description)
                .baseUnit("bytes")
                .strongReference(true)
                .register(metrics);
    }

    /** Unknown if the size of a disk cannot be read, since 0 would mean that it is full. */
    private static double bytes(List<LogDirectory> directories, ToLongFunction<LogDirectory> bytes) {
        return directories.stream().allMatch(directory -> directory.totalBytes() > 0)
                ? directories.stream().mapToLong(bytes).sum()
                : Double.NaN;
    }
}
