package io.jofka.node.groups.machine;

import io.jofka.node.groups.machine.Step.PendingReply;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.DeleteOffsets;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.DescribeStreams;
import io.jofka.node.groups.message.GroupRequest.EndTransaction;
import io.jofka.node.groups.message.GroupRequest.ExpireOffsets;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.JoinGroup;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.Effects.Reply;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.shard.ShardMachine.ShardStats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Coordinates the groups of one shard, which is one partition of the offsets topic. Pure: no threads, files, clocks or
 * randomness. Its owner calls it as the package description says, and carries out the {@link Effects}.
 *
 * @param <T> the caller's ticket, returned with the answer
 */
public final class GroupMachine<T> implements ShardMachine<T, GroupRequest<?>, GroupRecord, GroupTopics> {
    private final GroupShard shard = new GroupShard();
    private final OffsetDecisions offsets;
    private final ConsumerDecisions consumers;
    private final StreamsDecisions streams;
    private final GroupAdminDecisions groups;
    private final Assignments assignments = new Assignments();
    private final ClassicProtocol classic;
    private final SessionExpiry sessions;
    private final OffsetExpiry expiry;
    private final OrphanedOffsets orphans = new OrphanedOffsets();

    /** Members that joined before the log lost records. They must rejoin, because their positions may be ahead of the surviving data. */
    private final Set<GroupMember> outdatedMembers = new HashSet<>();

    /** Callers without an answer yet. Inside the machine, tickets are numbers. */
    private final Map<Long, T> tickets = new HashMap<>();

    private long lastTicket;

    public GroupMachine(GroupSettings settings) {
        this.offsets = new OffsetDecisions(settings);
        ClassicRebalance generations = new ClassicRebalance(settings);
        MemberDepartures departures = new MemberDepartures(assignments, generations);
        MemberHeartbeats heartbeats = new MemberHeartbeats(settings);
        this.consumers = new ConsumerDecisions(settings, assignments, departures, heartbeats);
        this.streams = new StreamsDecisions(settings, assignments, departures, new StreamsResponses(heartbeats));
        this.classic = new ClassicProtocol(
                settings, new ClassicDecisions(generations), new ClassicMemberDecisions(assignments), departures);
        this.sessions = new SessionExpiry(generations, departures, consumers);
        this.groups = new GroupAdminDecisions(assignments);
        this.expiry = new OffsetExpiry(settings, assignments);
    }

    @Override
    public void replay(GroupRecord stored) {
        shard.replay(stored);
    }

    @Override
    public void replayLoss() {
        orphans.replayLoss(shard);
        shard.groups().forEach(group -> outdatedMembers.addAll(group.members()));
    }

    /** All sessions start again with their full timeout. */
    @Override
    public Effects<T, GroupRecord> start(ClockReading now, GroupTopics topics) {
        expiry.start(now.ms());
        orphans.start(now.ms());
        return step(now, topics, step -> {
            for (Group group : List.copyOf(shard.groups())) {
                sessions.restartTimers(step, group);
                rebalanceIfOutdated(step, group);
                sessions.end(step, group, outdatedMembers);
                shard.scheduleCheck(group, SessionExpiry.nextMs(group));
            }
            outdatedMembers.clear();
        });
    }

    @Override
    public Effects<T, GroupRecord> decide(T ticket, GroupRequest<?> request, ClockReading now, GroupTopics topics) {
        long number = ++lastTicket;
        tickets.put(number, ticket);
        return step(now, topics, step -> decide(step, number, request));
    }

    private void decide(Step step, long ticket, GroupRequest<?> request) {
        switch (request) {
            case ConsumerHeartbeat heartbeat -> consumers.heartbeat(step, ticket, heartbeat);
            case StreamsHeartbeat heartbeat -> streams.heartbeat(step, ticket, heartbeat);
            case DescribeStreams describe -> streams.describe(step, ticket, describe);
            case JoinGroup join -> classic.join(step, ticket, join);
            case SyncGroup sync -> classic.sync(step, ticket, sync);
            case ClassicHeartbeat heartbeat -> classic.heartbeat(step, ticket, heartbeat);
            case LeaveGroup leave -> classic.leave(step, ticket, leave);
            case CommitOffsets commit -> offsets.commit(step, ticket, commit);
            case CommitInTransaction commit -> offsets.commit(step, ticket, commit);
            case EndTransaction end -> offsets.end(step, ticket, end);
            case FetchOffsets fetch -> offsets.fetch(step, ticket, fetch);
            case DeleteOffsets delete -> groups.deleteOffsets(step, ticket, delete);
            case DescribeGroup describe -> groups.describe(step, ticket, describe.group());
            case ListGroups list -> groups.list(step, ticket, list);
            case DeleteGroup delete -> groups.delete(step, ticket, delete);
            case ExpireOffsets expire -> expiry.expire(step, ticket, expire);
        }
    }

    @Override
    public Effects<T, GroupRecord> topicsChanged(ClockReading now, GroupTopics topics) {
        return step(now, topics, step -> shard.groups().forEach(group -> rebalanceIfOutdated(step, group)));
    }

    private void rebalanceIfOutdated(Step step, Group group) {
        if (assignments.isOutdated(step.topics, group)) {
            assignments.rebalance(step, group);
        }
    }

    @Override
    public long deadlineMs() {
        return Math.min(orphans.deadlineMs(), Math.min(shard.deadlineMs(), expiry.nextMs()));
    }

    /** Ends sessions and waits whose time is over, and expires offsets. */
    @Override
    public Effects<T, GroupRecord> elapsed(ClockReading now, GroupTopics topics) {
        return step(now, topics, step -> {
            orphans.removeIfDue(step);
            for (Group group : shard.pollDueGroups(now.ms())) {
                sessions.elapsed(step, group);
                shard.scheduleCheck(group, SessionExpiry.nextMs(group));
            }
            expiry.elapsed(step);
        });
    }

    @Override
    public List<T> resign() {
        List<T> waiting = List.copyOf(tickets.values());
        tickets.clear();
        return waiting;
    }

    private Effects<T, GroupRecord> step(ClockReading now, GroupTopics topics, Consumer<Step> decision) {
        Step step = new Step(now, topics, shard);
        decision.accept(step);
        for (String changed : List.copyOf(step.changed)) {
            shard.group(changed).ifPresent(group -> consumers.notifyWaitingMembers(step, group));
        }
        List<Reply<T>> replies = new ArrayList<>(step.replies.size());
        for (PendingReply given : step.replies) {
            T ticket = Objects.requireNonNull(tickets.remove(given.ticket()), "a ticket was answered twice");
            replies.add(new Reply<>(ticket, given.outcome()));
        }
        return new Effects<>(step.records, replies, step.actions);
    }

    /** The number of groups, and of the members of all groups. */
    @Override
    public ShardStats stats() {
        return shard.stats();
    }

    /** The records that reproduce the current state, in no particular order. */
    List<GroupRecord> records() {
        return shard.records();
    }
}
