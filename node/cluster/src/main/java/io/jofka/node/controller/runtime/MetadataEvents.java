package io.jofka.node.controller.runtime;

import io.jofka.node.common.EventSink;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.TopicImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Publishes an event for each change in the committed records. Runs on the controller's loop. */
record MetadataEvents(EventSink events) {

    void leader(int leader, int term) {
        String message = leader < 0
                ? "No active controller in term " + term
                : "Node " + leader + " is the controller in term " + term;
        events.publish("raft.leader", message, Map.of("node", leader, "term", term));
    }

    void snapshot(long index, int term, long tookMs) {
        events.publish(
                "raft.snapshot",
                "Metadata snapshot written up to index " + index,
                Map.of("index", index, "term", term, "tookMs", tookMs));
    }

    void damaged(String message, String detail) {
        events.publish("metadata.damaged", message, Map.of("detail", detail));
    }

    void snapshotFailed(long index, String why) {
        events.publish(
                "raft.snapshot-failed",
                "Metadata snapshot up to index " + index + " failed: " + why,
                Map.of("index", index));
    }

    /** Publishes one event for each change of interest to an operator. New partitions are reported with their topic. */
    void committed(List<MetadataRecord> records, MetadataImage before, MetadataImage after) {
        Map<UUID, Integer> grown = new LinkedHashMap<>();
        for (MetadataRecord metadata : records) {
            switch (metadata) {
                case MetadataRecord.Topic topic -> created(topic, after);
                case MetadataRecord.RemoveTopic topic -> deleted(topic.id(), before);
                case MetadataRecord.Partition partition -> {
                    if (before.topic(partition.topicId())
                            .filter(topic -> topic.partition(
                                            partition.partition().partition())
                                    .isEmpty())
                            .isPresent()) {
                        grown.merge(partition.topicId(), 1, Integer::sum);
                    }
                }
                case MetadataRecord.TopicConfig config -> configured(config, before, after);
                case MetadataRecord.NodeConfig config
                when config.node().startsWith(BalanceState.NAME)
                        && !config.entries().containsKey(BalanceState.MODE) -> {
                    // mostly part of a change that has its own event
                }
                case MetadataRecord.NodeConfig config -> {
                    NamedConfigs.Owner owner = NamedConfigs.owner(config.node());
                    events.publish(
                            "config.changed",
                            "The configuration of " + owner + " was changed",
                            Map.of("resource", owner.type(), "name", owner.name(), "keys", keys(config.entries())));
                }
                case MetadataRecord.NodeRegistered registered ->
                    events.publish(
                            "node.registered",
                            "Node " + registered.node().id() + " was registered",
                            Map.of("node", registered.node().id()));
                case MetadataRecord.NodeChange change -> changed(change, before);
                case MetadataRecord.RemoveNode gone ->
                    events.publish(
                            "node.removed",
                            "Node " + gone.id() + " was removed from the cluster",
                            Map.of("node", gone.id()));
                case MetadataRecord.Cluster cluster ->
                    events.publish(
                            "cluster.named",
                            "Cluster " + cluster.clusterId() + " was created",
                            Map.of("clusterId", cluster.clusterId()));
                case MetadataRecord.PartitionChange _,
                        MetadataRecord.ProducerIdBlock _,
                        MetadataRecord.UserCredential _,
                        MetadataRecord.RemoveUserCredential _,
                        MetadataRecord.UserSeed _,
                        MetadataRecord.Acl _,
                        MetadataRecord.RemoveAcl _,
                        MetadataRecord.Quota _,
                        MetadataRecord.SessionKey _,
                        MetadataRecord.TableChange _,
                        MetadataRecord.Feature _ -> {
                    // partitions, users, ACLs and quotas are reported below, the others are of no interest
                }
            }
        }
        new PartitionEvents(events).committed(records, before, after);
        new AccessEvents(events).committed(records, before, after);
        grown.forEach((id, more) -> after.topic(id)
                .ifPresent(topic -> events.publish(
                        "topic.grown",
                        "Topic " + topic.name() + " now has "
                                + topic.partitions().size() + " partitions",
                        Map.of(
                                "topic",
                                topic.name(),
                                "partitions",
                                topic.partitions().size(),
                                "added",
                                more))));
    }

    /** The topic that a record belongs to, if any. */
    static Optional<UUID> topic(MetadataRecord metadata) {
        return switch (metadata) {
            case MetadataRecord.Topic topic -> Optional.of(topic.id());
            case MetadataRecord.RemoveTopic topic -> Optional.of(topic.id());
            case MetadataRecord.Partition partition -> Optional.of(partition.topicId());
            case MetadataRecord.PartitionChange change -> Optional.of(change.topicId());
            case MetadataRecord.TopicConfig config -> Optional.of(config.topicId());
            default -> Optional.empty();
        };
    }

    private void changed(MetadataRecord.NodeChange change, MetadataImage before) {
        boolean wasFenced = before.node(change.id()).map(NodeImage::fenced).orElse(true);
        if (wasFenced != change.fenced()) {
            events.publish(
                    change.fenced() ? "node.fenced" : "node.unfenced",
                    "Node " + change.id() + (change.fenced() ? " is offline" : " is online"),
                    Map.of("node", change.id()));
        } else if (change.decommissioning()) {
            events.publish(
                    "node.decommissioning",
                    "Node " + change.id() + " is being decommissioned: its replicas are moving to other nodes",
                    Map.of("node", change.id()));
        } else {
            events.publish(
                    change.draining() ? "node.draining" : "node.resumed",
                    "Node " + change.id() + (change.draining() ? " is draining" : " is no longer draining"),
                    Map.of("node", change.id()));
        }
    }

    private void created(MetadataRecord.Topic topic, MetadataImage after) {
        int partitions =
                after.topic(topic.id()).map(image -> image.partitions().size()).orElse(0);
        events.publish(
                "topic.created",
                "Topic " + topic.name() + " was created with " + partitions
                        + (partitions == 1 ? " partition" : " partitions"),
                Map.of("topic", topic.name(), "id", topic.id().toString(), "partitions", partitions));
    }

    private void deleted(UUID id, MetadataImage before) {
        Optional<TopicImage> topic = before.topic(id);
        topic.ifPresent(gone -> events.publish(
                "topic.deleted",
                "Topic " + gone.name() + " was deleted",
                Map.of("topic", gone.name(), "id", id.toString())));
    }

    private void configured(MetadataRecord.TopicConfig config, MetadataImage before, MetadataImage after) {
        if (before.topic(config.topicId()).isPresent()) {
            after.topic(config.topicId())
                    .ifPresent(topic -> events.publish(
                            "config.changed",
                            "The configuration of topic " + topic.name() + " was changed",
                            Map.of("resource", "topic", "name", topic.name(), "keys", keys(config.entries()))));
        }
    }

    private static String keys(Map<String, Optional<String>> entries) {
        return String.join(", ", entries.keySet().stream().sorted().toList());
    }
}
