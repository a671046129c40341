package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupState;
import java.util.List;
import java.util.Set;

/** Removes members whose session or rebalance timeout has expired, and ends waits. */
record SessionExpiry(ClassicRebalance rebalances, MemberDepartures departures, ConsumerDecisions consumers) {
    /** Restarts all timeouts, since a new coordinator has not heard from any member yet. */
    void restartTimers(Step step, Group group) {
        GroupState state = group.state();
        for (GroupMember member : group.members()) {
            ClassicRebalance.renewSession(step, group, member);
            if (state == GroupState.COMPLETING_REBALANCE
                    || !member.current().revoking().isEmpty()) {
                ClassicRebalance.startRebalanceTimer(step, group, member);
            }
        }
        if (state == GroupState.PREPARING_REBALANCE) {
            rebalances.resumeJoinPhase(step, group);
        }
    }

    /** Ends the sessions of these members now. */
    void end(Step step, Group group, Set<GroupMember> members) {
        List<GroupMember> ended =
                group.members().stream().filter(members::contains).toList();
        if (!ended.isEmpty()) {
            ended.forEach(member -> member.timers.sessionEndsMs = step.nowMs);
            elapsed(step, group);
        }
    }

    /** Handles all deadlines that have passed. */
    void elapsed(Step step, Group group) {
        boolean left = false;
        for (GroupMember member : List.copyOf(group.members())) {
            MemberTimers timers = member.timers;
            if (timers.sessionEndsMs <= step.nowMs || timers.rebalanceDeadlineMs <= step.nowMs) {
                MemberReplacement.remove(step, group, member, Fault.UNKNOWN_MEMBER_ID);
                left = true;
            } else if (timers.responseAtMs <= step.nowMs) {
                consumers.renewSession(step, group, member);
            }
        }
        if (left) {
            departures.membersLeft(step, group);
        }
        if (group.metadata().orElse(null) instanceof ClassicGroup) {
            rebalances.maybeCompleteJoin(step, group);
        }
        group.pendingMembers.values().removeIf(untilMs -> untilMs <= step.nowMs);
        step.shard.removeIfUnused(group);
    }

    /** The next time at which {@link #elapsed} has something to do. */
    static long nextMs(Group group) {
        long next = group.joinDeadlineMs;
        for (GroupMember member : group.members()) {
            next = Math.min(next, member.timers.nextMs());
        }
        for (long untilMs : group.pendingMembers.values()) {
            next = Math.min(next, untilMs);
        }
        return next;
    }
}
