package io.jofka.sdk.consume;

import io.jofka.api.model.PartitionOffset;
import io.jofka.api.model.TopicOffsets;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.TaggedMeter;
import io.jofka.sdk.runtime.Threads;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reports the lag of each partition that a consumer has. It looks the end offsets up itself, because a consumer that is
 * stuck does not fetch. Thread-safe.
 */
public final class LagGauges {
    private static final int LOOKUP_INTERVAL_S = 5;

    private final Nodes nodes;
    private final Fetcher fetcher;
    private final ClientMetrics metrics;
    private final String group;
    private final boolean committedOnly;
    private final Function<PartitionName, OptionalLong> firstUnhandled;
    private final Map<PartitionName, Runnable> removals = new ConcurrentHashMap<>();
    private volatile Map<PartitionName, Long> ends = Map.of();
    private @Nullable Thread lookups;

    /** @param firstUnhandled is empty if all records of the partition that the fetcher has returned count as handled */
    public LagGauges(
            Nodes nodes,
            Fetcher fetcher,
            ClientMetrics metrics,
            String group,
            boolean committedOnly,
            Function<PartitionName, OptionalLong> firstUnhandled) {
        this.nodes = nodes;
        this.fetcher = fetcher;
        this.metrics = metrics;
        this.group = group;
        this.committedOnly = committedOnly;
        this.firstUnhandled = firstUnhandled;
    }

    /** Keeps a gauge for each of these partitions, and for no other. */
    @SuppressWarnings("ReferenceEquality")
    public synchronized void track(Set<PartitionName> partitions) {
        if (metrics == ClientMetrics.NONE || group.isEmpty()) {
            return;
        }
        removals.forEach((partition, removal) -> {
            if (!partitions.contains(partition)) {
                removals.remove(partition);
                removal.run();
            }
        });
        partitions.forEach(partition -> removals.computeIfAbsent(partition, this::register));
        if (removals.isEmpty() && lookups != null) {
            lookups.interrupt();
            lookups = null;
        } else if (!removals.isEmpty() && lookups == null) {
            lookups = Threads.virtual("jofka-lag", this::lookUpEnds);
            lookups.start();
        }
    }

    private Runnable register(PartitionName partition) {
        Map<String, String> tags = Map.of(
                "group", group, "topic", partition.topic(), "partition", Integer.toString(partition.partition()));
        return metrics.gauge(TaggedMeter.GROUP_LAG, tags, () -> lag(partition));
    }

    private double lag(PartitionName partition) {
        OptionalLong unhandled = firstUnhandled.apply(partition);
        return fetcher.withBuffer(buffer -> {
            long end = buffer.has(partition) ? Math.max(buffer.end(partition), ends.getOrDefault(partition, -1L)) : -1;
            return end < 0 ? Double.NaN : (double) Math.max(0, end - unhandled.orElse(buffer.position(partition)));
        });
    }

    private void lookUpEnds() {
        try {
            while (!nodes.isClosed()) {
                TimeUnit.SECONDS.sleep(LOOKUP_INTERVAL_S);
                Map<PartitionName, Long> found = new HashMap<>(ends);
                found.keySet().retainAll(removals.keySet());
                removals.keySet().stream().map(PartitionName::topic).distinct().forEach(topic -> lookUp(topic, found));
                ends = found;
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void lookUp(String topic, Map<PartitionName, Long> found) {
        HttpRequest request = HttpRequest.get("/api/v1/topics/" + HttpRequest.encoded(topic) + "/offsets?isolation="
                + (committedOnly ? "readCommitted" : "readUncommitted"));
        try {
            for (PartitionOffset end :
                    nodes.call(request).as(TopicOffsets.class).offsets()) {
                Long offset = end.offset();
                if (offset != null) {
                    found.put(new PartitionName(topic, end.partition()), offset);
                }
            }
        } catch (JofkaException | IllegalStateException unavailable) {
            // the last known ends stay; fetches report the outage
        }
    }
}
