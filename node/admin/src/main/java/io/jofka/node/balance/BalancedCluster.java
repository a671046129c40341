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

    /** The brokers that have no room for more replicas. */
    Set<Integer> fullBrokers(ClusterImage image);

    /** For each moving partition whose leader answers, a number that grows while its new replicas copy. */
    Map<TopicPartition, Long> progress(Map<TopicPartition, PartitionImage> moving);
}
