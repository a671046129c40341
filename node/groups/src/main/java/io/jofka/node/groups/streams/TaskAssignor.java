package io.jofka.node.groups.streams;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.streams.Task.Role;
import io.jofka.node.groups.streams.WeightedDistribution.Owner;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Assigns each active task to one member and each standby task to another process than the active one. Processes get
 * tasks in proportion to their members, which are the threads of the application. Tasks move as little as possible.
 */
public final class TaskAssignor {
    /** What assignments are called in descriptions, as in Kafka. */
    public static final String NAME = "sticky";

    /**
     * A member, as the assignor sees it.
     *
     * @param place sort key: the instance id or, without one, the member id
     * @param had its previous target assignment
     * @param complete active tasks of which the member has a copy that is up to date; empty: it does not report them
     */
    public record Worker(
            String member, String place, String process, PartitionSet had, Optional<PartitionSet> complete) {}

    private final Map<String, List<Worker>> processes = new TreeMap<>();
    private final Map<TopicPartition, Set<String>> used = new HashMap<>();
    private final Map<String, List<TopicPartition>> copies = new TreeMap<>();

    private TaskAssignor(List<Worker> workers) {
        workers.stream()
                .sorted(Comparator.comparing(Worker::place))
                .forEach(worker -> processes
                        .computeIfAbsent(worker.process(), _ -> new ArrayList<>())
                        .add(worker));
    }

    /**
     * Returns the target assignment of each member. The order of the workers does not matter.
     *
     * @param tasks the number of tasks of each subtopology
     * @param stateful whether a subtopology has state, of which standby tasks keep a copy
     * @param standbys copies of each task besides the active one, as far as there are processes for them
     * @param warmups tasks with state that may be copied at the same time before they move; 0: tasks move immediately
     */
    public static Map<String, PartitionSet> assign(
            List<Worker> workers, List<Integer> tasks, List<Boolean> stateful, int standbys, int warmups) {
        if (workers.isEmpty()) {
            return Map.of();
        }
        TaskAssignor assignor = new TaskAssignor(workers);
        List<TopicPartition> all = new ArrayList<>();
        for (int subtopology = 0; subtopology < tasks.size(); subtopology++) {
            for (int partition = 0; partition < tasks.get(subtopology); partition++) {
                all.add(Task.active(subtopology, partition));
            }
        }
        Map<String, List<TopicPartition>> actives = assignor.actives(all);
        assignor.standbys(
                all.stream()
                        .filter(task -> stateful.get(Task.subtopology(task)))
                        .toList(),
                Math.min(standbys, assignor.processes.size() - 1));
        Map<String, PartitionSet> assigned = new HashMap<>();
        assignor.processes.forEach((process, members) -> {
            List<Owner> active = members(members);
            WeightedDistribution.distribute(actives.getOrDefault(process, List.of()), active);
            List<Owner> standby = members(members);
            WeightedDistribution.distribute(assignor.copies.getOrDefault(process, List.of()), standby);
            for (int i = 0; i < members.size(); i++) {
                assigned.put(
                        members.get(i).member(),
                        PartitionSet.of(active.get(i).tasks).plus(PartitionSet.of(standby.get(i).tasks)));
            }
        });
        return Warmups.delay(workers, assigned, stateful, warmups);
    }

    private static List<Owner> members(List<Worker> members) {
        return members.stream()
                .map(member -> new Owner(member.member(), 1, member.had()::contains, _ -> false))
                .toList();
    }

    private Map<String, List<TopicPartition>> actives(List<TopicPartition> all) {
        List<Owner> owners = new ArrayList<>();
        processes.forEach((process, members) -> {
            Set<TopicPartition> active = new HashSet<>();
            Set<TopicPartition> copied = new HashSet<>();
            members.forEach(member -> member.had()
                    .forEach(task -> (Task.role(task) == Role.ACTIVE ? active : copied).add(Task.active(task))));
            owners.add(new Owner(process, members.size(), active::contains, copied::contains));
        });
        WeightedDistribution.distribute(all, owners);
        Map<String, List<TopicPartition>> byProcess = new HashMap<>();
        for (Owner owner : owners) {
            byProcess.put(owner.name, owner.tasks);
            owner.tasks.forEach(task -> use(task, owner.name));
        }
        return byProcess;
    }

    private void use(TopicPartition task, String process) {
        used.computeIfAbsent(task, _ -> new HashSet<>()).add(process);
    }

    /** Keeps copies where they are, adds those that are missing, and moves some if that makes it more even. */
    private void standbys(List<TopicPartition> tasks, int count) {
        if (count < 1) {
            return;
        }
        Set<TopicPartition> wanted = Set.copyOf(tasks);
        Set<TopicPartition> kept = new HashSet<>();
        processes.forEach((process, workers) ->
                workers.forEach(worker -> worker.had().forEach(task -> {
                    TopicPartition active = Task.active(task);
                    boolean stays = Task.role(task) == Role.STANDBY
                            && Task.copy(task) < count
                            && wanted.contains(active)
                            && !used.getOrDefault(active, Set.of()).contains(process);
                    if (stays && kept.add(task)) {
                        place(task, process);
                    }
                })));
        for (int copy = 0; copy < count; copy++) {
            for (TopicPartition active : tasks) {
                TopicPartition task = Task.standby(copy, Task.subtopology(active), active.partition());
                if (!kept.contains(task)) {
                    leastBusy(active).ifPresent(process -> place(task, process));
                }
            }
        }
        boolean moved = true;
        while (moved) {
            moved = false;
            for (String process : processes.keySet()) {
                for (TopicPartition task : List.copyOf(copies(process))) {
                    moved |= move(task, process);
                }
            }
        }
    }

    private List<TopicPartition> copies(String process) {
        return copies.computeIfAbsent(process, _ -> new ArrayList<>());
    }

    private double load(String process, int more) {
        return (copies(process).size() + more)
                / (double) processes.getOrDefault(process, List.of()).size();
    }

    private void place(TopicPartition task, String process) {
        copies(process).add(task);
        use(Task.active(task), process);
    }

    /** Moves a copy if its new process then has less to do than the old one had, so that this ends. */
    private boolean move(TopicPartition task, String from) {
        Optional<String> to = leastBusy(Task.active(task)).filter(process -> load(process, 1) < load(from, 0));
        to.ifPresent(process -> {
            copies(from).remove(task);
            used.getOrDefault(Task.active(task), Set.of()).remove(from);
            place(task, process);
        });
        return to.isPresent();
    }

    /** Prefers processes that have state of the task already, among those that are equally busy. */
    private Optional<String> leastBusy(TopicPartition active) {
        Set<String> taken = used.getOrDefault(active, Set.of());
        return processes.entrySet().stream()
                .filter(process -> !taken.contains(process.getKey()))
                .min(Comparator.comparingDouble((Map.Entry<String, List<Worker>> process) -> load(process.getKey(), 0))
                        .thenComparing(process -> process.getValue().stream()
                                .noneMatch(worker -> worker.had().contains(active))))
                .map(Map.Entry::getKey);
    }
}
