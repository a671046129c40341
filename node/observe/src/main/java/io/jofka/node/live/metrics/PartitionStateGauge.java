package io.jofka.node.live.metrics;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

/**
 * Partitions by state as {@code jofka_partitions}, counted in one pass for each scrape. A partition is counted by its
 * leader, and by the active controller if it has none, so the sum over all nodes is the number in the cluster.
 */
record PartitionStateGauge(int self, MetadataImages images, EffectiveConfigs configs, QuorumAdmin quorum)
        implements Collector {
    private static final String NAME = "jofka_partitions";
    private static final ConfigKey MIN_ISR =
            TopicConfigKeys.table().key("min.insync.replicas").orElseThrow();

    @Override
    public MetricSnapshot collect() {
        ClusterImage image = images.current();
        boolean controls = quorum.raftSummary().leader() == self;
        int led = 0;
        int offline = 0;
        int underReplicated = 0;
        int underMinIsr = 0;
        int singleReplica = 0;
        boolean couldReplicate =
                image.nodes().stream().filter(NodeImage::broker).count() > 1;
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.leader() < 0) {
                    offline += controls ? 1 : 0;
                } else if (partition.leader() == self) {
                    led++;
                    singleReplica += couldReplicate && partition.replicas().size() == 1 ? 1 : 0;
                    if (partition.isr().size() < partition.replicas().size()) {
                        underReplicated++;
                        underMinIsr += rejectsWrites(image, topic, partition) ? 1 : 0;
                    }
                }
            }
        }
        return GaugeSnapshot.builder()
                .name(NAME)
                .help(
                        "Partitions that this node leads, and those of them with too few in-sync replicas, or with a single replica although there are several brokers."
                                + " The active controller counts partitions without a leader as offline")
                .dataPoint(point("led", led))
                .dataPoint(point("offline", offline))
                .dataPoint(point("under_replicated", underReplicated))
                .dataPoint(point("under_min_isr", underMinIsr))
                .dataPoint(point("single_replica", singleReplica))
                .build();
    }

    /** Whether {@code acks=all} fails. Counts as the leader does, which never requires more replicas than there are. */
    private boolean rejectsWrites(ClusterImage image, TopicImage topic, PartitionImage partition) {
        int has = partition.replicas().size() - partition.adding().size();
        int required = Integer.parseInt(
                configs.topicValue(image, topic.configs(), MIN_ISR).strip());
        return partition.isr().size() < Math.min(required, has);
    }

    private static GaugeDataPointSnapshot point(String state, int partitions) {
        return GaugeDataPointSnapshot.builder()
                .labels(Labels.of("state", state))
                .value(partitions)
                .build();
    }
}
