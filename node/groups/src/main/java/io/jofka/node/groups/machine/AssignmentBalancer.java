package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.Assignor.Candidate;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;

/** Tracks each member's partitions during an assignment and finds the least loaded member. */
final class AssignmentBalancer {
    /** Fewest partitions first, then by member id. */
    private static final Comparator<Load> LEAST_FIRST =
            Comparator.<Load>comparingInt(load -> load.partitions.size()).thenComparing(load -> load.member);

    private static final class Load {
        final String member;
        final NavigableSet<Load> pool;
        /** The last partition added is the first to move. */
        final List<TopicPartition> partitions = new ArrayList<>();

        Load(String member, NavigableSet<Load> pool) {
            this.member = member;
            this.pool = pool;
        }

        /** The pool is sorted by load, so this must not be in it while its load changes. */
        void add(TopicPartition partition) {
            pool.remove(this);
            partitions.add(partition);
            pool.add(this);
        }

        void remove(int index) {
            pool.remove(this);
            partitions.remove(index);
            pool.add(this);
        }
    }

    private final List<Load> loads = new ArrayList<>();
    private final Map<UUID, Topic> topics = new TreeMap<>();
    /**
     * Subscribers by topic. Members with the same subscriptions share a pool, so that the least loaded one is found
     * fast.
     */
    private final Map<UUID, List<NavigableSet<Load>>> subscribers = new HashMap<>();

    private final Set<TopicPartition> taken = new HashSet<>();

    /** Members keep their partitions, except deleted ones and those of topics that they no longer subscribe to. */
    AssignmentBalancer(List<Candidate> candidates) {
        Map<Set<UUID>, NavigableSet<Load>> pools = new HashMap<>();
        candidates.stream().sorted(Comparator.comparing(Candidate::member)).forEach(candidate -> {
            topics.putAll(candidate.topics());
            Load load = new Load(
                    candidate.member(), pools.computeIfAbsent(candidate.topics().keySet(), this::newPool));
            load.pool.add(load);
            loads.add(load);
            for (TopicPartition had : candidate.previousTarget()) {
                Topic topic = candidate.topics().get(had.topicId());
                if (topic != null && had.partition() < topic.partitions() && taken.add(had)) {
                    load.add(had);
                }
            }
        });
    }

    private NavigableSet<Load> newPool(Set<UUID> subscribed) {
        NavigableSet<Load> pool = new TreeSet<>(LEAST_FIRST);
        subscribed.forEach(topic ->
                subscribers.computeIfAbsent(topic, _ -> new ArrayList<>()).add(pool));
        return pool;
    }

    Collection<Topic> topics() {
        return topics.values();
    }

    void forEach(BiConsumer<String, List<TopicPartition>> action) {
        loads.forEach(load -> action.accept(load.member, load.partitions));
    }

    void assignIfFree(TopicPartition partition) {
        if (taken.add(partition)) {
            leastLoaded(partition.topicId()).ifPresent(load -> load.add(partition));
        }
    }

    private Optional<Load> leastLoaded(UUID topic) {
        return subscribers.getOrDefault(topic, List.of()).stream()
                .map(NavigableSet::first)
                .min(LEAST_FIRST);
    }

    /** Moves up to one partition from each member, most loaded first, if that evens out the load. */
    boolean balanceOnce() {
        boolean moved = false;
        for (Load load : loads.stream().sorted(LEAST_FIRST.reversed()).toList()) {
            moved |= moveOnePartition(load);
        }
        return moved;
    }

    private boolean moveOnePartition(Load from) {
        Set<UUID> tried = new HashSet<>();
        for (int i = from.partitions.size() - 1; i >= 0; i--) {
            TopicPartition partition = from.partitions.get(i);
            if (!tried.add(partition.topicId())) {
                continue;
            }
            Optional<Load> to = leastLoaded(partition.topicId());
            if (to.isPresent() && to.get().partitions.size() + 2 <= from.partitions.size()) {
                from.remove(i);
                to.get().add(partition);
                return true;
            }
        }
        return false;
    }
}
