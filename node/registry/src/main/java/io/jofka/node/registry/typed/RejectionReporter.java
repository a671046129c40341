package io.jofka.node.registry.typed;

import io.jofka.node.common.Meters;
import io.jofka.node.common.NodeContext;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Tells operators about records that do not fit their schema, as some clients show no reason, or its newest version. Thread-safe. */
final class RejectionReporter {
    private static final int MAX_TOPICS = 20;
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final NodeContext node;
    private final LongAdder records;
    private final Map<String, Long> oldVersionNanos = new HashMap<>();
    private final Map<String, Long> reportedNanos = new HashMap<>();

    RejectionReporter(NodeContext node) {
        this.node = node;
        this.records = Meters.counter(
                node.metrics(), "jofka.schema.rejected.records", "Records that did not fit the schema of their topic");
    }

    void report(String topic, int count, String reason) {
        records.add(count);
        if (isDue(reportedNanos, topic, MINUTE_NANOS)) {
            node.events()
                    .publish(
                            "records.rejected",
                            "Topic " + topic + " rejected records. " + reason,
                            Map.of("topic", topic, "reason", reason));
        }
    }

    void reportOldVersion(String topic, int schemaId) {
        if (isDue(oldVersionNanos, topic, 10 * MINUTE_NANOS)) {
            node.events()
                    .publish(
                            "records.old-version",
                            "Topic " + topic + " stores posts with the older schema " + schemaId
                                    + ", because a newer version would give them other types, field numbers or defaults. To apply it, set schema.value.version=latest.",
                            Map.of("topic", topic, "schemaId", schemaId));
        }
    }

    private synchronized boolean isDue(Map<String, Long> lastNanos, String topic, long intervalNanos) {
        long now = node.clock().nanos();
        lastNanos.values().removeIf(then -> now - then >= intervalNanos);
        return lastNanos.size() < MAX_TOPICS && lastNanos.putIfAbsent(topic, now) == null;
    }
}
