package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.ConsumerProtocol.Assignment;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.groups.message.GroupRequest.JoinGroup;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.Topics.Topic;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Handles JoinGroup, SyncGroup and Heartbeat requests of classic groups. */
record ClassicDecisions(ClassicRebalance rebalances) {
    /** @param id of the member, which is already in the group or joins it now */
    void join(Step step, long ticket, JoinGroup request, Group group, String id) {
        Optional<Member> known = group.member(id).map(GroupMember::metadata);
        Member self = toMemberRecord(request, id, step.topics);
        GroupState state = group.state();
        boolean same = known.isPresent() && known.get().protocols().equals(self.protocols());
        boolean leads = group.metadata().orElse(null) instanceof ClassicGroup head
                && head.leader().equals(id);
        // The answer may have been lost. Only the leader of a stable group rejoins to trigger a new assignment.
        if (same && (state == GroupState.COMPLETING_REBALANCE || (state == GroupState.STABLE && !leads))) {
            respond(step, ticket, group, group.member(id).orElseThrow(), Optional.empty());
            return;
        }
        rebalances.prepareRebalance(step, group, request.protocolType());
        if (!known.equals(Optional.of(self))) {
            step.write(self);
        }
        if (known.isEmpty()) {
            rebalances.extendInitialDelay(step, group);
        }
        park(step, ticket, group.member(id).orElseThrow());
        rebalances.maybeCompleteJoin(step, group);
    }

    /** A static member rejoins with a new member id, which causes no rebalance unless something else has changed. */
    void rejoinStaticMember(Step step, long ticket, JoinGroup request, Group group, GroupMember old) {
        List<String> topics = old.metadata().topics();
        String protocol = ClassicRebalance.groupMetadata(group).protocol();
        String id = request.freshMember();
        Member self = toMemberRecord(request, id, step.topics);
        MemberReplacement.replace(step, group, old, self);
        GroupMember member = group.member(id).orElseThrow();
        boolean same = self.topics().equals(topics)
                && ClassicRebalance.selectProtocol(group.members()).equals(protocol);
        if (group.state() == GroupState.STABLE && same) {
            respond(step, ticket, group, member, Optional.of(old.id()));
            return;
        }
        rebalances.prepareRebalance(step, group, request.protocolType());
        park(step, ticket, member);
        rebalances.maybeCompleteJoin(step, group);
    }

    private static void respond(Step step, long ticket, Group group, GroupMember member, Optional<String> formerId) {
        ClassicRebalance.renewSession(step, group, member);
        ClassicRebalance.startRebalanceTimer(step, group, member);
        step.respond(ticket, ClassicRebalance.joinResponse(group, member, formerId));
    }

    /** Holds the request and suspends the member's timeouts. A repeated request replaces the earlier one. */
    private static void park(Step step, long ticket, GroupMember member) {
        long before = member.timers.takeWaitingTicket();
        if (before != MemberTimers.NO_TICKET) {
            step.reject(before, Fault.REBALANCE_IN_PROGRESS, "The member has sent a newer request");
        }
        member.timers.waitingTicket = ticket;
        member.timers.sessionEndsMs = MemberTimers.NEVER;
        member.timers.rebalanceDeadlineMs = MemberTimers.NEVER;
    }

    /** The member as it describes itself. Its topics are known only if the protocol type is {@code consumer}. */
    static Member toMemberRecord(JoinGroup request, String id, GroupTopics topics) {
        List<String> subscribed = request.protocolType().equals(ConsumerGroup.PROTOCOL_TYPE)
                ? ConsumerProtocol.subscription(request.protocols().getFirst().metadata(), topics)
                        .map(subscription -> subscription.topics().stream()
                                .distinct()
                                .sorted()
                                .toList())
                        .orElse(List.of())
                : List.of();
        return new Member(
                request.group(),
                id,
                request.instance(),
                Optional.empty(),
                request.client(),
                request.sessionTimeoutMs(),
                Math.max(request.rebalanceTimeoutMs(), 0),
                "",
                subscribed,
                "",
                request.protocols(),
                Optional.empty());
    }

