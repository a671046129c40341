package io.jofka.node.groups.streams;

import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.groups.streams.Topology.Subtopology;
import io.jofka.node.shard.Topics;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a {@link Topology} needs, compared with the topics that exist.
 *
 * @param problem why there are no tasks yet; empty: the topics are complete
 * @param missing internal topics to create, with their numbers of partitions
 * @param tasks the number of tasks of each subtopology, in order; without a problem, all are above 0
 */
public record TopicPlan(Optional<Problem> problem, List<InternalTopic> missing, List<Integer> tasks) {
    /** Kafka's reasons. */
    public enum Reason {
        MISSING_SOURCE_TOPICS,
        INCORRECTLY_PARTITIONED_TOPICS,
        MISSING_INTERNAL_TOPICS
    }

    public record Problem(Reason reason, String detail) {}

    public static TopicPlan of(Topology topology, Topics topics) {
        Set<String> missing = new TreeSet<>();
        Set<String> internal = new TreeSet<>();
        topology.subtopologies().forEach(one -> one.repartitions().forEach(topic -> internal.add(topic.name())));
        topology.subtopologies()
                .forEach(one -> one.sources().stream()
                        .filter(name ->
                                !internal.contains(name) && topics.named(name).isEmpty())
                        .forEach(missing::add));
        if (!missing.isEmpty()) {
            return rejected(Reason.MISSING_SOURCE_TOPICS, "Missing source topics: " + String.join(", ", missing));
        }
        PartitionCounts counts = new PartitionCounts(topology, topics);
        return counts.problem()
                .map(detail -> rejected(Reason.INCORRECTLY_PARTITIONED_TOPICS, detail))
                .orElseGet(() -> checked(topology, topics, counts));
    }

    private static TopicPlan rejected(Reason reason, String detail) {
        return new TopicPlan(Optional.of(new Problem(reason, detail)), List.of(), List.of());
    }

    private static TopicPlan checked(Topology topology, Topics topics, PartitionCounts counts) {
        List<Integer> tasks = new ArrayList<>();
        Map<String, InternalTopic> needed = new TreeMap<>();
        for (Subtopology one : topology.subtopologies()) {
            int count = counts.tasks(one);
            tasks.add(count);
            one.repartitions().forEach(topic -> needed.put(topic.name(), topic.with(counts.of(topic.name()))));
            one.changelogs().forEach(topic -> needed.putIfAbsent(topic.name(), topic.with(count)));
        }
        List<InternalTopic> missing = new ArrayList<>();
        for (InternalTopic topic : needed.values()) {
            OptionalInt found = topics.named(topic.name()).stream()
                    .mapToInt(Topic::partitions)
                    .findFirst();
            if (found.isEmpty()) {
                missing.add(topic);
            } else if (found.getAsInt() != topic.partitions()) {
                return rejected(
                        Reason.INCORRECTLY_PARTITIONED_TOPICS,
                        "Topic " + topic.name() + " has " + found.getAsInt() + " partitions, but the topology needs "
                                + topic.partitions());
            }
        }
        if (missing.isEmpty()) {
            return new TopicPlan(Optional.empty(), missing, tasks);
        }
        String names =
                String.join(", ", missing.stream().map(InternalTopic::name).toList());
        return new TopicPlan(
                Optional.of(new Problem(Reason.MISSING_INTERNAL_TOPICS, "Internal topics are missing: " + names)),
                missing,
                tasks);
    }

    public boolean isReady() {
        return problem.isEmpty();
    }

    /** All topics of a topology: a change of one of them can change the plan. */
    public static Stream<String> topics(Topology topology) {
        return topology.subtopologies().stream()
                .flatMap(one ->
                        Stream.concat(one.reads(), one.changelogs().stream().map(InternalTopic::name)))
                .distinct();
    }
}
