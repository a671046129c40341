package io.jofka.node.balance;

import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the balancer needs from the cluster besides its metadata. Calls may block. */
interface BalancedCluster {
    /** Submits automatic moves to the controller, and returns an outcome for each. */
    List<Outcome<List<Integer>>> submit(List<Move> moves);

    /** For each usable broker that answers, the bytes that it can take before its disk is too full; negative if it is, or is offline. */
    Map<Integer, Long> freeBytes(ClusterImage image);

    /** The usable brokers that cannot reach the cluster's object store. */
    Set<Integer> brokersWithoutStore(ClusterImage image);

    /** The bytes on the disk of each partition's leader, if it answers. */
    Map<TopicPartition, Long> sizes(List<TopicPartition> partitions);

    /** For each moving partition whose leader answers, a number that grows while its new replicas copy. */
    Map<TopicPartition, Long> progress(Map<TopicPartition, PartitionImage> moving);
}
