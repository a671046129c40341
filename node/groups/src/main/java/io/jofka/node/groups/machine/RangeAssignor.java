package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Splits each topic into one range per subscriber; if the partitions do not divide evenly, the first ranges get one
 * more. Topics with the same number of partitions and the same subscribers are split alike, so that one member gets all
 * records of a key, whichever of these topics they are in.
 */
final class RangeAssignor implements Assignor {
    @Override
    public Map<String, PartitionSet> assign(List<Candidate> candidates) {
        List<Candidate> ordered = candidates.stream()
                .sorted(Comparator.comparing(Candidate::sortKey).thenComparing(Candidate::member))
                .toList();
        Map<UUID, Topic> topics = new TreeMap<>();
        ordered.forEach(candidate -> topics.putAll(candidate.topics()));
        Map<String, List<TopicPartition>> given = new HashMap<>();
        for (Topic topic : topics.values()) {
            List<Candidate> subscribers = ordered.stream()
                    .filter(candidate -> candidate.topics().containsKey(topic.id()))
                    .toList();
            int partition = 0;
            for (int i = 0; i < subscribers.size(); i++) {
                List<TopicPartition> range =
                        given.computeIfAbsent(subscribers.get(i).member(), _ -> new ArrayList<>());
                for (int end = end(topic.partitions(), subscribers.size(), i); partition < end; partition++) {
                    range.add(new TopicPartition(topic.id(), partition));
                }
            }
        }
        Map<String, PartitionSet> assigned = new HashMap<>();
        given.forEach((member, partitions) -> assigned.put(member, PartitionSet.of(partitions)));
        return assigned;
    }

    /** End of the i-th member's range, exclusive. */
    private static int end(int partitions, int members, int i) {
        return (i + 1) * (partitions / members) + Math.min(i + 1, partitions % members);
    }
}
