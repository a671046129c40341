package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.machine.ConsumerProtocol.Subscription;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.groups.message.GroupResponse.Synced;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;

/**
 * Handles members of the classic protocol in groups whose partitions the coordinator assigns. The member epoch serves
 * as their generation, there is no leader, members do not wait for each other, and SyncGroup returns their partitions.
 * When these have to change, the next heartbeat is answered with a rebalance, and the member rejoins.
 */
record ClassicMemberDecisions(Assignments assignments) {
    /**
     * @param self the member as it describes itself now
     * @param old the member as known so far, perhaps with another id; empty: it is new
     */
    void join(Step step, long ticket, Group group, Member self, Optional<GroupMember> old) {
        Optional<Subscription> subscription = subscription(self, step.topics);
        if (subscription.isEmpty() || AssignmentConversion.usesStreamsAssignor(self)) {
            step.reject(
                    ticket,
                    Fault.INCONSISTENT_GROUP_PROTOCOL,
                    "The coordinator assigns the partitions of this group, which the member does not support");
            return;
        }
        Optional<Member> before = old.map(GroupMember::metadata);
        if (old.isPresent() && !old.get().id().equals(self.member())) {
            MemberReplacement.replace(step, group, old.get(), self);
        } else if (!before.equals(Optional.of(self))) {
            step.write(self);
        }
        if (before.isEmpty()
                || !before.get().topics().equals(self.topics())
                || !before.get().pattern().isEmpty()) {
            assignments.rebalance(step, group);
        }
        GroupMember member = group.member(self.member()).orElseThrow();
        CurrentAssignment current = assignments.reconcile(
                step, group, member, Optional.of(subscription.get().owned()));
        ClassicRebalance.renewSession(step, group, member);
        ClassicRebalance.startRebalanceTimer(step, group, member);
        step.respond(
                ticket,
                new Joined(
                        member.id(),
                        current.epoch(),
                        ConsumerGroup.PROTOCOL_TYPE,
                        protocol(member),
                        "",
                        Optional.empty(),
                        List.of()));
    }

    /** A consumer sends the same subscription with all of its protocols. */
    static Optional<Subscription> subscription(Member member, GroupTopics topics) {
        return ConsumerProtocol.subscription(member.protocols().getFirst().metadata(), topics);
    }

    private static String protocol(GroupMember member) {
        return member.metadata().protocols().getFirst().name();
    }

    void sync(Step step, long ticket, SyncGroup request, GroupMember member, Group group) {
        CurrentAssignment current = member.current();
        Optional<GroupRejection> rejection = validateGeneration(group, current, request.generation())
                .or(() -> ClassicDecisions.validateProtocol(request, ConsumerGroup.PROTOCOL_TYPE, protocol(member)));
        if (step.rejects(ticket, rejection)) {
            return;
        }
        ClassicRebalance.renewSession(step, group, member);
        if (current.epoch() < group.epoch() && current.revoking().isEmpty()) {
            ClassicRebalance.startRebalanceTimer(step, group, member);
            step.reject(ticket, Fault.REBALANCE_IN_PROGRESS, "The group has a new assignment: rejoin");
            return;
        }
        if (current.revoking().isEmpty()) {
            member.timers.rebalanceDeadlineMs = MemberTimers.NEVER;
        }
        short version = subscription(member.metadata(), step.topics)
                .map(Subscription::version)
                .orElse((short) 0);
        step.respond(
                ticket,
                new Synced(
                        ConsumerGroup.PROTOCOL_TYPE,
                        protocol(member),
                        ConsumerProtocol.write(version, current.assigned(), step.topics)));
    }

    private static Optional<GroupRejection> validateGeneration(Group group, CurrentAssignment current, int generation) {
        if (generation == current.epoch()) {
            return Optional.empty();
        }
        return generation > current.epoch() && generation < group.epoch()
                // it had joined this generation when the coordinator took over the assignment
                ? MemberValidation.rejection(
                        Fault.REBALANCE_IN_PROGRESS, "The coordinator now assigns the partitions: rejoin")
                : MemberValidation.rejection(
                        Fault.ILLEGAL_GENERATION, "The generation is " + current.epoch() + ", not " + generation);
    }

    void heartbeat(Step step, long ticket, ClassicHeartbeat request, Group group, GroupMember member) {
        CurrentAssignment current = member.current();
        if (step.rejects(ticket, validateGeneration(group, current, request.generation()))) {
            return;
        }
        ClassicRebalance.renewSession(step, group, member);
        PartitionSet missing = member.target().minus(current.assigned());
        if (current.epoch() == group.epoch() && missing.filter(group::isFree).isEmpty()) {
            step.respond(ticket, new GroupResponse.Acknowledged());
            return;
        }
        if (member.timers.rebalanceDeadlineMs == MemberTimers.NEVER) {
            ClassicRebalance.startRebalanceTimer(step, group, member);
        }
        step.reject(ticket, Fault.REBALANCE_IN_PROGRESS, "The member has a new assignment: rejoin");
    }
}
