package io.jofka.node.registry.typed;

import io.jofka.node.common.Meters;
import io.jofka.node.common.NodeContext;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Tells operators about records that do not fit their schema, as some clients show no reason. Thread-safe. */
final class RejectionReporter {
    private static final int MAX_TOPICS_A_MINUTE = 20;
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final NodeContext node;
    private final LongAdder records;
    private final Map<String, Long> reportedNanos = new HashMap<>();

    RejectionReporter(NodeContext node) {
        this.node = node;
        this.records = Meters.counter(
                node.metrics(), "jofka.schema.rejected.records", "Records that did not fit the schema of their topic");
    }

    void report(String topic, int count, String reason) {
        records.add(count);
        if (isDue(topic)) {
            node.events()
                    .publish(
                            "records.rejected",
                            "Topic " + topic + " rejected records. " + reason,
                            Map.of("topic", topic));
        }
    }

    private synchronized boolean isDue(String topic) {
        long now = node.clock().nanos();
        reportedNanos.values().removeIf(then -> now - then >= MINUTE_NANOS);
        return reportedNanos.size() < MAX_TOPICS_A_MINUTE && reportedNanos.putIfAbsent(topic, now) == null;
    }
}
