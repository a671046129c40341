package io.jofka.node.rest;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Partitions as clients see them: partition numbers by topic name, both sorted. */
public final class PartitionNames {
    private PartitionNames() {}

    /** Omits partitions of deleted topics. */
    public static SortedMap<String, List<Integer>> of(ClusterImage image, Iterable<TopicPartition> partitions) {
        SortedMap<String, List<Integer>> named = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            image.topic(partition.topicId())
                    .map(TopicImage::name)
                    .ifPresent(name ->
                            named.computeIfAbsent(name, _ -> new ArrayList<>()).add(partition.partition()));
        }
        named.values().forEach(numbers -> numbers.sort(null));
        return named;
    }

    /** The same partitions as members of a problem. */
    public static List<Map<String, Object>> members(SortedMap<String, List<Integer>> named) {
        List<Map<String, Object>> members = new ArrayList<>();
        named.forEach((topic, numbers) -> members.add(new TreeMap<>(Map.of("topic", topic, "partitions", numbers))));
        return members;
    }
}
