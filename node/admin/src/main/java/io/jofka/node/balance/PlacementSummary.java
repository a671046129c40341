package io.jofka.node.balance;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the balancer learns from a pass over all partitions. It is repeated only when topics, replicas or pins change.
 *
 * @param changedIndex of the last change of any topic
 * @param nodesWithReplicas the nodes that have replicas
 */
record PlacementSummary(
        Shape shape, long changedIndex, Set<Integer> nodesWithReplicas, List<TopicPartition> moving, int pinned) {
    static final PlacementSummary EMPTY = new PlacementSummary(new Shape(0, 0, Map.of()), 0, Set.of(), List.of(), 0);

    /** Changes with the set of partitions, their pins and the mode, but not with their replicas. */
    record Shape(int partitions, long createdIndex, Map<String, Map<String, String>> configs) {}

    PlacementSummary updated(ClusterImage image) {
        long created = 0;
        long changed = 0;
        for (TopicImage topic : image.topics()) {
            created = Math.max(created, topic.createdIndex());
            changed = Math.max(changed, topic.changedIndex());
        }
        Shape now = new Shape(image.partitionCount(), created, image.allNodeConfigs());
        return now.equals(shape) && changed == changedIndex ? this : of(image, now, changed);
    }

    private static PlacementSummary of(ClusterImage image, Shape shape, long changedIndex) {
        Set<Integer> holders = new HashSet<>();
        List<TopicPartition> moving = new ArrayList<>();
        int pinned = 0;
        for (TopicImage topic : image.topics()) {
            pinned += BalanceState.pins(image, topic.id()).cardinality();
            for (PartitionImage partition : topic.partitions()) {
                holders.addAll(partition.replicas());
                if (partition.isMoving()) {
                    moving.add(new TopicPartition(topic.id(), partition.partition()));
                }
            }
        }
        return new PlacementSummary(shape, changedIndex, holders, moving, pinned);
    }

    /** Checks the moves again: one that only adds replicas completes without changing the replica list. */
    Map<TopicPartition, PartitionImage> stillMoving(ClusterImage image) {
        Map<TopicPartition, PartitionImage> found = new LinkedHashMap<>();
        moving.forEach(id ->
                image.partition(id).filter(PartitionImage::isMoving).ifPresent(partition -> found.put(id, partition)));
        return found;
    }
}
