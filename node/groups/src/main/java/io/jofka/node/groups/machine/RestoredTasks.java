package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.TaskOffset;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How far a member of a streams group has restored its copies of tasks. Only the current coordinator knows it. */
final class RestoredTasks {
    private boolean reported;
    private Map<TopicPartition, Long> offsets = Map.of();
    private Map<TopicPartition, Long> ends = Map.of();

    void report(Topology topology, Optional<List<TaskOffset>> newer, Optional<List<TaskOffset>> newerEnds) {
        reported |= newer.isPresent();
        newer.ifPresent(list -> offsets = TaskNames.offsets(topology, list));
        newerEnds.ifPresent(list -> ends = TaskNames.offsets(topology, list));
    }

    /** Active tasks of which there is a copy that is at most this many records behind; empty: nothing was reported. */
    Optional<PartitionSet> caughtUpTasks(long recoveryLag) {
        return reported
                ? Optional.of(PartitionSet.of(ends.entrySet().stream()
                        .filter(end -> offsets.containsKey(end.getKey())
                                && end.getValue() - offsets.get(end.getKey()) <= recoveryLag)
                        .map(Map.Entry::getKey)
                        .toList()))
                : Optional.empty();
    }
}
