package io.jofka.node.metadata.decide;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Three or more replicas mean {@code min.insync.replicas=2}, unless the topic or the cluster sets a value. The value is stored
 * with the topic, so that all nodes of any release agree on it, and a topic that has had three replicas and another minimum keeps
 * it. Pure.
 */
public record MinInSyncDefault(EffectiveConfigs defaults) {
    private static final String KEY = WeakestSettings.MIN_INSYNC_REPLICAS;
    private static final String VALUE = "2";
    private static final int REPLICAS = 3;

    /** The configurations of a new topic with this many replicas. */
    public Map<String, String> complete(ClusterImage image, Map<String, String> configs, int replicas) {
        if (replicas < REPLICAS || configs.containsKey(KEY) || defaults.isSet(image, KEY)) {
            return configs;
        }
        Map<String, String> completed = new HashMap<>(configs);
        completed.put(KEY, VALUE);
        return Map.copyOf(completed);
    }

    /** The new configurations of a topic, whose own minimum may have been removed. */
    Map<String, String> afterChange(ClusterImage image, TopicImage topic, Map<String, String> after) {
        return topic.configs().containsKey(KEY) ? complete(image, after, mostReplicas(topic)) : after;
    }

    /** The records for the topics that have relied on the default of the cluster, which is being removed. */
    static List<MetadataRecord> withoutClusterDefault(ClusterImage image) {
        return image.topics().stream()
                .filter(topic -> !topic.configs().containsKey(KEY) && mostReplicas(topic) >= REPLICAS)
                .map(MinInSyncDefault::record)
                .toList();
    }

    /** Adds the minimum of the topics to which the decision gives a third replica. */
    <A> Decision<A> afterMoves(ClusterImage image, Decision<A> decision) {
        Map<UUID, Set<Integer>> grown = new LinkedHashMap<>();
        for (MetadataRecord record : decision.records()) {
            if (record instanceof MetadataRecord.PartitionChange change && addsThirdReplica(image, change)) {
                grown.computeIfAbsent(change.topicId(), _ -> new HashSet<>()).add(change.partition());
            }
        }
        if (grown.isEmpty()) {
            return decision;
        }
        List<MetadataRecord> records = new ArrayList<>(decision.records());
        grown.forEach((id, partitions) -> image.topic(id)
                .filter(topic -> isDue(image, topic, partitions))
                .ifPresent(topic -> records.add(record(topic))));
        return new Decision<>(records, decision.response(), decision.unfinished());
    }

    private static boolean addsThirdReplica(ClusterImage image, MetadataRecord.PartitionChange change) {
        return image.partition(new TopicPartition(change.topicId(), change.partition()))
                .filter(old -> replicas(old) < REPLICAS
                        && change.adding().orElse(old.adding()).isEmpty()
                        && change.replicas().orElse(old.replicas()).size() >= REPLICAS)
                .isPresent();
    }

    /** An internal topic of a small cluster was created with the minimum 1. It waits for all partitions, since all clients need it. */
    private boolean isDue(ClusterImage image, TopicImage topic, Set<Integer> grown) {
        String own = topic.configs().get(KEY);
        if (topic.internal() && "1".equals(own)) {
            return topic.partitions().stream()
                    .allMatch(partition -> grown.contains(partition.partition()) || replicas(partition) >= REPLICAS);
        }
        return own == null && !defaults.isSet(image, KEY);
    }

    private static int mostReplicas(TopicImage topic) {
        return topic.partitions().stream()
                .mapToInt(MinInSyncDefault::replicas)
                .max()
                .orElse(0);
    }

    /** Replicas that are being added do not count yet. */
    private static int replicas(PartitionImage partition) {
        return partition.replicas().size() - partition.adding().size();
    }

    private static MetadataRecord record(TopicImage topic) {
        return new MetadataRecord.TopicConfig(topic.id(), Map.of(KEY, Optional.of(VALUE)));
    }
}
