package io.jofka.node.live.metrics;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.HashMap;
import java.util.Map;

/**
 * Health of the cluster's partitions.
 *
 * @param underReplicated number of partitions with replicas that are not in sync
 * @param offline number of partitions without a leader
 * @param leaders number of partitions that each node leads
 */
public record PartitionHealth(int partitions, int underReplicated, int offline, Map<Integer, Integer> leaders) {
    public static PartitionHealth of(ClusterImage image) {
        int partitions = 0;
        int underReplicated = 0;
        int offline = 0;
        Map<Integer, Integer> leaders = new HashMap<>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                partitions++;
                underReplicated += partition.isr().size() < partition.replicas().size() ? 1 : 0;
                if (partition.leader() < 0) {
                    offline++;
                } else {
                    leaders.merge(partition.leader(), 1, Integer::sum);
                }
            }
        }
        return new PartitionHealth(partitions, underReplicated, offline, leaders);
    }
}
