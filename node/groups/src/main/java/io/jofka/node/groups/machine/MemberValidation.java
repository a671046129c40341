package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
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
    static Optional<GroupRejection> validateCommit(
            Optional<Group> group, CommitOffsets request, boolean inTransaction) {
        boolean noMembers = group.isEmpty() || group.get().members().isEmpty();
        boolean anonymous = request.epoch() < 0
                && request.member().isEmpty()
                && request.instance().isEmpty();
        if (request.epoch() < 0 && (noMembers || (inTransaction && anonymous))) {
            // consumers that choose their own partitions may send a member id, too
            return Optional.empty();
        }
        if (group.isEmpty()) {
            return rejection(Fault.GROUP_ID_NOT_FOUND, "Group '" + request.group() + "' no longer exists");
        }
        if (anonymous) {
            return rejection(Fault.UNKNOWN_MEMBER_ID, "The group has members, and only they can commit offsets");
        }
        boolean classic = group.get().metadata().orElse(null) instanceof ClassicGroup;
        // a static member that is joining again has no member id yet, and being fenced would end it
        Optional<String> instance =
                request.instance().filter(_ -> classic && !request.member().isEmpty());
        Optional<GroupRejection> fenced = validateInstanceId(group.get(), request.member(), instance);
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
        return validateEpoch(group.get(), member.get(), request.epoch())
                .or(() -> group.get().state() == GroupState.COMPLETING_REBALANCE && !inTransaction
                        ? rejection(
                                Fault.REBALANCE_IN_PROGRESS,
                                "The group is rebalancing: its new assignment is not known yet")
                        : Optional.empty());
    }

    /** Whether a Kafka client commits with an older member epoch, which is valid for some partitions (KIP-1251). */
    static boolean commitsByPartition(GroupMember member, int epoch) {
        return member.metadata().type() != GroupType.CLASSIC
                && !member.isRest()
                && epoch < member.current().epoch();
    }

    /** Checks the sender of a heartbeat of the consumer or streams protocol that does not join. */
    static Optional<GroupRejection> validateHeartbeat(
            Optional<Group> group, GroupType type, String member, Optional<String> instance) {
        // a group turns classic when its last other member expires: that member must learn that it can join again
        boolean fits = group.flatMap(Group::metadata)
                .filter(head -> head.protocolType()
                        .equals(type == GroupType.STREAMS ? StreamsGroup.PROTOCOL_TYPE : ConsumerGroup.PROTOCOL_TYPE))
                .isPresent();
        if (!fits) {
            return rejection(Fault.GROUP_ID_NOT_FOUND, "There is no group of this protocol with this id");
        }
        return validateMember(group.orElseThrow(), type, member, instance);
    }

    /** Why the caller is not a member that uses this protocol; empty: it is one. */
    static Optional<GroupRejection> validateMember(
            Group group, GroupType type, String member, Optional<String> instance) {
        return validateInstanceId(group, member, instance)
                .or(() -> group.member(member)
                                .filter(known -> known.metadata().type() == type)
                                .isPresent()
                        ? Optional.empty()
                        : unknown(member));
    }

    /** Checks the member only if the coordinator assigns partitions: in other groups, any caller can read offsets. */
    static Optional<GroupRejection> validateFetch(Optional<Group> group, FetchOffsets request) {
        boolean assigned = group.flatMap(Group::metadata)
                .filter(head -> !(head instanceof ClassicGroup))
                .isPresent();
        if (request.member().isEmpty() || !assigned) {
            return Optional.empty();
        }
        Optional<GroupMember> member =
                group.orElseThrow().member(request.member().get());
        return member.isEmpty()
                ? unknown(request.member().get())
                : validateEpoch(group.orElseThrow(), member.get(), request.epoch());
    }

    /**
     * The previous epoch is valid only for a member that missed the newer one and owns nothing that others may have.
     *
     * @param owned what the member reports; empty: nothing reported
     */
    static Optional<GroupRejection> validateHeartbeatEpoch(
            CurrentAssignment current, int epoch, Optional<PartitionSet> owned) {
        boolean lostResponse = epoch == current.previousEpoch()
                && owned.filter(current.assigned().plus(current.revoking())::containsAll)
                        .isPresent();
        return epoch == current.epoch() || lostResponse
                ? Optional.empty()
                : rejection(Fault.FENCED_MEMBER_EPOCH, "The member epoch is " + current.epoch() + ", not " + epoch);
    }

    /** Tells a REST client that another one has joined under its name, rather than that it should join again. */
    static Optional<GroupRejection> validateNotReplaced(GroupMember member, int epoch) {
        return epoch > 0 && epoch < member.timers.joinedEpoch
                ? rejection(Fault.FENCED_INSTANCE_ID, "Member '" + member.id() + "' has joined again since this epoch")
                : Optional.empty();
    }

    /** Rejects an instance id that the group does not have, and a static member that another one has replaced. */
    static Optional<GroupRejection> validateInstanceId(Group group, String member, Optional<String> instance) {
        Optional<GroupMember> known = instance.flatMap(group::instance);
        if (instance.isPresent() && known.isEmpty()) {
            return rejection(Fault.UNKNOWN_MEMBER_ID, "The group has no instance '" + instance.get() + "'");
        }
        return known.isPresent() && !known.get().id().equals(member)
                ? rejection(
                        Fault.FENCED_INSTANCE_ID,
                        "Instance '" + instance.get() + "' now belongs to member '"
                                + known.get().id() + "'")
                : Optional.empty();
    }

    static Optional<GroupRejection> validateSessionTimeout(GroupSettings settings, int timeoutMs) {
        int min = settings.minSessionTimeoutMs();
        int max = settings.maxSessionTimeoutMs();
        return timeoutMs < min || timeoutMs > max
                ? rejection(
                        Fault.INVALID_SESSION_TIMEOUT,
                        "The session timeout must be between " + min + " and " + max + " ms")
                : Optional.empty();
    }

    static Optional<GroupRejection> unknown(String member) {
        return rejection(Fault.UNKNOWN_MEMBER_ID, "The group has no member '" + member + "'");
    }

    private static Optional<GroupRejection> validateEpoch(Group group, GroupMember member, int epoch) {
        if (group.metadata().orElse(null) instanceof ClassicGroup head) {
            return isCurrent(head, member, epoch)
                    ? Optional.empty()
                    : rejection(Fault.ILLEGAL_GENERATION, "The generation is " + head.epoch() + ", not " + epoch);
        }
        Optional<GroupRejection> replaced = validateNotReplaced(member, epoch);
        if (replaced.isPresent()) {
            return replaced;
        }
        boolean classic = member.metadata().type() == GroupType.CLASSIC;
        boolean lostResponse = !classic && epoch == member.current().previousEpoch();
        return epoch == member.current().epoch() || lostResponse
                ? Optional.empty()
                : rejection(
                        classic ? Fault.ILLEGAL_GENERATION : Fault.STALE_MEMBER_EPOCH,
                        "Member '" + member.id() + "' is at epoch "
                                + member.current().epoch() + ", not " + epoch);
    }

    /** Whether the generation is valid. During a downgrade to the classic protocol, the last member epoch is also accepted. */
    static boolean isCurrent(ClassicGroup head, GroupMember member, int generation) {
        return generation == head.epoch()
                || (head.state() == GroupState.PREPARING_REBALANCE
                        && head.protocol().isEmpty()
                        && generation == member.current().epoch());
    }

    static Optional<GroupRejection> rejection(Fault fault, String detail) {
        return Optional.of(new GroupRejection(fault, detail));
    }
}
