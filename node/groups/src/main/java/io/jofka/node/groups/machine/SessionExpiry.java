package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupState;
import java.util.List;
import java.util.Set;

/** Removes members whose session or rebalance timeout has expired, and ends waits. */
record SessionExpiry(ClassicRebalance generations, MemberDepartures departures, ConsumerDecisions consumers) {
    /** Restarts all timeouts, since a new coordinator has not heard from any member yet. */
    void greet(Step step, Group group) {
        GroupState state = group.state();
        for (GroupMember member : group.members()) {
            ClassicRebalance.lives(step, group, member);
            if (state == GroupState.COMPLETING_REBALANCE
                    || !member.current().revoking().isEmpty()) {
                ClassicRebalance.isDue(step, group, member);
            }
        }
        if (state == GroupState.PREPARING_REBALANCE) {
            generations.regather(step, group);
        }
    }

    /** Ends the sessions of these members now. */
    void end(Step step, Group group, Set<GroupMember> members) {
        List<GroupMember> ended =
                group.members().stream().filter(members::contains).toList();
        if (!ended.isEmpty()) {
            ended.forEach(member -> member.presence.sessionEndsMs = step.nowMs);
            elapsed(step, group);
        }
    }

    /** Handles all deadlines that have passed. */
    void elapsed(Step step, Group group) {
        boolean left = false;
        for (GroupMember member : List.copyOf(group.members())) {
            MemberTimers presence = member.presence;
            if (presence.sessionEndsMs <= step.nowMs || presence.lateAtMs <= step.nowMs) {
                MemberReplacement.remove(step, group, member, Fault.UNKNOWN_MEMBER_ID);
                left = true;
            } else if (presence.answerAtMs <= step.nowMs) {
                consumers.beat(step, group, member);
            }
        }
        if (left) {
            departures.membersLeft(step, group);
        }
        if (group.head().orElse(null) instanceof ClassicGroup) {
            generations.beginWhenGathered(step, group);
        }
        group.expected.values().removeIf(untilMs -> untilMs <= step.nowMs);
        step.shard.dropIfGone(group);
    }

    /** The next time at which {@link #elapsed} has something to do. */
    static long nextMs(Group group) {
        long next = group.gatheredByMs;
        for (GroupMember member : group.members()) {
            next = Math.min(next, member.presence.nextMs());
        }
        for (long untilMs : group.expected.values()) {
            next = Math.min(next, untilMs);
        }
        return next;
    }
}
