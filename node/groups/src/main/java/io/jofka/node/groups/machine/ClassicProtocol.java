package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.groups.message.GroupRequest.JoinGroup;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Entry point for requests of the classic protocol: identifies the member and selects the handler for its type of
 * group.
 */
record ClassicProtocol(
        GroupSettings settings, ClassicDecisions classic, ClassicMemberDecisions mixed, MemberDepartures departures) {
    void join(Step step, long ticket, JoinGroup request) {
        if (step.rejects(ticket, problem(request))) {
            return;
        }
        Group group = step.shard.getOrCreate(request.group());
        join(step, ticket, request, group);
        step.shard.removeIfUnused(group);
    }

    private Optional<GroupRejection> problem(JoinGroup request) {
        if (request.group().isEmpty()) {
            return MemberValidation.rejection(Fault.INVALID_GROUP_ID, "A group id must not be empty");
        }
        return MemberValidation.validateSessionTimeout(settings, request.sessionTimeoutMs());
    }

    /** Checks that the caller's protocols are compatible with the group, before it gets a member id. */
    private static Optional<GroupRejection> validateProtocols(JoinGroup request, Group group, String id) {
        Fault fault = Fault.INCONSISTENT_GROUP_PROTOCOL;
        if (request.protocolType().isEmpty() || request.protocols().isEmpty()) {
            return MemberValidation.rejection(fault, "A member needs a protocol type and an assignor");
        }
        if (group.members().isEmpty()) {
            return Optional.empty();
        }
        String type = group.metadata().orElseThrow().protocolType();
        if (!type.equals(request.protocolType())) {
            return MemberValidation.rejection(fault, "The members use the protocol type '" + type + "'");
        }
        return StreamsAssignments.rejection(group, fault)
                .or(() -> isServerAssigned(group) || sharesAssignor(request, group, id)
                        ? Optional.empty()
                        : MemberValidation.rejection(fault, "The members have no common assignor"));
    }

    private static boolean sharesAssignor(JoinGroup request, Group group, String id) {
        return request.protocols().stream()
                .anyMatch(protocol -> group.members().stream()
                        .allMatch(other -> other.id().equals(id)
                                || ClassicRebalance.protocolNames(other.metadata())
                                        .contains(protocol.name())));
    }

    private void join(Step step, long ticket, JoinGroup request, Group group) {
        Optional<GroupMember> instance = request.instance().flatMap(group::instance);
        boolean isKnown = group.member(request.member()).isPresent();
        Optional<GroupRejection> rejection = group.exists() || request.member().isEmpty()
                ? validateProtocols(
                        request, group, instance.map(GroupMember::id).orElse(request.member()))
                : MemberValidation.unknown(request.member());
        if (rejection.isEmpty() && request.member().isEmpty() && instance.isPresent()) {
            dispatchJoin(step, ticket, request, group, request.freshMember(), instance);
            return;
        }
        if (rejection.isEmpty() && !request.member().isEmpty()) {
            rejection = MemberValidation.validateInstanceId(group, request.member(), request.instance());
        }
        if (rejection.isEmpty() && !isKnown) {
            rejection = request.member().isEmpty() || group.pendingMembers.containsKey(request.member())
                    ? MemberReplacement.validateGroupSize(group, settings)
                    : MemberValidation.unknown(request.member());
        }
        if (step.rejects(ticket, rejection)) {
            return;
        }
        if (request.member().isEmpty()
                && request.idRequired()
                && request.instance().isEmpty()) {
            addPendingMember(step, ticket, request, group);
            return;
        }
        group.pendingMembers.remove(request.member());
        String id = request.member().isEmpty() ? request.freshMember() : request.member();
        dispatchJoin(step, ticket, request, group, id, group.member(id));
    }

    /** Hands out a member id. If the client never returns with it, the id expires and nothing else is left. */
    private void addPendingMember(Step step, long ticket, JoinGroup request, Group group) {
        if (group.pendingMembers.size() >= settings.maxMembers()) {
            step.reject(ticket, Fault.GROUP_MAX_SIZE_REACHED, "Too many members are joining the group");
            return;
        }
        long untilMs = step.nowMs + request.sessionTimeoutMs();
        group.pendingMembers.put(request.freshMember(), untilMs);
        step.shard.scheduleCheck(group, untilMs);
        step.reject(ticket, Fault.MEMBER_ID_REQUIRED, "Rejoin with the member id '" + request.freshMember() + "'");
    }

    private void dispatchJoin(
            Step step, long ticket, JoinGroup request, Group group, String id, Optional<GroupMember> known) {

        StreamsAssignments.end(step, group);
        if (isServerAssigned(group) && !group.members().isEmpty()) {
            mixed.join(step, ticket, group, ClassicDecisions.toMemberRecord(request, id, step.topics), known);
        } else if (known.isPresent() && !known.get().id().equals(id)) {
            classic.rejoinStaticMember(step, ticket, request, group, known.get());
        } else {
            classic.join(step, ticket, request, group, id);
        }
    }

    void sync(Step step, long ticket, SyncGroup request) {
        member(step, ticket, request, request.member(), request.instance(), (group, member) -> {
            if (isServerAssigned(group)) {
                mixed.sync(step, ticket, request, member, group);
            } else {
                classic.sync(step, ticket, request, group, member);
            }
        });
    }

    void heartbeat(Step step, long ticket, ClassicHeartbeat request) {
        member(step, ticket, request, request.member(), request.instance(), (group, member) -> {
            if (isServerAssigned(group)) {
                mixed.heartbeat(step, ticket, request, group, member);
            } else {
                classic.heartbeat(step, ticket, request, group, member);
            }
        });
    }

    /** Whether the coordinator assigns the partitions of the group. */
    private static boolean isServerAssigned(Group group) {
        return group.metadata().orElse(null) instanceof ConsumerGroup;
    }

    /** Serves classic members of the group and rejects all other callers. */
    private static void member(
            Step step,
            long ticket,
            GroupRequest<?> request,
            String id,
            Optional<String> instance,
            BiConsumer<Group, GroupMember> serve) {
        Optional<Group> group = step.shard.group(request.group());
        group.map(found -> MemberValidation.validateMember(found, GroupType.CLASSIC, id, instance))
                .orElseGet(() -> MemberValidation.unknown(id))
                .ifPresentOrElse(
                        rejection -> rejection.respond(step, ticket),
                        () -> serve.accept(
                                group.orElseThrow(),
                                group.orElseThrow().member(id).orElseThrow()));
    }

    void leave(Step step, long ticket, LeaveGroup request) {
        Optional<Group> group = step.shard.group(request.group());
        List<Optional<Fault>> results = new ArrayList<>();
        boolean left = false;
        for (LeavingMember leaver : request.members()) {
            Optional<GroupMember> member = group.flatMap(found -> member(found, leaver));
            Optional<GroupRejection> rejection =
                    group.flatMap(found -> leaver.member().isEmpty()
                            ? Optional.empty()
                            : MemberValidation.validateInstanceId(found, leaver.member(), leaver.instance()));
            boolean expected = group.isPresent() && group.get().pendingMembers.remove(leaver.member()) != null;
            if (rejection.isEmpty() && member.isPresent()) {
                MemberReplacement.remove(step, group.orElseThrow(), member.get(), Fault.UNKNOWN_MEMBER_ID);
                left = true;
            } else if (!expected) {
                rejection = rejection.or(() -> MemberValidation.unknown(leaver.member()));
            }
            results.add(rejection.map(GroupRejection::fault));
        }
        if (left) {
            departures.membersLeft(step, group.orElseThrow());
        }
        group.ifPresent(step.shard::removeIfUnused);
        step.respond(ticket, new GroupResponse.Left(results));
    }

    private static Optional<GroupMember> member(Group group, LeavingMember leaver) {
        return leaver.member().isEmpty() ? leaver.instance().flatMap(group::instance) : group.member(leaver.member());
    }
}
