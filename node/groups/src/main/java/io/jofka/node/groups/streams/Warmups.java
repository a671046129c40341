package io.jofka.node.groups.streams;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.streams.Task.Role;
import io.jofka.node.groups.streams.TaskAssignor.Worker;
import io.jofka.node.shard.PartitionSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Delays moves of tasks with state: a task stays with its owner while the process that is to get it copies the state.
 * Processes that do not report how far they are, as before Kafka 4.4, get their tasks immediately.
 */
final class Warmups {
    private record MemberTasks(String process, Set<TopicPartition> tasks) {}

    private final Map<String, Set<TopicPartition>> complete = new HashMap<>();
    private final Map<TopicPartition, MemberTasks> owners = new HashMap<>();
    private final Map<String, MemberTasks> next = new TreeMap<>();
    private final int maxWarmups;
    private int copying;

    private Warmups(List<Worker> members, Map<String, PartitionSet> assigned, int maxWarmups) {
        this.maxWarmups = maxWarmups;
        for (Worker member : members) {
            PartitionSet tasks = assigned.getOrDefault(member.member(), PartitionSet.NONE);
            MemberTasks memberTasks = new MemberTasks(member.process(), new HashSet<>(tasks.toList()));
            next.put(member.member(), memberTasks);
            member.complete()
                    .ifPresent(copies -> complete.computeIfAbsent(member.process(), _ -> new HashSet<>())
                            .addAll(copies.toList()));
            member.had().filter(task -> Task.role(task) == Role.ACTIVE).forEach(task -> owners.put(task, memberTasks));
        }
    }

    /** @param maxWarmups how many tasks are copied at the same time; the others wait */
    static Map<String, PartitionSet> delay(
            List<Worker> members, Map<String, PartitionSet> assigned, List<Boolean> stateful, int maxWarmups) {
        if (maxWarmups < 1) {
            return assigned;
        }
        Warmups warmups = new Warmups(members, assigned, maxWarmups);
        for (MemberTasks memberTasks : List.copyOf(warmups.next.values())) {
            PartitionSet.of(memberTasks.tasks)
                    .filter(task -> Task.role(task) == Role.ACTIVE && stateful.get(Task.subtopology(task)))
                    .forEach(task -> warmups.delayIfNotCaughtUp(task, memberTasks));
        }
        Map<String, PartitionSet> delayed = new HashMap<>();
        warmups.next.forEach((member, memberTasks) -> delayed.put(member, PartitionSet.of(memberTasks.tasks)));
        return delayed;
    }

    private void delayIfNotCaughtUp(TopicPartition task, MemberTasks taker) {
        MemberTasks owner = owners.get(task);
        Set<TopicPartition> copies = complete.get(taker.process);
        if (owner == null || owner.process.equals(taker.process) || copies == null || copies.contains(task)) {
            return;
        }
        taker.tasks.remove(task);
        for (MemberTasks memberTasks : next.values()) {
            if (memberTasks.process.equals(owner.process)) {
                memberTasks.tasks.removeIf(copy -> Task.active(copy).equals(task));
            }
        }
        owner.tasks.add(task);
        if (copying < maxWarmups) {
            copying++;
            taker.tasks.add(Task.warmup(Task.subtopology(task), task.partition()));
        }
    }
}
