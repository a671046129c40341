package io.jofka.node.groups.machine;

import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Assigns each partition of the subscribed topics to exactly one member that subscribes to its topic. */
interface Assignor {
    String DEFAULT = "uniform";

    /**
     * A member, as assignors see it.
     *
     * @param sortKey sort key: the instance id or, without one, the member id
     * @param topics subscribed topics by id, in order
     * @param previousTarget its previous target assignment
     */
    record Candidate(String member, String sortKey, Map<UUID, Topic> topics, PartitionSet previousTarget) {}

    /** Returns the target assignment of each member. The order of the candidates must not matter. */
    Map<String, PartitionSet> assign(List<Candidate> candidates);

    static Optional<Assignor> named(String name) {
        return switch (name) {
            case DEFAULT -> Optional.of(new UniformAssignor());
            case "range" -> Optional.of(new RangeAssignor());
            default -> Optional.empty();
        };
    }
}
