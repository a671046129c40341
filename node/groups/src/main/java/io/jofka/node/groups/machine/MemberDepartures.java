package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;

/** Updates a group after members have left or were removed. */
record MemberDepartures(Assignments assignments, ClassicRebalance rebalances) {
    /**
     * A member of a group whose work the coordinator assigns leaves. A static one that leaves for a while keeps its
     * assignment.
     */
    void leave(Step step, Group group, GroupMember member, int epoch) {
        int away = ConsumerHeartbeat.STATIC_LEAVE;
        if (epoch == away && member.metadata().instance().isPresent()) {
            PartitionSet kept = member.current().assigned();
            step.write(new CurrentAssignment(
                    group.id(), member.id(), away, away, kept, PartitionSet.NONE, ImmutableBytes.EMPTY));
            member.timers.rebalanceDeadlineMs = MemberTimers.NEVER;
        } else {
            MemberReplacement.remove(step, group, member, Fault.UNKNOWN_MEMBER_ID);
            membersLeft(step, group);
        }
    }

    /** Rebalances the group among the remaining members. */
    void membersLeft(Step step, Group group) {
        if (group.metadata().orElse(null) instanceof ClassicGroup) {
            rebalances.membersLeft(step, group);
        } else if (AssignmentConversion.isOnlyClassic(group)) {
            AssignmentConversion.toClassic(step, group);
            rebalances.prepareRebalance(step, group, GroupRecord.ConsumerGroup.PROTOCOL_TYPE);
        } else {
            assignments.rebalance(step, group);
        }
    }
}
