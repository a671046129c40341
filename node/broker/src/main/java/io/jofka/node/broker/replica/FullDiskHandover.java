package io.jofka.node.broker.replica;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.PartitionImage;
import java.util.List;
import java.util.Map;

/**
 * Gives up the leadership of partitions that reject records because this node's disk is full, if the other in-sync
 * replicas can take the records. One thread calls {@link #check}.
 */
record FullDiskHandover(
        int self, LogStore store, PartitionLookup partitions, MetadataImages images, BrokerContext context) {
    void check() {
        for (TopicPartition id : context.takeDiskFullPartitions()) {
            // only from a node without room to nodes with room, so that leadership does not go back and forth
            if (!store.hasFreeSpace()
                    && partitions.find(id) instanceof PartitionLookup.Found.Here(LeaderReplica leader)) {
                images.current()
                        .partition(id)
                        .filter(image -> image.leader() == self)
                        .ifPresent(image -> resign(leader, image));
            }
        }
    }

    private void resign(LeaderReplica leader, PartitionImage image) {
        List<Integer> others = image.isr().stream().filter(node -> node != self).toList();
        int needed = Math.min(
                leader.settings().topic().minInsyncReplicas(), image.replicas().size());
        if (others.size() >= needed && others.stream().allMatch(context::hasDiskSpace)) {
            context.reportResignation(leader.partition(), "its disk is full");
            // a rejection needs no handling: the next rejected records cause another proposal
            context.isrProposals()
                    .propose(
                            leader.partition(),
                            image.leaderEpoch(),
                            image.partitionEpoch(),
                            others,
                            Map.of(),
                            (certain, why) -> {});
        }
    }
}
