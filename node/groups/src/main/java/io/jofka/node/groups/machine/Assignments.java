package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.Assignor.Candidate;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.GroupMetadata;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Assigns the partitions of consumer groups (KIP-848): computes the target assignment and moves each member towards it.
 * A member first revokes the partitions that it loses. Only then does it reach the new epoch, and only then can other
 * members get those partitions.
 */
final class Assignments {
    final Subscriptions subscriptions = new Subscriptions();

    /**
     * Starts a group epoch with a new target assignment. Required after members, subscriptions or topics have changed.
     */
    void rebalance(Step step, Group group) {
        if (group.metadata().orElse(null) instanceof StreamsGroup) {
            StreamsAssignments.rebalance(step, group);
            return;
        }
        List<Candidate> candidates = group.members().stream()
                .map(member -> new Candidate(
                        member.id(),
                        member.metadata().instance().orElse(member.id()),
                        subscriptions.of(member.metadata(), step.topics),
                        member.target()))
                .toList();
        Assignor assignor = Assignor.named(assignorName(group)).orElseGet(UniformAssignor::new);
        Map<String, PartitionSet> assigned = assignor.assign(candidates);
        int epoch = Math.max(group.epoch(), step.topics.minEpoch()) + 1;
        step.write(new ConsumerGroup(group.id(), epoch, epoch, topicsHash(step.topics, group), step.wallMs));
        for (GroupMember member : group.members()) {
            MemberReplacement.updateTarget(step, group, member, assigned.getOrDefault(member.id(), PartitionSet.NONE));
        }
        group.changedAtMs = step.nowMs;
    }

    /** The assignor that most members request; usually all request the same one. */
    String assignorName(Group group) {
        Map<String, Integer> votes = new TreeMap<>();
        for (GroupMember member : group.members()) {
            String asked = member.metadata().assignor();
            votes.merge(asked.isEmpty() ? Assignor.DEFAULT : asked, 1, Integer::sum);
        }
        return votes.entrySet().stream()
                .max(Comparator.comparingInt(Map.Entry::getValue))
                .map(Map.Entry::getKey)
                .orElse(Assignor.DEFAULT);
    }

    /** Topics that at least one member subscribes to. */
    Map<UUID, Topic> subscribed(GroupTopics topics, Group group) {
        if (group.metadata().orElse(null) instanceof StreamsGroup) {
            return group.members().isEmpty() ? Map.of() : StreamsAssignments.topics(topics, group);
        }
        Map<UUID, Topic> subscribed = new HashMap<>();
        group.members().forEach(member -> subscribed.putAll(subscriptions.of(member.metadata(), topics)));
        return subscribed;
    }

    /** Partitions of the topics that members subscribe to; all partitions if a subscription cannot be read. */
    Predicate<TopicPartition> inUse(GroupTopics topics, Group group) {
        boolean unknown = group.members().stream()
                .map(GroupMember::metadata)
                .anyMatch(member -> member.type() == GroupType.CLASSIC
                        && ClassicMemberDecisions.subscription(member, topics).isEmpty());
        Set<UUID> subscribed = subscribed(topics, group).keySet();
        return partition -> unknown || subscribed.contains(partition.topicId());
    }

    /** Whether subscribed topics were created or deleted, or got partitions, since the last target assignment. */
    boolean isOutdated(GroupTopics topics, Group group) {
        return !group.members().isEmpty()
                && switch (group.metadata().orElse(null)) {
                    case ConsumerGroup head -> head.topicsHash() != topicsHash(topics, group);
                    case StreamsGroup head -> head.topicsHash() != StreamsAssignments.topicsHash(topics, group);
                    case null, default -> false;
                };
    }

    private long topicsHash(GroupTopics topics, Group group) {
        return Subscriptions.hash(subscribed(topics, group).values());
    }

    /**
     * Moves a member towards its target assignment, as far as currently possible.
     *
     * @param owned partitions that the member reports; empty: none reported, so it may still own all that it was
     *     assigned
     */
    CurrentAssignment reconcile(Step step, Group group, GroupMember member, Optional<PartitionSet> owned) {
        CurrentAssignment now = member.current();
        PartitionSet lost = partitionsToRevoke(member);
        boolean holds =
                owned.isEmpty() ? !lost.isEmpty() : !owned.get().intersect(lost).isEmpty();
        if (holds) {
            return startRevocation(step, member, lost);
        }
        GroupMetadata head = group.metadata().orElseThrow();
        PartitionSet kept = now.assigned().minus(lost);
        member.timers.rebalanceDeadlineMs = MemberTimers.NEVER;
        return write(
                step,
                now,
                new CurrentAssignment(
                        group.id(),
                        member.id(),
                        head.assignmentEpoch(),
                        now.epoch() == head.assignmentEpoch() ? now.previousEpoch() : now.epoch(),
                        kept.plus(member.target().filter(group.freeFor(member, kept))),
                        PartitionSet.NONE,
                        ImmutableBytes.EMPTY));
    }

    /**
     * The state for a member that has not yet seen its current epoch. It advances only after it has, so it is never
     * more than one epoch behind, however many answers are lost; a member further behind is fenced. The state may
     * include partitions that the member is about to lose and never owned, because a member only confirms changes.
     *
     * @param owned partitions that the member reports, perhaps in an old request: no proof that it revoked the others
     */
    CurrentAssignment assignmentForRetry(Step step, GroupMember member, PartitionSet owned) {
        PartitionSet lost = partitionsToRevoke(member);
        if (!lost.isEmpty()) {
            startRevocationTimer(step, member);
        }
        return owned.intersect(lost).isEmpty() ? member.current() : startRevocation(step, member, lost);
    }

    private static PartitionSet partitionsToRevoke(GroupMember member) {
        CurrentAssignment now = member.current();
        return now.revoking().plus(now.assigned().minus(member.target()));
    }

    /** Other members wait for the partitions that this one loses: it must revoke them within its rebalance timeout. */
    private static void startRevocationTimer(Step step, GroupMember member) {
        if (member.timers.rebalanceDeadlineMs == MemberTimers.NEVER) {
            member.timers.rebalanceDeadlineMs = step.nowMs + member.metadata().rebalanceTimeoutMs();
        }
    }

    private static CurrentAssignment startRevocation(Step step, GroupMember member, PartitionSet lost) {
        startRevocationTimer(step, member);
        CurrentAssignment now = member.current();
        return write(
                step,
                now,
                new CurrentAssignment(
                        now.group(),
                        now.member(),
                        now.epoch(),
                        now.previousEpoch(),
                        now.assigned().minus(lost),
                        lost,
                        ImmutableBytes.EMPTY));
    }

    private static CurrentAssignment write(Step step, CurrentAssignment now, CurrentAssignment next) {
        if (!next.equals(now)) {
            step.write(next);
        }
        return next;
    }
}
