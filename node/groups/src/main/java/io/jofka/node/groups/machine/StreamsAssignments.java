package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.groups.message.StreamsSettings;
import io.jofka.node.groups.streams.Task;
import io.jofka.node.groups.streams.Task.Role;
import io.jofka.node.groups.streams.TaskAssignor;
import io.jofka.node.groups.streams.TaskAssignor.Worker;
import io.jofka.node.groups.streams.TopicPlan;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.Subtopology;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Assigns the tasks of streams groups, and finds the partitions behind them. {@link Assignments} moves the members
 * towards their tasks as it does with partitions.
 */
final class StreamsAssignments {
    private static final long STANDBY_HASH = 0x9E3779B97F4A7C15L;

    private StreamsAssignments() {}

    /** Why a member of another protocol cannot join: the group is a streams group with members. */
    static Optional<GroupRejection> rejection(Group group, Fault fault) {
        return group.metadata().orElse(null) instanceof StreamsGroup
                        && !group.members().isEmpty()
                ? MemberValidation.rejection(fault, "Group '" + group.id() + "' is a streams group")
                : Optional.empty();
    }

    /** Makes a streams group without members a group that only stores offsets, for members of another protocol. */
    static void end(Step step, Group group) {
        if (group.metadata().orElse(null) instanceof StreamsGroup head) {
            step.remove(new GroupKey.OfTopology(group.id()));
            step.write(new ClassicGroup(group.id(), GroupState.EMPTY, head.epoch(), "", "", "", head.emptySinceMs()));
        }
    }

    /** Starts a group epoch with a new target assignment. Without all topics, nobody has tasks. */
    static void rebalance(Step step, Group group) {
        StreamsSettings settings = step.topics.streams(group.id());
        Topology topology = group.topology().orElse(Topology.NONE);
        TopicPlan plan = TopicPlan.of(topology, step.topics);
        Map<String, PartitionSet> assigned = plan.isReady()
                ? TaskAssignor.assign(
                        group.members().stream()
                                .map(member -> worker(member, settings))
                                .toList(),
                        plan.tasks(),
                        topology.subtopologies().stream()
                                .map(one -> !one.changelogs().isEmpty())
                                .toList(),
                        settings.standbys(),
                        settings.warmups())
                : Map.of();
        step.write(new StreamsGroup(
                group.id(), group.epoch() + 1, plan.isReady(), topicsHash(step.topics, group), step.wallMs));
        for (GroupMember member : group.members()) {
            MemberReplacement.updateTarget(step, group, member, assigned.getOrDefault(member.id(), PartitionSet.NONE));
        }
        group.changedAtMs = step.nowMs;
    }

    private static Worker worker(GroupMember member, StreamsSettings settings) {
        return new Worker(
                member.id(),
                member.metadata().instance().orElse(member.id()),
                member.metadata().streams().map(StreamsClient::process).orElse(member.id()),
                member.target(),
                member.restored.caughtUpTasks(settings.recoveryLag()));
    }

    static long topicsHash(GroupTopics topics, Group group) {
        List<Topic> all = group.topology().stream()
                .flatMap(TopicPlan::topics)
                .flatMap(name -> topics.named(name).stream())
                .toList();
        return Subscriptions.hash(all) + topics.streams(group.id()).standbys() * STANDBY_HASH;
    }

    /** Topics that the tasks read. */
    static Map<UUID, Topic> topics(GroupTopics topics, Group group) {
        Map<UUID, Topic> read = new HashMap<>();
        group.topology()
                .ifPresent(topology -> topology.subtopologies().stream()
                        .flatMap(Subtopology::reads)
                        .flatMap(name -> topics.named(name).stream())
                        .forEach(topic -> read.put(topic.id(), topic)));
        return read;
    }

    /** The active task that reads a partition; empty: none. */
    static Optional<TopicPartition> task(GroupTopics topics, Group group, TopicPartition partition) {
        Optional<String> name = topics.withId(partition.topicId()).map(Topic::name);
        List<Subtopology> all = group.topology().map(Topology::subtopologies).orElse(List.of());
        for (int i = 0; name.isPresent() && i < all.size(); i++) {
            if (all.get(i).reads().anyMatch(name.get()::equals)) {
                return Optional.of(Task.active(i, partition.partition()));
            }
        }
        return Optional.empty();
    }

    /** In a streams group, the partitions that active tasks read; in other groups, assignments consist of partitions. */
    static PartitionSet partitions(GroupTopics topics, Group group, PartitionSet assigned) {
        return group.metadata().orElse(null) instanceof StreamsGroup
                ? read(topics, group, assigned.filter(task -> Task.role(task) == Role.ACTIVE))
                : assigned;
    }

    /** The partitions that these tasks read. */
    static PartitionSet read(GroupTopics topics, Group group, PartitionSet tasks) {
        List<Subtopology> all = group.topology().map(Topology::subtopologies).orElse(List.of());
        List<TopicPartition> read = new ArrayList<>();
        for (TopicPartition task : tasks) {
            if (Task.subtopology(task) < all.size()) {
                all.get(Task.subtopology(task))
                        .reads()
                        .flatMap(name -> topics.named(name).stream())
                        .filter(topic -> task.partition() < topic.partitions())
                        .forEach(topic -> read.add(new TopicPartition(topic.id(), task.partition())));
            }
        }
        return PartitionSet.of(read);
    }
}
