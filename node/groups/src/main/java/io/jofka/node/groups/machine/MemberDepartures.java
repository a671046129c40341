package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.Current;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;

/** Updates a group after members have left or were removed. */
record MemberDepartures(Assignments assignments, ClassicRebalance generations) {
    /**
     * A member of a group whose work the coordinator assigns leaves. A static one that leaves for a while keeps its
     * assignment.
     */
    void leave(Step step, Group group, GroupMember member, int epoch) {
        int away = ConsumerHeartbeat.LEAVE_FOR_A_WHILE;
        if (epoch == away && member.self().instance().isPresent()) {
            PartitionSet kept = member.current().assigned();
            step.write(new Current(group.id(), member.id(), away, away, kept, PartitionSet.NONE, ImmutableBytes.EMPTY));
            member.presence.lateAtMs = MemberTimers.NEVER;
        } else {
            MemberReplacement.remove(step, group, member, Fault.UNKNOWN_MEMBER_ID);
            membersLeft(step, group);
        }
    }

    /** Rebalances the group among the remaining members. */
    void membersLeft(Step step, Group group) {
        if (group.head().orElse(null) instanceof ClassicGroup) {
            generations.membersLeft(step, group);
        } else if (AssignmentConversion.isOnlyClassic(group)) {
            AssignmentConversion.toClassic(step, group);
            generations.gather(step, group, GroupRecord.ConsumerGroup.PROTOCOL_TYPE);
        } else {
            assignments.rebalance(step, group);
        }
    }
}