    void sync(Step step, long ticket, SyncGroup request, Group group, GroupMember member) {
        ClassicGroup head = ClassicRebalance.groupMetadata(group);
        boolean checksProtocol =
                request.generation() == head.epoch() && !head.protocol().isEmpty();
        Optional<GroupRejection> rejection = validateProtocol(request, head.protocolType(), head.protocol())
                .filter(_ -> checksProtocol)
                .or(() -> validateGeneration(head, member, request.generation()));
        if (step.rejects(ticket, rejection)) {
            return;
        }
        if (head.state() == GroupState.STABLE) {
            boolean staticLeader = head.leader().equals(member.id())
                    && member.metadata().instance().isPresent();
            if (staticLeader && hasOtherPartitions(group, step.topics)) {
                step.reject(ticket, Fault.REBALANCE_IN_PROGRESS, "There are new partitions to assign: rejoin");
            } else {
                ClassicRebalance.completeSync(step, ticket, group, member);
            }
            return;
        }
        park(step, ticket, member);
        if (head.leader().equals(member.id())) {
            rebalances.assign(step, group, request.assignments());
        }
    }

    /**
     * Whether topics have more or fewer partitions than at the last assignment; the latter if a topic was deleted and
     * created again. A leader starts a rebalance for changes that it sees, but a static leader that returns sees only
     * later ones: it must rejoin once more for what changed while it was away. If the topics have never changed, its
     * assignor has left partitions out on purpose.
     */
    private static boolean hasOtherPartitions(Group group, GroupTopics topics) {
        Set<TopicPartition> assigned = new HashSet<>();
        for (GroupMember member : group.members()) {
            Optional<Assignment> assignment =
                    ConsumerProtocol.assignment(member.current().assignment(), topics);
            if (assignment.isEmpty()) {
                return false;
            }
            assigned.addAll(assignment.get().partitions().toList());
        }
        List<Topic> subscribed = ClassicRebalance.subscribed(group, topics);
        if (group.initialTopicsHash.equals(OptionalLong.of(Subscriptions.hash(subscribed)))) {
            // the leader may not have known a new topic yet
            Set<UUID> known = assigned.stream().map(TopicPartition::topicId).collect(Collectors.toSet());
            return subscribed.stream().anyMatch(topic -> !known.contains(topic.id()));
        }
        return subscribed.stream()
                .anyMatch(topic -> !assigned.contains(new TopicPartition(topic.id(), topic.partitions() - 1))
                        || assigned.contains(new TopicPartition(topic.id(), topic.partitions())));
    }

    static Optional<GroupRejection> validateProtocol(SyncGroup request, String type, String protocol) {
        return request.protocolType().orElse(type).equals(type)
                        && request.protocol().orElse(protocol).equals(protocol)
                ? Optional.empty()
                : MemberValidation.rejection(
                        Fault.INCONSISTENT_GROUP_PROTOCOL,
                        "The group uses the assignor '" + protocol + "' of protocol type '" + type + "'");
    }

    /** Accepts only the current generation. During a rebalance, the caller must rejoin. */
    private static Optional<GroupRejection> validateGeneration(ClassicGroup head, GroupMember member, int generation) {
        if (!MemberValidation.isCurrent(head, member, generation)) {
            return MemberValidation.rejection(
                    Fault.ILLEGAL_GENERATION, "The generation is " + head.epoch() + ", not " + generation);
        }
        return head.state() == GroupState.PREPARING_REBALANCE
                ? MemberValidation.rejection(Fault.REBALANCE_IN_PROGRESS, "The group is rebalancing: rejoin")
                : Optional.empty();
    }

    void heartbeat(Step step, long ticket, ClassicHeartbeat request, Group group, GroupMember member) {
        if (member.timers.waitingTicket == MemberTimers.NO_TICKET) {
            ClassicRebalance.renewSession(step, group, member);
        }
        Optional<GroupRejection> rejection =
                validateGeneration(ClassicRebalance.groupMetadata(group), member, request.generation());
        if (rejection.isPresent()) {
            rejection.get().respond(step, ticket);
        } else {
            step.respond(ticket, new GroupResponse.Acknowledged());
        }
    }
}
