package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupAnswer;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.groups.message.GroupRequest.JoinGroup;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.Leaver;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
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
        if (step.refuses(ticket, problem(request))) {
            return;
        }
        Group group = step.shard.obtain(request.group());
        join(step, ticket, request, group);
        step.shard.dropIfGone(group);
    }

    private Optional<GroupRefusal> problem(JoinGroup request) {
        if (request.group().isEmpty()) {
            return MemberValidation.refusal(Fault.INVALID_GROUP_ID, "A group id must not be empty");
        }
        return MemberValidation.sessionTimeout(settings, request.sessionTimeoutMs());
    }

    /** Why the caller cannot be in one group with the members. It learns this before it gets a member id. */
    private static Optional<GroupRefusal> misfit(JoinGroup request, Group group, String id) {
        Fault fault = Fault.INCONSISTENT_GROUP_PROTOCOL;
        if (request.protocolType().isEmpty() || request.protocols().isEmpty()) {
            return MemberValidation.refusal(fault, "A member needs a protocol type and an assignor");
        }
        if (group.members().isEmpty()) {
            return Optional.empty();
        }
        String type = group.head().orElseThrow().protocolType();
        if (!type.equals(request.protocolType())) {
            return MemberValidation.refusal(fault, "The members use the protocol type '" + type + "'");
        }
        return StreamsAssignments.refusal(group, fault)
                .or(() -> isCoordinated(group) || sharesAssignor(request, group, id)
                        ? Optional.empty()
                        : MemberValidation.refusal(fault, "The members have no common assignor"));
    }

    private static boolean sharesAssignor(JoinGroup request, Group group, String id) {
        return request.protocols().stream()
                .anyMatch(protocol -> group.members().stream()
                        .allMatch(other -> other.id().equals(id)
                                || ClassicRebalance.names(other.self()).contains(protocol.name())));
    }

    private void join(Step step, long ticket, JoinGroup request, Group group) {
        Optional<GroupMember> instance = request.instance().flatMap(group::instance);
        boolean isKnown = group.member(request.member()).isPresent();
        Optional<GroupRefusal> refusal = group.exists() || request.member().isEmpty()
                ? misfit(request, group, instance.map(GroupMember::id).orElse(request.member()))
                : MemberValidation.unknown(request.member());
        if (refusal.isEmpty() && request.member().isEmpty() && instance.isPresent()) {
            enter(step, ticket, request, group, request.freshMember(), instance);
            return;
        }
        if (refusal.isEmpty() && !request.member().isEmpty()) {
            refusal = MemberValidation.instance(group, request.member(), request.instance());
        }
        if (refusal.isEmpty() && !isKnown) {
            refusal = request.member().isEmpty() || group.expected.containsKey(request.member())
                    ? MemberReplacement.tooMany(group, settings)
                    : MemberValidation.unknown(request.member());
        }
        if (step.refuses(ticket, refusal)) {
            return;
        }
        if (request.member().isEmpty()
                && request.idRequired()
                && request.instance().isEmpty()) {
            expect(step, ticket, request, group);
            return;
        }
        group.expected.remove(request.member());
        String id = request.member().isEmpty() ? request.freshMember() : request.member();
        enter(step, ticket, request, group, id, group.member(id));
    }

    /** Hands out a member id. If the client never returns with it, the id expires and nothing else is left. */
    private void expect(Step step, long ticket, JoinGroup request, Group group) {
        if (group.expected.size() >= settings.maxMembers()) {
            step.refuse(ticket, Fault.GROUP_MAX_SIZE_REACHED, "Too many members are joining the group");
            return;
        }
        long untilMs = step.nowMs + request.sessionTimeoutMs();
        group.expected.put(request.freshMember(), untilMs);
        step.shard.wake(group, untilMs);
        step.refuse(ticket, Fault.MEMBER_ID_REQUIRED, "Rejoin with the member id '" + request.freshMember() + "'");
    }

    private void enter(Step step, long ticket, JoinGroup request, Group group, String id, Optional<GroupMember> known) {

        StreamsAssignments.end(step, group);
        if (isCoordinated(group) && !group.members().isEmpty()) {
            mixed.join(step, ticket, group, ClassicDecisions.self(request, id, step.topics), known);
        } else if (known.isPresent() && !known.get().id().equals(id)) {
            classic.comeBack(step, ticket, request, group, known.get());
        } else {
            classic.join(step, ticket, request, group, id);
        }
    }

    void sync(Step step, long ticket, SyncGroup request) {
        member(step, ticket, request, request.member(), request.instance(), (group, member) -> {
            if (isCoordinated(group)) {
                mixed.sync(step, ticket, request, member, group);
            } else {
                classic.sync(step, ticket, request, group, member);
            }
        });
    }

    void heartbeat(Step step, long ticket, ClassicHeartbeat request) {
        member(step, ticket, request, request.member(), request.instance(), (group, member) -> {
            if (isCoordinated(group)) {
                mixed.heartbeat(step, ticket, request, group, member);
            } else {
                classic.heartbeat(step, ticket, request, group, member);
            }
        });
    }

    /** Whether the coordinator assigns the partitions of the group. */
    private static boolean isCoordinated(Group group) {
        return group.head().orElse(null) instanceof ConsumerGroup;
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
        group.map(found -> MemberValidation.member(found, GroupType.CLASSIC, id, instance))
                .orElseGet(() -> MemberValidation.unknown(id))
                .ifPresentOrElse(
                        refusal -> refusal.answer(step, ticket),
                        () -> serve.accept(
                                group.orElseThrow(),
                                group.orElseThrow().member(id).orElseThrow()));
    }

    void leave(Step step, long ticket, LeaveGroup request) {
        Optional<Group> group = step.shard.group(request.group());
        List<Optional<Fault>> results = new ArrayList<>();
        boolean left = false;
        for (Leaver leaver : request.members()) {
            Optional<GroupMember> member = group.flatMap(found -> member(found, leaver));
            Optional<GroupRefusal> refusal =
                    group.flatMap(found -> leaver.member().isEmpty()
                            ? Optional.empty()
                            : MemberValidation.instance(found, leaver.member(), leaver.instance()));
            boolean expected = group.isPresent() && group.get().expected.remove(leaver.member()) != null;
            if (refusal.isEmpty() && member.isPresent()) {
                MemberReplacement.remove(step, group.orElseThrow(), member.get(), Fault.UNKNOWN_MEMBER_ID);
                left = true;
            } else if (!expected) {
                refusal = refusal.or(() -> MemberValidation.unknown(leaver.member()));
            }
            results.add(refusal.map(GroupRefusal::fault));
        }
        if (left) {
            departures.membersLeft(step, group.orElseThrow());
        }
        group.ifPresent(step.shard::dropIfGone);
        step.done(ticket, new GroupAnswer.Left(results));
    }

    private static Optional<GroupMember> member(Group group, Leaver leaver) {
        return leaver.member().isEmpty() ? leaver.instance().flatMap(group::instance) : group.member(leaver.member());
    }
}
