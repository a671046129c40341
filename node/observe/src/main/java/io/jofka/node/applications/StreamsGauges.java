package io.jofka.node.applications;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Metrics of the applications whose members are connected to this node. They come and go, so nothing is registered for each. */
record StreamsGauges(Supplier<List<MemberSnapshot>> members) implements MultiCollector {
    private static final String MEMBERS = "jofka_streams_members";
    private static final String LAG = "jofka_streams_lag";
    private static final String ERRORS = "jofka_streams_errors";

    @Override
    public MetricSnapshots collect() {
        Map<String, List<MemberSnapshot>> all = members.get().stream()
                .collect(Collectors.groupingBy(MemberSnapshot::application, TreeMap::new, Collectors.toList()));
        return MetricSnapshots.of(
                gauge(MEMBERS, "Members of an application that are connected to this node", all, member -> 1),
                gauge(
                        LAG,
                        "Records that the members of an application have yet to handle",
                        all,
                        member -> member.report().steps().stream()
                                .mapToLong(step -> Objects.requireNonNullElse(step.lag(), 0L))
                                .sum()),
                gauge(
                        ERRORS,
                        "Records that failed since the members of an application began",
                        all,
                        member -> member.report().steps().stream()
                                .mapToLong(step -> step.errors())
                                .sum()));
    }

    private static GaugeSnapshot gauge(
            String name, String help, Map<String, List<MemberSnapshot>> all, ToLongFunction<MemberSnapshot> figure) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        all.forEach((application, members) -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(Labels.of("application", application))
                .value((double) members.stream().mapToLong(figure).sum())
                .build()));
        return gauge.build();
    }
}
