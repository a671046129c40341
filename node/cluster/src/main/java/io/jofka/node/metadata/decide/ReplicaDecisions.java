package io.jofka.node.metadata.decide;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas.Origin;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Decides on in-sync sets, leaders, and the placement of replicas. Pure. */
record ReplicaDecisions(MetadataLimits limits) {
    /** A partition that a command names, and the draft of its next state. */
    private record ResolvedPartition(TopicImage topic, PartitionDraft draft) {}

    private interface Rule<I, V> {
        Outcome<V> decide(I item, ResolvedPartition partition, LeaderSelection leadership);
    }

    /** Decides items one by one; each partition can be named only once. */
    private <I, V> Decision<List<Outcome<V>>> decideEach(
            MetadataImage image, List<I> items, Function<I, TopicPartition> key, Rule<I, V> rule) {
        LeaderSelection leadership = new LeaderSelection(image, Map.of());
        List<MetadataRecord> records = new ArrayList<>();
        List<Outcome<V>> outcomes = new ArrayList<>(items.size());
        Set<TopicPartition> seen = new HashSet<>();
        for (I item : items) {
            TopicPartition named = key.apply(item);
            Optional<ResolvedPartition> found = find(image, named);
            if (found.isEmpty()) {
                outcomes.add(Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, notFoundMessage(image, named)));
            } else if (!seen.add(named)) {
                outcomes.add(Outcome.rejected(Fault.INVALID_PARAMETER, "The partition is listed twice"));
            } else if (records.size() >= limits.maxChanges()) {
                outcomes.add(
                        Outcome.rejected(Fault.POLICY_VIOLATION, "The request changes too many partitions at once"));
            } else {
                Outcome<V> verdict = rule.decide(item, found.get(), leadership);
                outcomes.add(verdict);
                if (verdict instanceof Ok<V>) {
                    leadership.record(found.get().topic(), found.get().draft()).ifPresent(records::add);
                }
            }
        }
        return new Decision<>(records, outcomes);
    }

    private static String notFoundMessage(MetadataImage image, TopicPartition key) {
        return image.topic(key.topicId())
                .map(topic -> "Topic '" + topic.name() + "' has no partition " + key.partition())
                .orElse("Topic " + key.topicId() + " does not exist");
    }

    private static Optional<ResolvedPartition> find(MetadataImage image, TopicPartition key) {
        return image.topic(key.topicId())
                .flatMap(topic -> topic.partition(key.partition())
                        .map(partition -> new ResolvedPartition(topic, new PartitionDraft(partition))));
    }

    /** The results are the new partition epochs. */
    Decision<List<Outcome<Integer>>> alterIsr(MetadataImage image, AlterIsr command) {
        boolean current = image.node(command.node())
                .filter(node -> node.incarnation().equals(command.incarnation()) && !node.fenced())
                .isPresent();
        return decideEach(
                image,
                command.changes(),
                change -> new TopicPartition(change.topicId(), change.partition()),
                (change, named, leadership) -> current
                        ? isr(image, change, named, command.node(), leadership)
                        : Outcome.rejected(
                                Fault.PRECONDITION_FAILED,
                                "Node " + command.node() + " is fenced or has been restarted"));
    }

    private static Outcome<Integer> isr(
            MetadataImage image, IsrChange change, ResolvedPartition named, int leader, LeaderSelection leadership) {
        PartitionDraft draft = named.draft();
        PartitionImage old = draft.old();
        boolean resigns = !change.isr().contains(leader);
        if (change.leaderEpoch() > old.leaderEpoch()) {
            return Outcome.rejected(Fault.UNKNOWN_LEADER_EPOCH, "The leader epoch is " + old.leaderEpoch());
        }
        if (change.leaderEpoch() < old.leaderEpoch() || (old.leader() != leader && !resigns)) {
            return Outcome.rejected(
                    Fault.FENCED_LEADER_EPOCH,
                    "Node " + old.leader() + " leads the partition in epoch " + old.leaderEpoch());
        }
        if (change.partitionEpoch() != old.partitionEpoch()) {
            return Outcome.rejected(Fault.PRECONDITION_FAILED, "The partition epoch is " + old.partitionEpoch());
        }
        if (resigns) {
            return resign(named, change.isr(), leader, leadership);
        }
        List<Integer> isr = change.isr();
        if (!old.replicas().containsAll(isr) || new HashSet<>(isr).size() != isr.size()) {
            return Outcome.rejected(
                    Fault.INVALID_REPLICA_ASSIGNMENT,
                    "The in-sync replicas " + isr + " must be distinct and among the replicas " + old.replicas());
        }
        for (int node : isr) {
            if (!leadership.isAlive(node)) {
                return Outcome.rejected(Fault.PRECONDITION_FAILED, "Node " + node + " is fenced and cannot be in sync");
            }
            boolean sameIncarnation = old.isr().contains(node)
                    || image.node(node)
                            .map(NodeImage::incarnation)
                            .equals(Optional.ofNullable(change.joining().get(node)));
            if (!sameIncarnation) {
                return Outcome.rejected(
                        Fault.PRECONDITION_FAILED, "Node " + node + " has been restarted since it caught up");
            }
        }
        List<Integer> ordered = old.replicas().stream().filter(isr::contains).toList();
        if (!new HashSet<>(ordered).equals(new HashSet<>(old.isr()))) {
            draft.isr(ordered);
        }
        leadership.completeReassignment(named.topic(), draft);
        if (leadership.record(named.topic(), draft).isEmpty()) {
            // a leader proposes the current set to be sure of it: the partition epoch rises, so that no earlier
            // proposal still on its way can be accepted after this answer
            draft.confirmIsr();
        }
        return new Ok<>(old.partitionEpoch() + 1);
    }

    /**
     * A failed replica removes itself from the in-sync set; if it leads, another member takes over. An eligible replica
     * with a damaged log gives up its eligibility in the same way. The last in-sync replica resigns only if it lacks
     * records; an eligible one then leads, or else none. The leader epoch always rises: a fetch from before the failure
     * must not count for the replica's log after it.
     */
    private static Outcome<Integer> resign(
            ResolvedPartition named, List<Integer> proposed, int node, LeaderSelection leadership) {
        PartitionDraft draft = named.draft();
        PartitionImage old = draft.old();
        List<Integer> staying = PartitionDraft.without(old.isr(), List.of(node));
        boolean concerned = old.isr().contains(node) || old.eligible().contains(node);
        if (!concerned || !staying.equals(proposed)) {
            return Outcome.rejected(
                    Fault.INVALID_REPLICA_ASSIGNMENT,
                    "Node " + node + " can remove only itself from the in-sync replicas " + old.isr());
        }
        if (staying.isEmpty()
                && PartitionDraft.without(old.replicas(), List.of(node)).stream()
                        .anyMatch(leadership::isAlive)) {
            draft.isr = staying;
        } else if (staying.stream().noneMatch(leadership::isAlive)) {
            return Outcome.rejected(Fault.PRECONDITION_FAILED, "Node " + node + " is the only running in-sync replica");
        }
        if (staying.size() < draft.isr.size()) {
            draft.isr(staying);
        } else {
            draft.eligible = PartitionDraft.without(old.eligible(), List.of(node));
        }
        leadership.electLeader(named.topic(), draft);
        if (draft.leader == old.leader()) {
            draft.sameLeaderNewEpoch();
        }
        return new Ok<>(old.partitionEpoch() + 1);
    }

    private record PartitionElection(TopicPartition partition, int chosen) {}

    /** The results are the leaders. */
    Decision<List<Outcome<Integer>>> elect(MetadataImage image, ElectLeaders command) {
        List<PartitionElection> elections = new ArrayList<>(command.partitions().size());
        for (TopicPartition key : command.partitions()) {
            elections.add(new PartitionElection(key, command.chosen(elections.size())));
        }
        return decideEach(
                image,
                elections,
                PartitionElection::partition,
                (election, named, leadership) -> switch (command.kind()) {
                    case PREFERRED ->
                        electDesignated(named.draft(), named.draft().replicas.getFirst(), leadership);
                    case DESIGNATED -> electDesignated(named.draft(), election.chosen(), leadership);
                    case UNCLEAN -> electUnclean(named, election.chosen(), leadership);
                });
    }

    /** For elections in recovery mode. The lost metadata may have had a link, and a leader's epoch must exceed those in its log. */
    static <A> Decision<A> aboveLinkEpochs(MetadataImage image, EffectiveConfigs configs, Decision<A> elections) {
        boolean applies = configs.isRecovering(image);
        List<MetadataRecord> records = new ArrayList<>();
        for (MetadataRecord record : elections.records()) {
            if (applies && record instanceof MetadataRecord.PartitionChange change) {
                image.partition(new TopicPartition(change.topicId(), change.partition()))
                        .filter(old -> old.isr().isEmpty() && old.leaderEpoch() < CopyEpochs.LINKED)
                        .map(old -> old.inEpoch(CopyEpochs.LINKED + 2 * (old.leaderEpoch() + 1)))
                        .ifPresent(raised -> records.add(new MetadataRecord.Partition(change.topicId(), raised)));
            }
            records.add(record);
        }
        return new Decision<>(records, elections.response());
    }

    private static Outcome<Integer> electDesignated(PartitionDraft draft, int chosen, LeaderSelection leadership) {
        if (!draft.replicas.contains(chosen)) {
            return Outcome.rejected(
                    Fault.INVALID_REPLICA_ASSIGNMENT,
                    "Node " + chosen + " has no replica of the partition; its replicas are on " + draft.replicas);
        }
        if (draft.leader == chosen) {
            return Outcome.rejected(Fault.ELECTION_NOT_NEEDED, "Node " + chosen + " is already the leader");
        }
        if (!draft.isr.contains(chosen) || !leadership.mayLead(chosen)) {
            return Outcome.rejected(
                    Fault.PREFERRED_LEADER_NOT_AVAILABLE,
                    "Node " + chosen + " is not in sync, not running, or draining");
        }
        draft.leader = chosen;
        return new Ok<>(chosen);
    }

    /**
     * Loses records that only dead replicas have. A replica that can lead without loss is preferred to the chosen one.
     */
    private static Outcome<Integer> electUnclean(ResolvedPartition named, int chosen, LeaderSelection leadership) {
        PartitionDraft draft = named.draft();
        if (draft.leader >= 0 && leadership.isAlive(draft.leader)) {
            return Outcome.rejected(Fault.ELECTION_NOT_NEEDED, "Node " + draft.leader + " is already the leader");
        }
        leadership.electLeader(named.topic(), draft);
        if (draft.leader < 0) {
            if (chosen >= 0 && !(draft.replicas.contains(chosen) && leadership.isAlive(chosen))) {
                return Outcome.rejected(
                        Fault.PRECONDITION_FAILED,
                        "Node " + chosen + " has no replica of the partition or is not running");
            }
            Optional<Integer> any = draft.replicas.stream()
                    .filter(node -> leadership.isAlive(node) && (chosen < 0 || node == chosen))
                    .findFirst();
            if (any.isEmpty()) {
                return Outcome.rejected(Fault.ELIGIBLE_LEADERS_NOT_AVAILABLE, "None of the replicas is running");
            }
            draft.leader = any.get();
            draft.isr = List.of(draft.leader);
            draft.eligible = List.of();
            leadership.completeReassignment(named.topic(), draft);
        }
        return new Ok<>(draft.leader);
    }

    /** The results are the future replicas. */
    Decision<List<Outcome<List<Integer>>>> move(MetadataImage image, MoveReplicas command) {
        var decided = decideEach(image, command.moves(), Move::partition, (move, named, leadership) -> {
            if (command.origin() == Origin.AUTOMATIC
                    && BalanceDecisions.isOutdated(image, move, named.draft().old())) {
                return Outcome.<List<Integer>>rejected(Fault.PRECONDITION_FAILED, "The automatic move is out of date");
            }
            if (command.origin() != Origin.MANUAL) {
                move.target().ifPresent(target -> handOver(named.draft(), target, leadership));
            }
            return move.target().isEmpty()
                    ? cancel(named, leadership)
                    : move(move.target().get(), image, named, leadership);
        });
        return command.origin() == Origin.MANUAL ? BalanceDecisions.withPins(image, command.moves(), decided) : decided;
    }

    /** A leader that is to leave hands over first: only as a follower can it learn the outcome of its open appends. */
    private static void handOver(PartitionDraft draft, List<Integer> target, LeaderSelection leadership) {
        if (!target.contains(draft.leader)) {
            draft.leader = target.stream()
                    .filter(node -> draft.isr.contains(node) && leadership.mayLead(node))
                    .findFirst()
                    .orElse(draft.leader);
        }
    }

    private static Outcome<List<Integer>> cancel(ResolvedPartition named, LeaderSelection leadership) {
        PartitionDraft draft = named.draft();
        if (!draft.old().isMoving()) {
            return Outcome.rejected(Fault.NO_REASSIGNMENT_IN_PROGRESS, "The partition's replicas are not moving");
        }
        List<Integer> staying = PartitionDraft.without(draft.isr, draft.adding);
        if (staying.isEmpty()) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED, "The move cannot be cancelled: only added replicas are in sync");
        }
        draft.replicas = PartitionDraft.without(draft.replicas, draft.adding);
        draft.isr = staying;
        draft.eligible = PartitionDraft.without(draft.eligible, draft.adding);
        draft.adding = List.of();
        draft.removing = List.of();
        leadership.electLeader(named.topic(), draft);
        return new Ok<>(draft.replicas);
    }

    private Outcome<List<Integer>> move(
            List<Integer> target, MetadataImage image, ResolvedPartition named, LeaderSelection leadership) {
        PartitionDraft draft = named.draft();
        if (target.isEmpty()
                || target.size() > limits.maxReplicationFactor()
                || new HashSet<>(target).size() != target.size()) {
            return Outcome.rejected(
                    Fault.INVALID_REPLICA_ASSIGNMENT,
                    "A partition must have 1 to " + limits.maxReplicationFactor() + " replicas on different nodes, not "
                            + target);
        }
        List<Integer> before = PartitionDraft.without(draft.replicas, draft.adding);
        List<Integer> adding = PartitionDraft.without(target, before);
        for (int node : adding) {
            if (image.node(node).filter(NodeImage::isUsable).isEmpty()) {
                return Outcome.rejected(
                        Fault.INVALID_REPLICA_ASSIGNMENT,
                        "Node " + node + " is unknown, not running, draining, or not a broker");
            }
        }
        List<Integer> removing = PartitionDraft.without(before, target);
        List<Integer> dropped = PartitionDraft.without(draft.adding, target);
        List<Integer> replicas = new ArrayList<>(target);
        replicas.addAll(removing);
        List<Integer> staying = PartitionDraft.without(draft.isr, dropped);
        if (staying.isEmpty() && !draft.isr.isEmpty()) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED, "All in-sync replicas would be removed: cancel the current move first");
        }
        draft.replicas = List.copyOf(replicas);
        draft.isr = staying;
        draft.eligible = PartitionDraft.without(draft.eligible, dropped);
        draft.adding = adding;
        draft.removing = removing;
        leadership.completeReassignment(named.topic(), draft);
        leadership.electLeader(named.topic(), draft);
        return new Ok<>(target);
    }
}
