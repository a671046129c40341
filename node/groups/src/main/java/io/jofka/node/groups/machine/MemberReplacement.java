package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRecord.Target;
import io.jofka.node.groups.message.GroupRecord.Tombstone;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.shard.PartitionSet;
import java.util.Optional;

/** Removes members, and replaces static members that return. */
final class MemberReplacement {
    private MemberReplacement() {}

    /** Removes a member. The caller updates the group after it has removed all members that leave. */
    static void remove(Step step, Group group, GroupMember member, Fault why) {
        long waiting = member.timers.takeWaitingTicket();
        if (waiting != MemberTimers.NO_TICKET) {
            step.reject(waiting, why, "Member '" + member.id() + "' is no longer in the group");
        }
        UncommittedTopics.remember(step, group, member);
        if (!member.current().equals(GroupMember.emptyAssignment(group.id(), member.id()))) {
            step.remove(member.current().key());
        }
        updateTarget(step, group, member, PartitionSet.NONE);
        step.remove(member.metadata().key());
    }

    /** Sets a member's target assignment; an empty one has no record. */
    static void updateTarget(Step step, Group group, GroupMember member, PartitionSet target) {
        if (!target.equals(member.target())) {
            Target newer = new Target(group.id(), member.id(), target);
            step.write(target.isEmpty() ? new Tombstone(newer.key()) : newer);
        }
    }

    /** A static member returned with a new member id, or a REST member joined again: it keeps the assignment. */
    static void replace(Step step, Group group, GroupMember old, Member self) {
        CurrentAssignment had = old.current();
        PartitionSet target = old.target();
        String id = self.member();
        // a classic generation goes on; in a consumer group, the member joins the current epoch
        int epoch = group.metadata().orElse(null) instanceof ClassicGroup ? had.epoch() : 0;
        remove(step, group, old, Fault.FENCED_INSTANCE_ID);
        step.write(self);
        GroupMember back = group.member(id).orElseThrow();
        updateTarget(step, group, back, target);
        CurrentAssignment goesOn =
                new CurrentAssignment(group.id(), id, epoch, 0, had.assigned(), PartitionSet.NONE, had.assignment());
        if (!goesOn.equals(back.current())) {
            step.write(goesOn);
        }
        if (group.metadata().orElse(null) instanceof ClassicGroup head
                && head.leader().equals(old.id())) {
            step.write(head.with(head.state(), id));
        }
    }

    static Optional<GroupRejection> validateGroupSize(Group group, GroupSettings settings) {
        return group.members().size() >= settings.maxMembers()
                ? MemberValidation.rejection(
                        Fault.GROUP_MAX_SIZE_REACHED, "The group already has " + settings.maxMembers() + " members")
                : Optional.empty();
    }

    /** Stores a member that joins, in the place of the one that had its member id or instance id. */
    static void addOrReplace(Step step, Optional<GroupMember> old, Member self) {
        if (old.isPresent() && !old.get().id().equals(self.member())) {
            replace(step, step.shard.group(self.group()).orElseThrow(), old.get(), self);
        } else if (!old.map(GroupMember::metadata).equals(Optional.of(self))) {
            step.write(self);
        }
    }
}
