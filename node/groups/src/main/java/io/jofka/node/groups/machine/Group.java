package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.GroupMetadata;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRecord.Offset;
import io.jofka.node.groups.message.GroupRecord.Pending;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRecord.Target;
import io.jofka.node.groups.message.GroupRecord.Tombstone;
import io.jofka.node.groups.message.GroupRecord.TopologyOf;
import io.jofka.node.groups.message.GroupResponse.EndpointTasks;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.streams.Task;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The state of one group: its latest records and what follows from them. Only {@link #replay} changes the records. */
final class Group {
    private final String id;
    private @Nullable GroupMetadata metadata;
    private @Nullable Topology topology;
    private final Map<String, GroupMember> members = new TreeMap<>();
    private final Map<String, String> instances = new HashMap<>();
    private final Map<TopicPartition, Offset> offsets = new HashMap<>();
    /** Offsets in open transactions, in the order in which they were last sent. */
    private final SequencedMap<GroupKey, Pending> pending = new LinkedHashMap<>();
    /**
     * Current and target assignments whose member record has not been replayed yet: compaction can change the order.
     */
    private final Map<String, CurrentAssignment> orphanedCurrents = new TreeMap<>();

    private final Map<String, Target> orphanedTargets = new TreeMap<>();
    /** The member that owns a partition or still has to revoke it. */
    private final Map<TopicPartition, String> owners = new HashMap<>();
    /** Computed on demand; null after every change. */
    private @Nullable GroupState state;
    /** When to check the group's deadlines next: at the earliest of them or before. */
    long wakeAtMs = MemberTimers.NEVER;
    /** Streams groups: the member that asked all others to stop; null: none. */
    @Nullable
    String stoppedBy;
    /** Streams groups: computed on demand; null after every change of assignments. */
    @Nullable
    List<EndpointTasks> endpoints;
    /** Classic groups: when the wait for members to join the next generation ends; otherwise never. */
    long joinDeadlineMs = MemberTimers.NEVER;
    /** Classic groups: the latest end of the initial delay; never: there is none. */
    long initialDelayLimitMs = MemberTimers.NEVER;
    /** Classic groups: hash of the subscribed topics when the first members joined; empty: this coordinator does not know. */
    OptionalLong initialTopicsHash = OptionalLong.empty();
    /** Member ids given to clients that must rejoin with them, and when each id expires. */
    final Map<String, Long> pendingMembers = new TreeMap<>();
    /** When a change of members or topics last changed the target assignment. */
    long changedAtMs = Long.MIN_VALUE / 2;

    Group(String id) {
        this.id = id;
    }

    String id() {
        return id;
    }

    Optional<GroupMetadata> metadata() {
        return Optional.ofNullable(metadata);
    }

    /** What the members of a streams group run. */
    Optional<Topology> topology() {
        return Optional.ofNullable(topology);
    }

    int epoch() {
        return metadata == null ? 0 : metadata.epoch();
    }

    Collection<GroupMember> members() {
        return members.values();
    }

    Optional<GroupMember> member(String member) {
        return Optional.ofNullable(members.get(member));
    }

    /** The static member with this instance id. */
    Optional<GroupMember> instance(String instance) {
        return Optional.ofNullable(instances.get(instance)).flatMap(this::member);
    }

    Map<TopicPartition, Offset> offsets() {
        return offsets;
    }

    List<Pending> pending() {
        return List.copyOf(pending.values());
    }

    boolean isFree(TopicPartition partition) {
        return !owners.containsKey(partition);
    }

    /**
     * What the member can get now, besides what it keeps. A process has one state directory, so in streams groups, none
     * of its members may still have the task in another role.
     */
    Predicate<TopicPartition> freeFor(GroupMember member, PartitionSet kept) {
        Optional<String> process = member.metadata().streams().map(StreamsClient::process);
        if (process.isEmpty()) {
            return this::isFree;
        }
        Set<TopicPartition> busy = new HashSet<>();
        kept.forEach(task -> busy.add(Task.active(task)));
        for (GroupMember other : members.values()) {
            if (other != member
                    && other.metadata().streams().map(StreamsClient::process).equals(process)) {
                other.current().assigned().forEach(task -> busy.add(Task.active(task)));
                other.current().revoking().forEach(task -> busy.add(Task.active(task)));
            }
        }
        return task -> isFree(task) && !busy.contains(Task.active(task));
    }

    boolean isFreeFor(String member, TopicPartition partition) {
        return owners.getOrDefault(partition, member).equals(member);
    }

    boolean exists() {
        return metadata != null
                || !members.isEmpty()
                || !offsets.isEmpty()
                || !pending.isEmpty()
                || !pendingMembers.isEmpty();
    }

    boolean hasNoState() {
        return !exists() && topology == null && orphanedCurrents.isEmpty() && orphanedTargets.isEmpty();
    }

    GroupState state() {
        if (state == null) {
            state = switch (metadata) {
                case ClassicGroup classic -> classic.state();
                case ConsumerGroup consumer -> state(consumer);
                case StreamsGroup streams when members.isEmpty() || streams.ready() -> state(streams);
                case StreamsGroup _ -> GroupState.NOT_READY;
                case null -> GroupState.EMPTY;
            };
        }
        return state;
    }

    /** As in Kafka, a group is not shown as stable while a static member of the Kafka protocol is away. */
    GroupState reportedState() {
        boolean waits = state() == GroupState.STABLE
                && members.values().stream().anyMatch(member -> member.hasLeftTemporarily() && !member.isRest());
        return waits ? GroupState.RECONCILING : state();
    }

    private GroupState state(GroupMetadata coordinated) {
        if (members.isEmpty()) {
            return GroupState.EMPTY;
        }
        boolean settled = members.values().stream().allMatch(member -> isReconciled(member, coordinated));
        return settled ? GroupState.STABLE : GroupState.RECONCILING;
    }

    private static boolean isReconciled(GroupMember member, GroupMetadata coordinated) {
        CurrentAssignment current = member.current();
        return member.hasLeftTemporarily()
                || (current.epoch() == coordinated.assignmentEpoch()
                        && current.revoking().isEmpty()
                        && current.assigned().equals(member.target()));
    }

    void replay(GroupRecord replayed) {
        state = null;
        if (!(replayed instanceof Offset) && !(replayed instanceof Pending)) {
            endpoints = null;
        }
        switch (replayed) {
            case GroupMetadata newer -> metadata = newer;
            case TopologyOf newer -> topology = newer.topology();
            case Member member -> replay(member);
            case CurrentAssignment current ->
                member(current.member())
                        .ifPresentOrElse(member -> replay(member, current), () -> keepOrphaned(current));
            case Target target ->
                member(target.member())
                        .ifPresentOrElse(
                                member -> member.setTarget(target.partitions()),
                                () -> orphanedTargets.put(target.member(), target));
            case Offset offset -> offsets.put(offset.offset().partition(), offset);
            case Pending offset -> pending.putLast(offset.key(), offset);
            case Tombstone(GroupKey key) -> remove(key);
        }
    }

    private void replay(Member newer) {
        GroupMember known = members.get(newer.member());
        if (known == null) {
            GroupMember fresh = new GroupMember(newer);
            members.put(newer.member(), fresh);
            Optional.ofNullable(orphanedCurrents.remove(newer.member())).ifPresent(current -> replay(fresh, current));
            Optional.ofNullable(orphanedTargets.remove(newer.member()))
                    .ifPresent(target -> fresh.setTarget(target.partitions()));
        } else {
            known.metadata().instance().ifPresent(instance -> instances.remove(instance, newer.member()));
            known.replay(newer);
        }
        newer.instance().ifPresent(instance -> instances.put(instance, newer.member()));
    }

    private void replay(GroupMember member, CurrentAssignment newer) {
        releasePartitions(member);
        member.replay(newer);
        newer.assigned().forEach(partition -> owners.put(partition, member.id()));
        newer.revoking().forEach(partition -> owners.put(partition, member.id()));
    }

    /** An empty record is the same as none. */
    private void keepOrphaned(CurrentAssignment current) {
        if (current.equals(GroupMember.emptyAssignment(id, current.member()))) {
            orphanedCurrents.remove(current.member());
        } else {
            orphanedCurrents.put(current.member(), current);
        }
    }

    private void releasePartitions(GroupMember member) {
        member.current().assigned().forEach(partition -> owners.remove(partition, member.id()));
        member.current().revoking().forEach(partition -> owners.remove(partition, member.id()));
    }

    private void remove(GroupKey key) {
        switch (key) {
            case GroupKey.OfGroup _ -> metadata = null;
            case GroupKey.OfTopology _ -> topology = null;
            case GroupKey.OfMember of -> removeMember(of.member());
            case GroupKey.OfCurrent of -> {
                orphanedCurrents.remove(of.member());
                member(of.member()).ifPresent(member -> replay(member, GroupMember.emptyAssignment(id, member.id())));
            }
            case GroupKey.OfTarget of -> {
                orphanedTargets.remove(of.member());
                member(of.member()).ifPresent(member -> member.setTarget(PartitionSet.NONE));
            }
            case GroupKey.OfOffset of -> offsets.remove(of.partition());
            case GroupKey.OfPending of -> pending.remove(of);
        }
    }

    private void removeMember(String member) {
        GroupMember gone = members.remove(member);
        if (gone == null) {
            return;
        }
        releasePartitions(gone);
        gone.metadata().instance().ifPresent(instance -> instances.remove(instance, member));
        keepOrphaned(gone.current());
        if (!gone.target().isEmpty()) {
            orphanedTargets.put(member, new Target(id, member, gone.target()));
        }
    }

    /** The records that reproduce this state, without empty ones. */
    List<GroupRecord> records() {
        List<GroupRecord> all = new ArrayList<>();
        metadata().ifPresent(all::add);
        topology().ifPresent(known -> all.add(new TopologyOf(id, known)));
        for (GroupMember member : members.values()) {
            all.add(member.metadata());
            if (!member.current().equals(GroupMember.emptyAssignment(id, member.id()))) {
                all.add(member.current());
            }
            if (!member.target().isEmpty()) {
                all.add(new Target(id, member.id(), member.target()));
            }
        }
        all.addAll(orphanedCurrents.values());
        all.addAll(orphanedTargets.values());
        all.addAll(offsets.values());
        all.addAll(pending.values());
        return all;
    }
}
