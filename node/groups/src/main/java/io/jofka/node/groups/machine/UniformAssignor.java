package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.shard.PartitionSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Distributes partitions evenly, as far as subscriptions allow, and moves no more of them than necessary: members keep
 * their partitions, free ones go to the least loaded member, and then a partition moves only if that brings two members
 * closer together. In the end, no member has a partition that another subscriber with two fewer could take.
 */
final class UniformAssignor implements Assignor {
    @Override
    public Map<String, PartitionSet> assign(List<Candidate> candidates) {
        AssignmentBalancer loads = new AssignmentBalancer(candidates);
        loads.topics().forEach(topic -> {
            for (int partition = 0; partition < topic.partitions(); partition++) {
                loads.assignIfFree(new TopicPartition(topic.id(), partition));
            }
        });
        while (loads.balanceOnce()) {
            // Ends because every move lowers the sum of the squares of the loads.
        }
        Map<String, PartitionSet> assigned = new HashMap<>();
        loads.forEach((member, partitions) -> assigned.put(member, PartitionSet.of(partitions)));
        return assigned;
    }
}
