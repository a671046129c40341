package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupAnswer.Joined;
import io.jofka.node.groups.message.GroupAnswer.JoinedMember;
import io.jofka.node.groups.message.GroupAnswer.Synced;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.Current;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRequest.MemberAssignment;
import io.jofka.node.groups.message.GroupRequest.Protocol;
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
    static ClassicGroup head(Group group) {
        return (ClassicGroup) group.head().orElseThrow();
    }

    /** Starts a rebalance, unless one is already waiting for members. */
    void gather(Step step, Group group, String protocolType) {
        GroupState state = group.state();
        if (state == GroupState.PREPARING_REBALANCE) {
            return;
        }
        dismiss(step, group, "The group is rebalancing again");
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
                        : head(group)
                                .with(
                                        GroupState.PREPARING_REBALANCE,
                                        head(group).leader()));
        if (state == GroupState.EMPTY) {
            group.gatherUntilMs = step.nowMs + 3L * settings.initialDelayMs();
            group.gatheredByMs = step.nowMs + settings.initialDelayMs();
        } else {
            group.gatherUntilMs = MemberTimers.NEVER;
            group.gatheredByMs = step.nowMs + slowest(group.members());
        }
        step.shard.wake(group, group.gatheredByMs);
    }

    /** Continues a rebalance that the previous coordinator started. */
    void regather(Step step, Group group) {
        group.gatheredByMs = step.nowMs + slowest(group.members());
        step.shard.wake(group, group.gatheredByMs);
    }

    /** Rejects all waiting requests because of a rebalance. */
    static void dismiss(Step step, Group group, String why) {
        for (GroupMember member : group.members()) {
            if (member.presence.waiting != MemberTimers.NOBODY) {
                step.refuse(member.presence.take(), Fault.REBALANCE_IN_PROGRESS, why);
                lives(step, group, member);
            }
        }
    }

    private static int slowest(Collection<GroupMember> members) {
        return members.stream()
                .mapToInt(member -> member.self().rebalanceTimeoutMs())
                .max()
                .orElse(0);
    }

    /** Extends the initial delay because another member has joined. */
    void prolong(Step step, Group group) {
        if (group.gatherUntilMs != MemberTimers.NEVER) {
            group.gatheredByMs = Math.min(step.nowMs + settings.initialDelayMs(), group.gatherUntilMs);
            step.shard.wake(group, group.gatheredByMs);
        }
    }

    /** Starts the next generation if all members have joined or the time to join is over. */
    void beginWhenGathered(Step step, Group group) {
        boolean waitsForMore = group.gatherUntilMs != MemberTimers.NEVER;
        boolean complete = !waitsForMore
                && group.members().stream().allMatch(member -> member.presence.waiting != MemberTimers.NOBODY);
        if (group.state() == GroupState.PREPARING_REBALANCE && (complete || group.gatheredByMs <= step.nowMs)) {
            begin(step, group);
        }
    }

    private void begin(Step step, Group group) {
        for (GroupMember member : List.copyOf(group.members())) {
            boolean missed = member.presence.waiting == MemberTimers.NOBODY;
            if (missed && member.self().instance().isEmpty()) {
                MemberReplacement.remove(step, group, member, Fault.UNKNOWN_MEMBER_ID);
            }
        }
        if (group.members().isEmpty()) {
            end(step, group);
            return;
        }
        Optional<GroupMember> leader = group.member(head(group).leader())
                .filter(member -> member.presence.waiting != MemberTimers.NOBODY)
                .or(() -> group.members().stream()
                        .filter(member -> member.presence.waiting != MemberTimers.NOBODY)
                        .findFirst());
        if (leader.isEmpty()) {
            // Only absent static members are left: wait until they return or their sessions expire.
            group.gatheredByMs = step.nowMs + slowest(group.members());
            step.shard.wake(group, group.gatheredByMs);
            return;
        }
        if (group.gatherUntilMs != MemberTimers.NEVER) {
            group.initialTopics = OptionalLong.of(Subscriptions.hash(subscribed(group, step.topics)));
        }
        group.gatheredByMs = MemberTimers.NEVER;
        group.gatherUntilMs = MemberTimers.NEVER;
        ClassicGroup head = new ClassicGroup(
                group.id(),
                GroupState.COMPLETING_REBALANCE,
                group.epoch() + 1,
                head(group).protocolType(),
                vote(group.members()),
                leader.get().id(),
                step.wallMs);
        step.write(head);
        for (GroupMember member : group.members()) {
            if (member.presence.waiting != MemberTimers.NOBODY) {
                step.done(member.presence.take(), joined(group, member, Optional.empty()));
                lives(step, group, member);
                isDue(step, group, member);
            }
        }
    }

    /** The existing topics that members subscribe to. */
    static List<Topic> subscribed(Group group, GroupTopics topics) {
        return group.members().stream()
                .flatMap(member -> member.self().topics().stream())
                .distinct()
                .flatMap(name -> topics.named(name).stream())
                .toList();
    }

    /** The member must request its assignment within its rebalance timeout. */
    static void isDue(Step step, Group group, GroupMember member) {
        member.presence.lateAtMs = step.nowMs + member.self().rebalanceTimeoutMs();
        step.shard.wake(group, member.presence.lateAtMs);
    }

    static void lives(Step step, Group group, GroupMember member) {
        member.presence.sessionEndsMs = step.nowMs + member.self().sessionTimeoutMs();
        step.shard.wake(group, member.presence.sessionEndsMs);
    }

    /** Among the assignors that all members support, the one that most members prefer. */
    static String vote(Collection<GroupMember> members) {
        Map<String, Integer> known = new HashMap<>();
        members.forEach(member -> names(member.self()).forEach(name -> known.merge(name, 1, Integer::sum)));
        Map<String, Integer> votes = new TreeMap<>();
        for (GroupMember member : members) {
            names(member.self()).stream()
                    .filter(name -> known.getOrDefault(name, 0) == members.size())
                    .findFirst()
                    .ifPresent(name -> votes.merge(name, 1, Integer::sum));
        }
        return votes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }

    static List<String> names(Member member) {
        return member.protocols().stream().map(Protocol::name).distinct().toList();
    }

    /**
     * The answer to a member's JoinGroup. Only the leader gets the list of members.
     *
     * @param formerId of a static member that returns to the same generation
     */
    static Joined joined(Group group, GroupMember member, Optional<String> formerId) {
        ClassicGroup head = head(group);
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
                                        other.id(), other.self().instance(), metadata(other.self(), head.protocol())))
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
        ClassicGroup head = head(group);
        for (GroupMember member : group.members()) {
            step.write(new Current(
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
            if (member.presence.waiting != MemberTimers.NOBODY) {
                synced(step, member.presence.take(), group, member);
            }
        }
    }

    static void synced(Step step, long ticket, Group group, GroupMember member) {
        member.presence.lateAtMs = MemberTimers.NEVER;
        lives(step, group, member);
        ClassicGroup head = head(group);
        step.done(
                ticket,
                new Synced(
                        head.protocolType(), head.protocol(), member.current().assignment()));
    }

    /** Called after members left the group or were removed from it. */
    void membersLeft(Step step, Group group) {
        if (group.members().isEmpty()) {
            end(step, group);
        } else {
            gather(step, group, head(group).protocolType());
            beginWhenGathered(step, group);
        }
    }

    private static void end(Step step, Group group) {
        group.gatheredByMs = MemberTimers.NEVER;
        group.gatherUntilMs = MemberTimers.NEVER;
        step.write(new ClassicGroup(
                group.id(), GroupState.EMPTY, group.epoch() + 1, head(group).protocolType(), "", "", step.wallMs));
    }
}
