package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.machine.ConsumerProtocol.Assignment;
import io.jofka.node.groups.machine.ConsumerProtocol.Subscription;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Switches a group to assignment by the coordinator, and back when only classic members are left. */
final class AssignmentConversion {
    /** Assignor of Kafka Streams. It assigns more than partitions, so no other assignor can replace it. */
    private static final String STREAMS = "stream";

    private AssignmentConversion() {}

    static boolean usesStreamsAssignor(Member member) {
        return ClassicRebalance.protocolNames(member).contains(STREAMS);
    }

    /** Switches to assignment by the coordinator. Members keep their partitions; the caller starts a new epoch. */
    static Optional<GroupRejection> toConsumer(Step step, Group group) {
        ClassicGroup head = ClassicRebalance.groupMetadata(group);
        Map<String, PartitionSet> had = new TreeMap<>();
        PartitionSet taken = PartitionSet.NONE;
        for (GroupMember member : group.members()) {
            Optional<Assignment> assignment =
                    ConsumerProtocol.assignment(member.current().assignment(), step.topics);
            if (!head.protocolType().equals(ConsumerGroup.PROTOCOL_TYPE)
                    || usesStreamsAssignor(member.metadata())
                    || ClassicMemberDecisions.subscription(member.metadata(), step.topics)
                            .isEmpty()
                    || assignment.isEmpty()
                    || assignment.get().hasUserData()) {
                return MemberValidation.rejection(
                        Fault.INCONSISTENT_GROUP_PROTOCOL,
                        "The coordinator cannot take over the assignments of the members of this group");
            }
            had.put(member.id(), assignment.get().partitions().minus(taken));
            taken = taken.plus(assignment.get().partitions());
        }
        // a cooperative member may still read what the last assignment has taken from it and given to nobody yet
        for (GroupMember member : group.members()) {
            PartitionSet kept = ClassicMemberDecisions.subscription(member.metadata(), step.topics)
                    .map(Subscription::owned)
                    .orElse(PartitionSet.NONE)
                    .minus(taken);
            had.merge(member.id(), kept, PartitionSet::plus);
            taken = taken.plus(kept);
        }
        ClassicRebalance.rejectWaitingRequests(step, group, "The coordinator now assigns the partitions: rejoin");
        group.joinDeadlineMs = MemberTimers.NEVER;
        group.initialDelayLimitMs = MemberTimers.NEVER;
        step.write(new ConsumerGroup(group.id(), head.epoch(), head.epoch(), 0, step.wallMs));
        for (GroupMember member : group.members()) {
            PartitionSet partitions = had.getOrDefault(member.id(), PartitionSet.NONE);
            int epoch = head.state() == GroupState.PREPARING_REBALANCE
                            && member.current().epoch() > 0
                    ? member.current().epoch()
                    : head.epoch();
            step.write(new CurrentAssignment(
                    group.id(), member.id(), epoch, epoch, partitions, PartitionSet.NONE, ImmutableBytes.EMPTY));
            MemberReplacement.updateTarget(step, group, member, partitions);
        }
        return Optional.empty();
    }

    static boolean isOnlyClassic(Group group) {
        return !group.members().isEmpty()
                && group.members().stream().allMatch(member -> member.metadata().type() == GroupType.CLASSIC);
    }

    /** Switches back to assignment by the members; the caller starts a rebalance. */
    static void toClassic(Step step, Group group) {
        int epoch = group.epoch();
        for (GroupMember member : group.members()) {
            CurrentAssignment current = member.current();
            short version = ClassicMemberDecisions.subscription(member.metadata(), step.topics)
                    .map(Subscription::version)
                    .orElse((short) 0);
            step.write(new CurrentAssignment(
                    group.id(),
                    member.id(),
                    current.epoch(),
                    current.previousEpoch(),
                    PartitionSet.NONE,
                    PartitionSet.NONE,
                    ConsumerProtocol.write(version, current.assigned().plus(current.revoking()), step.topics)));
            MemberReplacement.updateTarget(step, group, member, PartitionSet.NONE);
            member.timers.rebalanceDeadlineMs = MemberTimers.NEVER;
        }
        step.write(new ClassicGroup(
                group.id(), GroupState.STABLE, epoch, ConsumerGroup.PROTOCOL_TYPE, "", "", step.wallMs));
    }
}
