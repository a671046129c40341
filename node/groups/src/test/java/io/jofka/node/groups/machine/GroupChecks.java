package io.jofka.node.groups.machine;

import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRecord.Offset;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRecord.Target;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.groups.streams.Task;
import io.jofka.node.shard.PartitionSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** The invariants of a {@link GroupWorld}, which hold at any time. */
final class GroupChecks {
    private record Epoch(int epoch, TopicPartition partition) {}

    private final Subscriptions subscriptions = new Subscriptions();
    private final Map<Epoch, String> owners = new HashMap<>();
    private final Map<TopicPartition, Long> acknowledged = new HashMap<>();

    /** No message is lost or late and no member is paused, so no member may be rejected. */
    boolean faultless;

    /** A member that behaves correctly is not removed from the group. */
    void rejected(SimMember member, Outcome.Rejected<?> rejected) {
        check(!faultless, member.name + " behaved correctly and was rejected: " + rejected);
    }

    static void check(boolean holds, String what) {
        check(holds, () -> what);
    }

    /** For checks after every step, whose messages would cost more than the checks. */
    private static void check(boolean holds, Supplier<String> what) {
        if (!holds) {
            throw new AssertionError(what.get());
        }
    }

    static void sameState(GroupMachine<?> one, GroupMachine<?> other) {
        Set<GroupRecord> records = new HashSet<>(one.records());
        Set<GroupRecord> others = new HashSet<>(other.records());
        if (!records.equals(others)) {
            Set<GroupRecord> more = new HashSet<>(records);
            more.removeAll(others);
            others.removeAll(records);
            throw new AssertionError("the replayed state differs: " + more + " instead of " + others);
        }
    }

    /** The coordinator's own state: the target assignment is complete, and no partition has two owners. */
    void tables(GroupMachine<?> machine, GroupTopics topics) {
        List<GroupRecord> records = machine.records().stream()
                .filter(one -> one.group().equals(SimMember.GROUP))
                .toList();
        if (records.stream().anyMatch(StreamsGroup.class::isInstance)) {
            tasks(records);
        }
        if (records.stream().noneMatch(ConsumerGroup.class::isInstance)) {
            return;
        }
        Set<TopicPartition> owned = new HashSet<>();
        Set<TopicPartition> targeted = new HashSet<>();
        Set<TopicPartition> subscribed = new HashSet<>();
        for (GroupRecord one : records) {
            switch (one) {
                case CurrentAssignment current -> {
                    current.assigned().forEach(p -> check(owned.add(p), () -> p + " is assigned twice"));
                    current.revoking()
                            .forEach(p -> check(owned.add(p), () -> p + " is assigned before it was revoked"));
                }
                case Target target ->
                    target.partitions()
                            .forEach(p ->
                                    check(targeted.add(p), () -> p + " is in the target assignment of two members"));
                case Member member ->
                    subscriptions.of(member, topics).values().forEach(topic -> {
                        for (int i = 0; i < topic.partitions(); i++) {
                            subscribed.add(new TopicPartition(topic.id(), i));
                        }
                    });
                default -> {}
            }
        }
        check(targeted.equals(subscribed), () -> "target assignment: " + targeted + ", subscribed: " + subscribed);
    }

    /** No task has two owners in one role, and no process has a task in two roles. */
    private static void tasks(List<GroupRecord> records) {
        Map<String, String> processes = new HashMap<>();
        records.forEach(one -> {
            if (one instanceof Member member) {
                processes.put(
                        member.member(),
                        member.streams().map(StreamsClient::process).orElse(""));
            }
        });
        Set<TopicPartition> owned = new HashSet<>();
        Set<String> places = new HashSet<>();
        for (GroupRecord one : records) {
            if (one instanceof CurrentAssignment current) {
                for (TopicPartition task : current.assigned().plus(current.revoking())) {
                    check(owned.add(task), () -> task + " is assigned twice");
                    check(
                            places.add(processes.get(current.member()) + Task.active(task)),
                            () -> task + " is twice in the process of " + current.member());
                }
            }
        }
    }

    /** A commit never lowers an offset. */
    void offsets(Collection<GroupRecord> written, Map<TopicPartition, Long> committed) {
        for (GroupRecord one : written) {
            if (one instanceof Offset(String _, NewOffset offset, long _, OptionalLong _)) {
                Long before = committed.put(offset.partition(), offset.offset());
                check(
                        before == null || before <= offset.offset(),
                        offset.partition() + " goes back from " + before + " to " + offset.offset());
            }
        }
    }

    /** Called when a member has received its assignment. Static members are identified by their instance id. */
    void assigned(String member, int epoch, PartitionSet partitions) {
        for (TopicPartition partition : partitions) {
            String other = owners.putIfAbsent(new Epoch(epoch, partition), member);
            check(
                    other == null || other.equals(member),
                    partition + " belongs to " + other + " and " + member + " in epoch " + epoch);
        }
    }

    void acknowledged(NewOffset offset) {
        acknowledged.merge(offset.partition(), offset.offset(), Math::max);
    }

    /** The offsets that a request sent now must return at least. */
    Map<TopicPartition, Long> acknowledged() {
        return new HashMap<>(acknowledged);
    }

    /** A new coordinator has all acknowledged offsets. */
    void restored(Map<TopicPartition, Long> stored) {
        acknowledged.forEach((partition, offset) -> check(
                stored.getOrDefault(partition, 0L) >= offset,
                partition + ": acknowledged " + offset + ", but the new coordinator has " + stored.get(partition)));
    }

    void fetched(Map<TopicPartition, Long> known, PartitionSet partitions, List<CommittedOffset> stored) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        stored.forEach(one -> offsets.put(one.offset().partition(), one.offset().offset()));
        for (TopicPartition partition : partitions) {
            long minimum = known.getOrDefault(partition, 0L);
            check(
                    offsets.getOrDefault(partition, 0L) >= minimum,
                    partition + ": committed " + minimum + ", but fetched " + offsets.get(partition));
        }
    }
}
