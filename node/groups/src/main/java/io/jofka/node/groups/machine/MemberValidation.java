package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.Current;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.shard.PartitionSet;
import java.util.Optional;

/** Checks that a caller is the member it claims to be, in a valid generation or epoch. */
final class MemberValidation {
    private MemberValidation() {}

    /** @param inTransaction whether the caller needs no membership, since its transactional id fences others (KIP-447) */
    static Optional<GroupRefusal> commits(Optional<Group> group, CommitOffsets request, boolean inTransaction) {
        boolean noMembers = group.isEmpty() || group.get().members().isEmpty();
        boolean anonymous = request.epoch() < 0
                && request.member().isEmpty()
                && request.instance().isEmpty();
        if (request.epoch() < 0 && (noMembers || (inTransaction && anonymous))) {
            // consumers that choose their own partitions may send a member id, too
            return Optional.empty();
        }
        if (group.isEmpty()) {
            return refusal(Fault.GROUP_ID_NOT_FOUND, "Group '" + request.group() + "' no longer exists");
        }
        if (anonymous) {
            return refusal(Fault.UNKNOWN_MEMBER_ID, "The group has members, and only they can commit offsets");
        }
        boolean classic = group.get().head().orElse(null) instanceof ClassicGroup;
        // a static member that is joining again has no member id yet, and being fenced would end it
        Optional<String> instance =
                request.instance().filter(_ -> classic && !request.member().isEmpty());
        Optional<GroupRefusal> fenced = instance(group.get(), request.member(), instance);
        if (fenced.isPresent()) {
            return fenced;
        }
        Optional<GroupMember> member = group.get().member(request.member());
        if (member.isEmpty()) {
            return unknown(request.member());
        }
        if (commitsByPartition(member.get(), request.epoch())) {
            return Optional.empty();
        }
        return epoch(group.get(), member.get(), request.epoch())
                .or(() -> group.get().state() == GroupState.COMPLETING_REBALANCE && !inTransaction
                        ? refusal(
                                Fault.REBALANCE_IN_PROGRESS,
                                "The group is rebalancing: its new assignment is not known yet")
                        : Optional.empty());
    }

    /** Whether a Kafka client commits with an older member epoch, which is valid for some partitions (KIP-1251). */
    static boolean commitsByPartition(GroupMember member, int epoch) {
        return member.self().type() != GroupType.CLASSIC
                && !member.isRest()
                && epoch < member.current().epoch();
    }

    /** Checks the sender of a heartbeat of the consumer or streams protocol that does not join. */
    static Optional<GroupRefusal> heartbeats(
            Optional<Group> group, GroupType type, String member, Optional<String> instance) {
        // a group turns classic when its last other member expires: that member must learn that it can join again
        boolean fits = group.flatMap(Group::head)
                .filter(head -> head.protocolType()
                        .equals(type == GroupType.STREAMS ? StreamsGroup.PROTOCOL_TYPE : ConsumerGroup.PROTOCOL_TYPE))
                .isPresent();
        if (!fits) {
            return refusal(Fault.GROUP_ID_NOT_FOUND, "There is no group of this protocol with this id");
        }
        return member(group.orElseThrow(), type, member, instance);
    }

    /** Why the caller is not a member that uses this protocol; empty: it is one. */
    static Optional<GroupRefusal> member(Group group, GroupType type, String member, Optional<String> instance) {
        return instance(group, member, instance)
                .or(() -> group.member(member)
                                .filter(known -> known.self().type() == type)
                                .isPresent()
                        ? Optional.empty()
                        : unknown(member));
    }

    /** Checks the member only if the coordinator assigns partitions: in other groups, any caller can read offsets. */
    static Optional<GroupRefusal> fetches(Optional<Group> group, FetchOffsets request) {
        boolean assigned = group.flatMap(Group::head)
                .filter(head -> !(head instanceof ClassicGroup))
                .isPresent();
        if (request.member().isEmpty() || !assigned) {
            return Optional.empty();
        }
        Optional<GroupMember> member =
                group.orElseThrow().member(request.member().get());
        return member.isEmpty()
                ? unknown(request.member().get())
                : epoch(group.orElseThrow(), member.get(), request.epoch());
    }

    /**
     * The previous epoch is valid only for a member that missed the newer one and owns nothing that others may have.
     *
     * @param owned what the member reports; empty: nothing reported
     */
    static Optional<GroupRefusal> fenced(Current current, int epoch, Optional<PartitionSet> owned) {
        boolean lostAnswer = epoch == current.previousEpoch()
                && owned.filter(current.assigned().plus(current.revoking())::containsAll)
                        .isPresent();
        return epoch == current.epoch() || lostAnswer
                ? Optional.empty()
                : refusal(Fault.FENCED_MEMBER_EPOCH, "The member epoch is " + current.epoch() + ", not " + epoch);
    }

    /** Rejects an instance id that the group does not have, and a static member that another one has replaced. */
    static Optional<GroupRefusal> instance(Group group, String member, Optional<String> instance) {
        Optional<GroupMember> known = instance.flatMap(group::instance);
        if (instance.isPresent() && known.isEmpty()) {
            return refusal(Fault.UNKNOWN_MEMBER_ID, "The group has no instance '" + instance.get() + "'");
        }
        return known.isPresent() && !known.get().id().equals(member)
                ? refusal(
                        Fault.FENCED_INSTANCE_ID,
                        "Instance '" + instance.get() + "' now belongs to member '"
                                + known.get().id() + "'")
                : Optional.empty();
    }

    static Optional<GroupRefusal> sessionTimeout(GroupSettings settings, int timeoutMs) {
        int min = settings.minSessionTimeoutMs();
        int max = settings.maxSessionTimeoutMs();
        return timeoutMs < min || timeoutMs > max
                ? refusal(
                        Fault.INVALID_SESSION_TIMEOUT,
                        "The session timeout must be between " + min + " and " + max + " ms")
                : Optional.empty();
    }

    static Optional<GroupRefusal> unknown(String member) {
        return refusal(Fault.UNKNOWN_MEMBER_ID, "The group has no member '" + member + "'");
    }

    private static Optional<GroupRefusal> epoch(Group group, GroupMember member, int epoch) {
        if (group.head().orElse(null) instanceof ClassicGroup head) {
            return isCurrent(head, member, epoch)
                    ? Optional.empty()
                    : refusal(Fault.ILLEGAL_GENERATION, "The generation is " + head.epoch() + ", not " + epoch);
        }
        boolean classic = member.self().type() == GroupType.CLASSIC;
        boolean lostAnswer = !classic && epoch == member.current().previousEpoch();
        return epoch == member.current().epoch() || lostAnswer
                ? Optional.empty()
                : refusal(
                        classic ? Fault.ILLEGAL_GENERATION : Fault.STALE_MEMBER_EPOCH,
                        "Member '" + member.id() + "' is at epoch "
                                + member.current().epoch() + ", not " + epoch);
    }

    /** When members take the assignment back from the coordinator, they know only their last member epochs. */
    static boolean isCurrent(ClassicGroup head, GroupMember member, int generation) {
        return generation == head.epoch()
                || (head.state() == GroupState.PREPARING_REBALANCE
                        && head.protocol().isEmpty()
                        && generation == member.current().epoch());
    }

    static Optional<GroupRefusal> refusal(Fault fault, String detail) {
        return Optional.of(new GroupRefusal(fault, detail));
    }
}
