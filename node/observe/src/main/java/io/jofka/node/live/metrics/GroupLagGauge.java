package io.jofka.node.live.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.function.Supplier;

/** The last measured lags as {@code jofka_group_lag}. Groups and topics come and go, so nothing is registered for each. */
record GroupLagGauge(Supplier<List<TopicLag>> lags) implements Collector {
    private static final String NAME = "jofka_group_lag";

    @Override
    public MetricSnapshot collect() {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder()
                .name(NAME)
                .help("Records that a group has not committed yet, for the groups that this node coordinates");
        for (TopicLag lag : lags.get()) {
            gauge.dataPoint(GaugeDataPointSnapshot.builder()
                    .labels(Labels.of("group", lag.group(), "topic", lag.topic()))
                    .value((double) lag.lag())
                    .build());
        }
        return gauge.build();
    }
}
