package io.jofka.node.groups.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.streams.Task.Role;
import io.jofka.node.groups.streams.TaskAssignor.Worker;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Random groups: members come and go, and each assignment follows from the one before. */
final class TaskAssignorTest {
    private final Random random = new Random(1);
    private Map<String, PartitionSet> had = Map.of();
    private final List<Integer> tasks = List.of(7, 3, 12);
    private final List<Boolean> stateful = List.of(true, false, true);

    private Map<String, PartitionSet> assign(Map<String, String> processes, int standbys) {
        List<Worker> workers = processes.entrySet().stream()
                .map(one -> new Worker(
                        one.getKey(),
                        one.getKey(),
                        one.getValue(),
                        had.getOrDefault(one.getKey(), PartitionSet.NONE),
                        Optional.empty()))
                .collect(Collectors.toCollection(ArrayList::new));
        java.util.Collections.shuffle(workers, random);
        return TaskAssignor.assign(workers, tasks, stateful, standbys, 2);
    }

    @Test
    void tasksAreCompleteEvenAndStay() {
        Map<String, String> processes = new TreeMap<>();
        int next = 0;
        for (int round = 0; round < 500; round++) {
            if (processes.isEmpty() || random.nextInt(3) > 0) {
                processes.put("m" + next++, "p" + random.nextInt(4));
            } else {
                processes.remove(List.copyOf(processes.keySet()).get(random.nextInt(processes.size())));
            }
            if (processes.isEmpty() || processes.size() > 12) {
                processes.clear();
                continue;
            }
            int standbys = random.nextInt(3);
            Map<String, PartitionSet> assigned = assign(processes, standbys);
            check(processes, standbys, assigned);
            had = assigned;
            assertThat("nothing moves without a reason", assign(processes, standbys), is(assigned));
        }
    }

    private void check(Map<String, String> processes, int standbys, Map<String, PartitionSet> assigned) {
        Map<TopicPartition, Set<String>> places = new HashMap<>();
        Map<String, Integer> active = new HashMap<>();
        int copies = 0;
        for (Map.Entry<String, PartitionSet> one : assigned.entrySet()) {
            for (TopicPartition task : one.getValue()) {
                String process = processes.getOrDefault(one.getKey(), "");
                boolean fresh = places.computeIfAbsent(Task.active(task), _ -> new HashSet<>())
                        .add(process);
                assertThat("a process has a task once", fresh, is(true));
                copies += Task.role(task) == Role.STANDBY ? 1 : 0;
                active.merge(one.getKey(), Task.role(task) == Role.ACTIVE ? 1 : 0, Integer::sum);
            }
        }
        assertThat(active.values().stream().mapToInt(count -> count).sum(), is(22));
        int others = (int) processes.values().stream().distinct().count() - 1;
        assertThat(copies, is(19 * Math.min(standbys, others)));
        int most = active.values().stream().mapToInt(count -> count).max().orElse(0);
        assertThat(most, is(lessThanOrEqualTo(22 / processes.size() + 2)));
    }
}
