package io.jofka.node.groups.streams;

import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.groups.streams.Topology.Subtopology;
import io.jofka.node.shard.Topics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Numbers of partitions of all topics that a topology reads. A repartition topic without a number of its own gets the
 * highest one of the topics from which its records come, and topics that are joined get equal ones. All source topics
 * must exist.
 */
final class PartitionCounts {
    private final Topology topology;
    private final Map<String, Integer> counts = new TreeMap<>();
    /** Repartition topics whose number the application sets. */
    private final Set<String> fixed = new TreeSet<>();

    private final Set<String> internal = new TreeSet<>();
    private final Optional<String> problem;

    PartitionCounts(Topology topology, Topics topics) {
        this.topology = topology;
        for (Subtopology one : topology.subtopologies()) {
            for (InternalTopic topic : one.repartitions()) {
                internal.add(topic.name());
                if (topic.partitions() > 0) {
                    fixed.add(topic.name());
                    counts.put(topic.name(), topic.partitions());
                }
            }
        }
        topology.subtopologies().stream()
                .flatMap(one -> one.sources().stream())
                .filter(name -> !internal.contains(name))
                .forEach(name -> topics.named(name).ifPresent(topic -> counts.put(name, topic.partitions())));
        this.problem = derive().or(this::join).or(this::withoutSources);
    }

    Optional<String> problem() {
        return problem;
    }

    int of(String topic) {
        return Objects.requireNonNull(counts.get(topic), topic);
    }

    int tasks(Subtopology one) {
        return one.reads().mapToInt(this::of).max().orElse(0);
    }

    private Optional<String> derive() {
        Set<String> open = new TreeSet<>(internal);
        open.removeAll(counts.keySet());
        while (!open.isEmpty()) {
            // in a loop of subtopologies, the topics from outside decide
            if (!derive(open, true) && !derive(open, false)) {
                return Optional.of("No subtopology writes to these repartition topics, or only in a loop: " + open);
            }
        }
        return Optional.empty();
    }

    /** @param complete whether all topics from which records come must have their numbers */
    private boolean derive(Set<String> open, boolean complete) {
        for (String topic : List.copyOf(open)) {
            List<String> origins = topology.subtopologies().stream()
                    .filter(one -> one.sinks().contains(topic))
                    .flatMap(Subtopology::reads)
                    .toList();
            int highest = origins.stream()
                    .mapToInt(name -> counts.getOrDefault(name, 0))
                    .max()
                    .orElse(0);
            if (highest > 0 && (!complete || counts.keySet().containsAll(origins))) {
                counts.put(topic, highest);
                open.remove(topic);
                return true;
            }
        }
        return false;
    }

    /** Gives the topics of each join the same number. */
    private Optional<String> join() {
        for (Subtopology one : topology.subtopologies()) {
            for (List<String> joined : one.copartitions()) {
                List<String> given = joined.stream()
                        .filter(name -> !internal.contains(name) || fixed.contains(name))
                        .toList();
                if (given.stream().map(this::of).distinct().count() > 1) {
                    Map<String, Integer> numbers = new TreeMap<>();
                    given.forEach(name -> numbers.put(name, of(name)));
                    return Optional.of("The following topics do not have the same number of partitions: " + numbers);
                }
                int number = (given.isEmpty() ? joined : given)
                        .stream().mapToInt(this::of).max().orElse(0);
                joined.forEach(name -> counts.put(name, number));
            }
        }
        return Optional.empty();
    }

    private Optional<String> withoutSources() {
        return topology.subtopologies().stream()
                .filter(one -> tasks(one) == 0)
                .findFirst()
                .map(one -> "Subtopology " + one.id() + " has no source topics");
    }
}
