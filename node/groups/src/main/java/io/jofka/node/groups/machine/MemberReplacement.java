package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.Current;
import io.jofka.node.groups.message.GroupRecord.Gone;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRecord.Target;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.shard.PartitionSet;
import java.util.Optional;

/** Removes members, and replaces static members that return. */
final class MemberReplacement {
    private MemberReplacement() {}

    /** Removes a member. The caller updates the group after it has removed all members that leave. */
    static void remove(Step step, Group group, GroupMember member, Fault why) {
        long waiting = member.presence.take();
        if (waiting != MemberTimers.NOBODY) {
            step.refuse(waiting, why, "Member '" + member.id() + "' is no longer in the group");
        }
        UncommittedTopics.remember(step, group, member);
        if (!member.current().equals(GroupMember.nothing(group.id(), member.id()))) {
            step.remove(member.current().key());
        }
        retarget(step, group, member, PartitionSet.NONE);
        step.remove(member.self().key());
    }

    /** Sets a member's target assignment; an empty one has no record. */
    static void retarget(Step step, Group group, GroupMember member, PartitionSet target) {
        if (!target.equals(member.target())) {
            Target newer = new Target(group.id(), member.id(), target);
            step.write(target.isEmpty() ? new Gone(newer.key()) : newer);
        }
    }

    /** A static member returned with a new member id: it keeps the assignment of its instance. */
    static void replace(Step step, Group group, GroupMember old, Member self) {
        Current had = old.current();
        PartitionSet target = old.target();
        String id = self.member();
        // a classic generation goes on; in a consumer group, the member joins the current epoch
        int epoch = group.head().orElse(null) instanceof ClassicGroup ? had.epoch() : 0;
        remove(step, group, old, Fault.FENCED_INSTANCE_ID);
        step.write(self);
        GroupMember back = group.member(id).orElseThrow();
        retarget(step, group, back, target);
        Current goesOn = new Current(group.id(), id, epoch, 0, had.assigned(), PartitionSet.NONE, had.assignment());
        if (!goesOn.equals(back.current())) {
            step.write(goesOn);
        }
        if (group.head().orElse(null) instanceof ClassicGroup head
                && head.leader().equals(old.id())) {
            step.write(head.with(head.state(), id));
        }
    }

    static Optional<GroupRefusal> tooMany(Group group, GroupSettings settings) {
        return group.members().size() >= settings.maxMembers()
                ? MemberValidation.refusal(
                        Fault.GROUP_MAX_SIZE_REACHED, "The group already has " + settings.maxMembers() + " members")
                : Optional.empty();
    }

    /** Stores a member that joins, in the place of the one that had its member id or instance id. */
    static void enter(Step step, Optional<GroupMember> old, Member self) {
        if (old.isPresent() && !old.get().id().equals(self.member())) {
            replace(step, step.shard.group(self.group()).orElseThrow(), old.get(), self);
        } else if (!old.map(GroupMember::self).equals(Optional.of(self))) {
            step.write(self);
        }
    }
}
