package io.jofka.node.live.metrics;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.QuorumAdmin;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

/** Shows the nodes that are down, also if the collector of metrics no longer has their addresses. */
record FencedNodesGauge(int self, MetadataImages images, QuorumAdmin quorum) implements Collector {
    private static final String NAME = "jofka_node_fenced";

    @Override
    public MetricSnapshot collect() {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder()
                .name(NAME)
                .help("1 for each node that is fenced; only the active controller reports it");
        if (quorum.raftSummary().leader() == self) {
            images.current()
                    .nodes()
                    .forEach(node -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                            .labels(Labels.of("node_id", Integer.toString(node.id())))
                            .value(node.fenced() ? 1 : 0)
                            .build()));
        }
        return gauge.build();
    }
}
