package io.jofka.node.controller.runtime;

import io.jofka.node.common.EventSink;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.MetadataRecord.PartitionChange;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Publishes changes of leaders and in-sync replicas: one event per partition for up to 100 changes, otherwise one event
 * with their number.
 */
record PartitionEvents(EventSink events) {
    private static final int MAX_INDIVIDUAL_EVENTS = 100;

    void committed(List<MetadataRecord> records, MetadataImage before, MetadataImage after) {
        List<PartitionChange> changes = records.stream()
                .filter(PartitionChange.class::isInstance)
                .map(PartitionChange.class::cast)
                .toList();
        if (changes.size() <= MAX_INDIVIDUAL_EVENTS) {
            changes.forEach(change -> publishChange(change, before, after));
        } else {
            events.publish(
                    "partitions.changed",
                    "Leaders or in-sync replicas of " + changes.size() + " partitions changed",
                    Map.of("partitions", changes.size()));
        }
    }

    private void publishChange(PartitionChange change, MetadataImage before, MetadataImage after) {
        Optional<PartitionImage> old = partition(before, change);
        Optional<PartitionImage> now = partition(after, change);
        if (old.isEmpty() || now.isEmpty()) {
            return;
        }
        String topic = after.topic(change.topicId()).map(TopicImage::name).orElse("");
        PartitionImage partition = now.get();
        String which = topic + "-" + change.partition();
        if (partition.leaderEpoch() != old.get().leaderEpoch()) {
            events.publish(
                    "partition.leader",
                    partition.leader() < 0
                            ? which + " has no leader"
                            : "Node " + partition.leader() + " leads " + which + " in epoch " + partition.leaderEpoch(),
                    Map.of(
                            "topic", topic,
                            "partition", change.partition(),
                            "leader", partition.leader(),
                            "before", old.get().leader(),
                            "epoch", partition.leaderEpoch()));
        }
        if (!partition.isr().equals(old.get().isr())) {
            events.publish(
                    "partition.isr",
                    "In-sync replicas of " + which + " changed from "
                            + old.get().isr() + " to " + partition.isr(),
                    Map.of(
                            "topic", topic,
                            "partition", change.partition(),
                            "isr", partition.isr().toString(),
                            "before", old.get().isr().toString()));
        }
    }

    private static Optional<PartitionImage> partition(MetadataImage image, PartitionChange change) {
        return image.topic(change.topicId()).flatMap(topic -> topic.partition(change.partition()));
    }
}
