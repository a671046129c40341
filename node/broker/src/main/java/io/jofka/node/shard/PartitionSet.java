package io.jofka.node.shard;

import io.jofka.node.common.TopicPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** An immutable, sorted set of partitions: equal sets have the same order and the same bytes everywhere. */
public final class PartitionSet implements Iterable<TopicPartition> {
    public static final PartitionSet NONE = new PartitionSet(List.of());

    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topicId).thenComparingInt(TopicPartition::partition);

    /** Without duplicates. */
    private final List<TopicPartition> sorted;

    private PartitionSet(List<TopicPartition> sorted) {
        this.sorted = sorted;
    }

    public static PartitionSet of(Collection<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            return NONE;
        }
        TopicPartition[] all = partitions.toArray(TopicPartition[]::new);
        Arrays.sort(all, ORDER);
        int kept = 1;
        for (int i = 1; i < all.length; i++) {
            if (!all[i].equals(all[kept - 1])) {
                all[kept++] = all[i];
            }
        }
        return new PartitionSet(List.of(kept == all.length ? all : Arrays.copyOf(all, kept)));
    }

    public static PartitionSet of(TopicPartition... partitions) {
        return of(Arrays.asList(partitions));
    }

    public boolean contains(TopicPartition partition) {
        return Collections.binarySearch(sorted, partition, ORDER) >= 0;
    }

    public boolean containsAll(PartitionSet others) {
        return others.sorted.size() <= sorted.size() && others.sorted.stream().allMatch(this::contains);
    }

    public PartitionSet minus(PartitionSet others) {
        return others.isEmpty() ? this : filter(partition -> !others.contains(partition));
    }

    public PartitionSet intersect(PartitionSet others) {
        return filter(others::contains);
    }

    public PartitionSet plus(PartitionSet others) {
        if (others.isEmpty() || isEmpty()) {
            return isEmpty() ? others : this;
        }
        List<TopicPartition> all = new ArrayList<>(sorted);
        all.addAll(others.sorted);
        return of(all);
    }

    public PartitionSet filter(Predicate<TopicPartition> wanted) {
        List<TopicPartition> kept = new ArrayList<>(sorted.size());
        for (TopicPartition partition : sorted) {
            if (wanted.test(partition)) {
                kept.add(partition);
            }
        }
        return kept.size() == sorted.size() ? this : kept.isEmpty() ? NONE : new PartitionSet(List.copyOf(kept));
    }

    public boolean isEmpty() {
        return sorted.isEmpty();
    }

    public int size() {
        return sorted.size();
    }

    /** Topics in order, each with its sorted partition numbers. */
    public Map<UUID, List<Integer>> byTopic() {
        Map<UUID, List<Integer>> topics = new LinkedHashMap<>();
        for (TopicPartition partition : sorted) {
            topics.computeIfAbsent(partition.topicId(), _ -> new ArrayList<>()).add(partition.partition());
        }
        return topics;
    }

    public List<TopicPartition> toList() {
        return sorted;
    }

    @Override
    public Iterator<TopicPartition> iterator() {
        return sorted.iterator();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionSet partitions && sorted.equals(partitions.sorted);
    }

    @Override
    public int hashCode() {
        return sorted.hashCode();
    }

    @Override
    public String toString() {
        return sorted.toString();
    }
}
