package io.jofka.node.groups.streams;

import io.jofka.node.common.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Distributes tasks over owners in proportion to their weights. Tasks stay where they are as far as that is even, and
 * otherwise go where their state is.
 */
final class WeightedDistribution {
    /** One that gets tasks: a process, or a member of it. */
    static final class Owner {
        final String name;
        private final int weight;
        private final Predicate<TopicPartition> had;
        private final Predicate<TopicPartition> hasState;
        final List<TopicPartition> tasks = new ArrayList<>();
        private final Map<Integer, Integer> bySubtopology = new HashMap<>();
        private int remainingQuota;

        Owner(String name, int weight, Predicate<TopicPartition> had, Predicate<TopicPartition> hasState) {
            this.name = name;
            this.weight = weight;
            this.had = had;
            this.hasState = hasState;
        }

        private void take(TopicPartition task) {
            tasks.add(task);
            remainingQuota--;
            bySubtopology.merge(Task.subtopology(task), 1, Integer::sum);
        }

        private double share(int subtopology) {
            return bySubtopology.getOrDefault(subtopology, 0) / (double) weight;
        }
    }

    private WeightedDistribution() {}

    static void distribute(List<TopicPartition> tasks, List<Owner> owners) {
        long weights = owners.stream().mapToLong(owner -> owner.weight).sum();
        int rest = tasks.size();
        for (Owner owner : owners) {
            owner.remainingQuota = (int) ((long) tasks.size() * owner.weight / weights);
            rest -= owner.remainingQuota;
        }
        // the remainder goes first to owners that already exceed their quota
        Map<String, Long> kept = new HashMap<>();
        owners.forEach(
                owner -> kept.put(owner.name, tasks.stream().filter(owner.had).count()));
        owners.stream()
                .sorted(Comparator.comparingLong(owner -> owner.remainingQuota - kept.getOrDefault(owner.name, 0L)))
                .limit(rest)
                .forEach(owner -> owner.remainingQuota++);
        List<TopicPartition> open = new ArrayList<>();
        for (TopicPartition task : tasks) {
            owners.stream()
                    .filter(owner -> owner.remainingQuota > 0 && owner.had.test(task))
                    .findFirst()
                    .ifPresentOrElse(owner -> owner.take(task), () -> open.add(task));
        }
        open.removeIf(task -> give(task, owners, owner -> owner.hasState.test(task)));
        open.forEach(task -> give(task, owners, _ -> true));
    }

    /** Tasks of one subtopology are similar work, so they are spread. */
    private static boolean give(TopicPartition task, List<Owner> owners, Predicate<Owner> wanted) {
        int subtopology = Task.subtopology(task);
        return owners.stream()
                .filter(owner -> owner.remainingQuota > 0 && wanted.test(owner))
                .min(Comparator.comparingDouble((Owner owner) -> owner.share(subtopology))
                        .thenComparingDouble(owner -> -owner.remainingQuota / (double) owner.weight))
                .map(owner -> {
                    owner.take(task);
                    return true;
                })
                .orElse(false);
    }
}
