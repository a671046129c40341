package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRequest.MemberAssignment;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.groups.message.GroupResponse.JoinedMember;
import io.jofka.node.groups.message.GroupResponse.Synced;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Rebalances classic groups, whose members assign partitions themselves. All members rejoin (PREPARING_REBALANCE), the
 * next generation begins and its leader assigns (COMPLETING_REBALANCE), then all members work (STABLE). Members wait
 * for the answer to JoinGroup in the first state and to SyncGroup in the second.
 */
record ClassicRebalance(GroupSettings settings) {
    static ClassicGroup groupMetadata(Group group) {
        return (ClassicGroup) group.metadata().orElseThrow();
    }

    /** Starts a rebalance, unless one is already waiting for members. */
    void prepareRebalance(Step step, Group group, String protocolType) {
        GroupState state = group.state();
        if (state == GroupState.PREPARING_REBALANCE) {
            return;
        }
        rejectWaitingRequests(step, group, "The group is rebalancing again");
        step.write(
                state == GroupState.EMPTY
                        ? new ClassicGroup(
                                group.id(),
                                GroupState.PREPARING_REBALANCE,
                                group.epoch(),
                                protocolType,
                                "",
                                "",
                                step.wallMs)
                        : groupMetadata(group)
                                .with(
                                        GroupState.PREPARING_REBALANCE,
                                        groupMetadata(group).leader()));
        if (state == GroupState.EMPTY) {
            group.initialDelayLimitMs = step.nowMs + 3L * settings.initialDelayMs();
            group.joinDeadlineMs = step.nowMs + settings.initialDelayMs();
        } else {
            group.initialDelayLimitMs = MemberTimers.NEVER;
            group.joinDeadlineMs = step.nowMs + maxRebalanceTimeoutMs(group.members());
        }
        step.shard.scheduleCheck(group, group.joinDeadlineMs);
    }

    /** Continues a rebalance that the previous coordinator started. */
    void resumeJoinPhase(Step step, Group group) {
        group.joinDeadlineMs = step.nowMs + maxRebalanceTimeoutMs(group.members());
        step.shard.scheduleCheck(group, group.joinDeadlineMs);
    }

    /** Rejects all waiting requests because of a rebalance. */
    static void rejectWaitingRequests(Step step, Group group, String why) {
        for (GroupMember member : group.members()) {
            if (member.timers.waitingTicket != MemberTimers.NO_TICKET) {
                step.reject(member.timers.takeWaitingTicket(), Fault.REBALANCE_IN_PROGRESS, why);
                renewSession(step, group, member);
            }
        }
    }

    private static int maxRebalanceTimeoutMs(Collection<GroupMember> members) {
        return members.stream()
                .mapToInt(member -> member.metadata().rebalanceTimeoutMs())
                .max()
                .orElse(0);
    }

    /** Extends the initial delay because another member has joined. */
    void extendInitialDelay(Step step, Group group) {
        if (group.initialDelayLimitMs != MemberTimers.NEVER) {
            group.joinDeadlineMs = Math.min(step.nowMs + settings.initialDelayMs(), group.initialDelayLimitMs);
            step.shard.scheduleCheck(group, group.joinDeadlineMs);
        }
    }

    /** Starts the next generation if all members have joined or the time to join is over. */
    void maybeCompleteJoin(Step step, Group group) {
        boolean waitsForMore = group.initialDelayLimitMs != MemberTimers.NEVER;
        boolean complete = !waitsForMore
                && group.members().stream().allMatch(member -> member.timers.waitingTicket != MemberTimers.NO_TICKET);
        if (group.state() == GroupState.PREPARING_REBALANCE && (complete || group.joinDeadlineMs <= step.nowMs)) {
            completeJoin(step, group);
        }
    }

    private void completeJoin(Step step, Group group) {
        for (GroupMember member : List.copyOf(group.members())) {
            boolean missed = member.timers.waitingTicket == MemberTimers.NO_TICKET;
            if (missed && member.metadata().instance().isEmpty()) {
                MemberReplacement.remove(step, group, member, Fault.UNKNOWN_MEMBER_ID);
            }
        }
        if (group.members().isEmpty()) {
            transitionToEmpty(step, group);
            return;
        }
        Optional<GroupMember> leader = group.member(groupMetadata(group).leader())
                .filter(member -> member.timers.waitingTicket != MemberTimers.NO_TICKET)
                .or(() -> group.members().stream()
                        .filter(member -> member.timers.waitingTicket != MemberTimers.NO_TICKET)
                        .findFirst());
        if (leader.isEmpty()) {
            // Only absent static members are left: wait until they return or their sessions expire.
            group.joinDeadlineMs = step.nowMs + maxRebalanceTimeoutMs(group.members());
            step.shard.scheduleCheck(group, group.joinDeadlineMs);
            return;
        }
        if (group.initialDelayLimitMs != MemberTimers.NEVER) {
            group.initialTopicsHash = OptionalLong.of(Subscriptions.hash(subscribed(group, step.topics)));
        }
        group.joinDeadlineMs = MemberTimers.NEVER;
        group.initialDelayLimitMs = MemberTimers.NEVER;
        ClassicGroup head = new ClassicGroup(
                group.id(),
                GroupState.COMPLETING_REBALANCE,
                group.epoch() + 1,
                groupMetadata(group).protocolType(),
                selectProtocol(group.members()),
                leader.get().id(),
                step.wallMs);
        step.write(head);
        for (GroupMember member : group.members()) {
            if (member.timers.waitingTicket != MemberTimers.NO_TICKET) {
                step.respond(member.timers.takeWaitingTicket(), joinResponse(group, member, Optional.empty()));
                renewSession(step, group, member);
                startRebalanceTimer(step, group, member);
            }
        }
    }

