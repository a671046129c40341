package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.TaskIds;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.message.GroupRequest.TaskOffset;
import io.jofka.node.groups.streams.Task;
import io.jofka.node.groups.streams.Task.Role;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.Subtopology;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Translates between tasks as members name them, and {@link Task}, of which assignments consist. */
final class TaskNames {
    private TaskNames() {}

    static TaskLists of(Topology topology, PartitionSet tasks) {
        return new TaskLists(
                ids(topology, tasks, Role.ACTIVE),
                ids(topology, tasks, Role.STANDBY),
                ids(topology, tasks, Role.WARMUP));
    }

    private static List<TaskIds> ids(Topology topology, PartitionSet tasks, Role role) {
        Map<Integer, List<Integer>> found = new TreeMap<>();
        for (TopicPartition task : tasks.filter(one -> Task.role(one) == role)) {
            found.computeIfAbsent(Task.subtopology(task), _ -> new ArrayList<>())
                    .add(task.partition());
        }
        return found.entrySet().stream()
                .map(one -> new TaskIds(
                        topology.subtopologies().get(one.getKey()).id(),
                        one.getValue().stream().sorted().toList()))
                .toList();
    }

    private static int number(Topology topology, String subtopology) {
        return topology.subtopologies().stream().map(Subtopology::id).toList().indexOf(subtopology);
    }

    /**
     * The tasks that a member reports; empty if the topology has no such subtopology.
     *
     * @param known tasks that the member may have: a member does not know which of several copies it has
     */
    static Optional<PartitionSet> read(Topology topology, TaskLists reported, PartitionSet known) {
        Map<TopicPartition, TopicPartition> entries = new HashMap<>();
        known.forEach(task -> entries.put(first(Task.role(task), Task.subtopology(task), task.partition()), task));
        List<TopicPartition> all = new ArrayList<>();
        boolean valid = read(topology, reported.active(), Role.ACTIVE, entries, all)
                && read(topology, reported.standby(), Role.STANDBY, entries, all)
                && read(topology, reported.warmup(), Role.WARMUP, entries, all);
        return valid ? Optional.of(PartitionSet.of(all)) : Optional.empty();
    }

    private static boolean read(
            Topology topology,
            List<TaskIds> reported,
            Role role,
            Map<TopicPartition, TopicPartition> known,
            List<TopicPartition> all) {
        for (TaskIds ids : reported) {
            int subtopology = number(topology, ids.subtopology());
            if (subtopology < 0 || ids.partitions().stream().anyMatch(partition -> partition < 0)) {
                return false;
            }
            for (int partition : ids.partitions()) {
                TopicPartition first = first(role, subtopology, partition);
                all.add(known.getOrDefault(first, first));
            }
        }
        return true;
    }

    private static TopicPartition first(Role role, int subtopology, int partition) {
        return switch (role) {
            case ACTIVE -> Task.active(subtopology, partition);
            case STANDBY -> Task.standby(0, subtopology, partition);
            case WARMUP -> Task.warmup(subtopology, partition);
        };
    }

    /** Offsets by active task; those of unknown subtopologies are ignored. */
    static Map<TopicPartition, Long> offsets(Topology topology, List<TaskOffset> offsets) {
        Map<TopicPartition, Long> found = new HashMap<>();
        for (TaskOffset one : offsets) {
            int subtopology = number(topology, one.subtopology());
            if (subtopology >= 0 && one.partition() >= 0) {
                found.put(Task.active(subtopology, one.partition()), one.offset());
            }
        }
        return found;
    }
}