    /** The existing topics that members subscribe to. */
    static List<Topic> subscribed(Group group, GroupTopics topics) {
        return group.members().stream()
                .flatMap(member -> member.metadata().topics().stream())
                .distinct()
                .flatMap(name -> topics.named(name).stream())
                .toList();
    }

    /** The member must request its assignment within its rebalance timeout. */
    static void startRebalanceTimer(Step step, Group group, GroupMember member) {
        member.timers.rebalanceDeadlineMs = step.nowMs + member.metadata().rebalanceTimeoutMs();
        step.shard.scheduleCheck(group, member.timers.rebalanceDeadlineMs);
    }

    static void renewSession(Step step, Group group, GroupMember member) {
        member.timers.sessionEndsMs = step.nowMs + member.metadata().sessionTimeoutMs();
        step.shard.scheduleCheck(group, member.timers.sessionEndsMs);
    }

    /** Among the assignors that all members support, the one that most members prefer. */
    static String selectProtocol(Collection<GroupMember> members) {
        Map<String, Integer> known = new HashMap<>();
        members.forEach(member -> protocolNames(member.metadata()).forEach(name -> known.merge(name, 1, Integer::sum)));
        Map<String, Integer> votes = new TreeMap<>();
        for (GroupMember member : members) {
            protocolNames(member.metadata()).stream()
                    .filter(name -> known.getOrDefault(name, 0) == members.size())
                    .findFirst()
                    .ifPresent(name -> votes.merge(name, 1, Integer::sum));
        }
        return votes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }

    static List<String> protocolNames(Member member) {
        return member.protocols().stream().map(Protocol::name).distinct().toList();
    }

    /**
     * The answer to a member's JoinGroup. Only the leader gets the list of members.
     *
     * @param formerId of a static member that returns to the same generation
     */
    static Joined joinResponse(Group group, GroupMember member, Optional<String> formerId) {
        ClassicGroup head = groupMetadata(group);
        boolean leads = head.leader().equals(member.id());
        return new Joined(
                member.id(),
                head.epoch(),
                head.protocolType(),
                head.protocol(),
                head.leader(),
                formerId.filter(_ -> leads),
                leads
                        ? group.members().stream()
                                .map(other -> new JoinedMember(
                                        other.id(),
                                        other.metadata().instance(),
                                        metadata(other.metadata(), head.protocol())))
                                .toList()
                        : List.of());
    }

    static ImmutableBytes metadata(Member member, String protocol) {
        return member.protocols().stream()
                .filter(known -> known.name().equals(protocol))
                .map(Protocol::metadata)
                .findFirst()
                .orElse(ImmutableBytes.EMPTY);
    }

    /**
     * Stores the leader's assignments and answers all waiting members. Members without an assignment get an empty one.
     */
    void assign(Step step, Group group, List<MemberAssignment> assignments) {
        Map<String, ImmutableBytes> parts = new HashMap<>();
        assignments.forEach(part -> parts.put(part.member(), part.assignment()));
        ClassicGroup head = groupMetadata(group);
        for (GroupMember member : group.members()) {
            step.write(new CurrentAssignment(
                    group.id(),
                    member.id(),
                    head.epoch(),
                    member.current().epoch(),
                    PartitionSet.NONE,
                    PartitionSet.NONE,
                    parts.getOrDefault(member.id(), ImmutableBytes.EMPTY)));
        }
        step.write(head.with(GroupState.STABLE, head.leader()));
        for (GroupMember member : group.members()) {
            if (member.timers.waitingTicket != MemberTimers.NO_TICKET) {
                completeSync(step, member.timers.takeWaitingTicket(), group, member);
            }
        }
    }

    static void completeSync(Step step, long ticket, Group group, GroupMember member) {
        member.timers.rebalanceDeadlineMs = MemberTimers.NEVER;
        renewSession(step, group, member);
        ClassicGroup head = groupMetadata(group);
        step.respond(
                ticket,
                new Synced(
                        head.protocolType(), head.protocol(), member.current().assignment()));
    }

    /** Called after members left the group or were removed from it. */
    void membersLeft(Step step, Group group) {
        if (group.members().isEmpty()) {
            transitionToEmpty(step, group);
        } else {
            prepareRebalance(step, group, groupMetadata(group).protocolType());
            maybeCompleteJoin(step, group);
        }
    }

    private static void transitionToEmpty(Step step, Group group) {
        group.joinDeadlineMs = MemberTimers.NEVER;
        group.initialDelayLimitMs = MemberTimers.NEVER;
        step.write(new ClassicGroup(
                group.id(),
                GroupState.EMPTY,
                group.epoch() + 1,
                groupMetadata(group).protocolType(),
                "",
                "",
                step.wallMs));
    }
}
