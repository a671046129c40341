package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRecord.TopologyOf;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DescribeStreams;
import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.message.GroupResponse.StreamsDescription;
import io.jofka.node.groups.message.GroupResponse.StreamsHeartbeatResult;
import io.jofka.node.groups.message.GroupResponse.StreamsMemberDescription;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.groups.streams.Task;
import io.jofka.node.groups.streams.Task.Role;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;

/** Handles the streams protocol (KIP-1071): instances of Kafka Streams join, get their tasks and leave by heartbeats. */
record StreamsDecisions(
        GroupSettings settings, Assignments assignments, MemberDepartures departures, StreamsResponses responses) {

    void heartbeat(Step step, long ticket, StreamsHeartbeat request) {
        if (step.rejects(ticket, problem(request))) {
            return;
        }
        if (request.epoch() == ConsumerHeartbeat.JOIN) {
            join(step, ticket, request);
            return;
        }
        Optional<Group> found = step.shard.group(request.group());
        if (step.rejects(
                ticket,
                MemberValidation.validateHeartbeat(found, GroupType.STREAMS, request.member(), request.instance()))) {
            return;
        }
        Group group = found.orElseThrow();
        GroupMember member = group.member(request.member()).orElseThrow();
        switch (request.epoch()) {
            case ConsumerHeartbeat.LEAVE, ConsumerHeartbeat.STATIC_LEAVE -> leave(step, ticket, request, group, member);
            default -> handleRegularHeartbeat(step, ticket, request, group, member);
        }
    }

    private static Optional<GroupRejection> problem(StreamsHeartbeat request) {

        boolean joins = request.epoch() == ConsumerHeartbeat.JOIN;
        String problem = "";
        if (request.member().isEmpty() || request.epoch() < ConsumerHeartbeat.STATIC_LEAVE) {
            problem = "The member id is empty, or the member epoch is below -2";
        } else if (request.epoch() == ConsumerHeartbeat.STATIC_LEAVE
                && request.instance().isEmpty()) {
            problem = "Only a member with an instance id can leave with epoch -2";
        } else if (joins && request.rebalanceTimeoutMs().isEmpty()) {
            problem = "To join, a member needs a rebalance timeout";
        } else if (request.topology().isPresent() != joins) {
            problem = "A member must send its topology when it joins, and only then";
        } else if (joins && request.streams().isEmpty()) {
            problem = "To join, a member needs a process id";
        } else if (joins && !request.owned().orElse(TaskLists.NONE).equals(TaskLists.NONE)) {
            problem = "A member that joins must not have tasks";
        }
        return problem.isEmpty() ? Optional.empty() : MemberValidation.rejection(Fault.INVALID_PARAMETER, problem);
    }

    private void join(Step step, long ticket, StreamsHeartbeat request) {
        Optional<Group> found = step.shard.group(request.group());
        Optional<GroupMember> old = found.flatMap(
                group -> request.instance().flatMap(group::instance).or(() -> group.member(request.member())));
        Topology topology = request.topology().orElseThrow();
        Optional<Topology> known = found.flatMap(Group::topology);
        boolean alone = known.isEmpty() || found.get().members().size() - (old.isPresent() ? 1 : 0) == 0;
        Optional<GroupRejection> rejection = found.flatMap(group -> validateJoin(group, old, request));
        boolean stale = known.isPresent() && topology.epoch() < known.get().epoch();
        if (rejection.isEmpty() && !alone && !stale && !known.equals(Optional.of(topology))) {
            rejection = MemberValidation.rejection(
                    Fault.INVALID_PARAMETER,
                    "The topology differs from that of the other members. Stop them before you start a new version");
        }
        if (step.rejects(ticket, rejection)) {
            return;
        }
        boolean changed = alone && !known.equals(Optional.of(topology));
        Optional<GroupMember> goesOn = old.filter(member -> !changed && isInSameProcess(member, request));
        if (old.isPresent() && goesOn.isEmpty()) {
            // its tasks are those of the old topology, or their state is elsewhere
            MemberReplacement.remove(step, found.orElseThrow(), old.get(), Fault.UNKNOWN_MEMBER_ID);
        }
        Optional<Member> before = goesOn.map(GroupMember::metadata);
        Member self = toMemberRecord(before, request);
        MemberReplacement.addOrReplace(step, goesOn, self);
        Group group = step.shard.group(request.group()).orElseThrow();
        if (alone) {
            group.stoppedBy = null;
        }
        if (changed) {
            step.write(new TopologyOf(group.id(), topology));
        }
        if (!(group.metadata().orElse(null) instanceof StreamsGroup)) {
            step.write(new StreamsGroup(group.id(), group.epoch(), false, 0, step.wallMs));
        }
        GroupMember member = group.member(request.member()).orElseThrow();
        member.restored.report(group.topology().orElse(Topology.NONE), request.offsets(), request.endOffsets());
        if (before.isEmpty() || !before.get().streams().equals(self.streams())) {
            assignments.rebalance(step, group);
        }
        assignments.reconcile(step, group, member, Optional.of(PartitionSet.NONE));
        member.timers.reported = PartitionSet.NONE;
        member.timers.lastSentAssignment = null;
        responses.respond(step, ticket, group, member, request);
    }

    private static boolean isInSameProcess(GroupMember member, StreamsHeartbeat request) {
        return member.metadata()
                .streams()
                .map(StreamsClient::process)
                .equals(request.streams().map(StreamsClient::process));
    }

    private Optional<GroupRejection> validateJoin(Group group, Optional<GroupMember> old, StreamsHeartbeat request) {
        boolean other = group.metadata().orElse(null) instanceof ClassicGroup
                || group.metadata().orElse(null) instanceof ConsumerGroup;
        if (other && !group.members().isEmpty()) {
            return MemberValidation.rejection(
                    Fault.GROUP_ID_NOT_FOUND, "Group '" + group.id() + "' has members of another protocol");
        }
        boolean unreleased = old.isPresent()
                && !old.get().id().equals(request.member())
                && !old.get().hasLeftTemporarily();
        if (unreleased) {
            return MemberValidation.rejection(
                    Fault.UNRELEASED_INSTANCE_ID,
                    "Member '" + old.get().id() + "' uses this instance id and has not left");
        }
        return old.isEmpty() ? MemberReplacement.validateGroupSize(group, settings) : Optional.empty();
    }

    private void handleRegularHeartbeat(
            Step step, long ticket, StreamsHeartbeat request, Group group, GroupMember member) {
        Topology topology = group.topology().orElse(Topology.NONE);
        CurrentAssignment current = member.current();
        Optional<PartitionSet> owned = request.owned()
                .flatMap(tasks ->
                        TaskNames.read(topology, tasks, current.assigned().plus(current.revoking())));
        Optional<GroupRejection> rejection = request.owned().isPresent() && owned.isEmpty()
                ? MemberValidation.rejection(Fault.INVALID_PARAMETER, "The topology has no such tasks")
                // after a lost answer, a member repeats its tasks, unless it has none
                : MemberValidation.validateHeartbeatEpoch(
                        current, request.epoch(), owned.or(() -> Optional.of(PartitionSet.NONE)));
        if (step.rejects(ticket, rejection)) {
            return;
        }
        Member self = toMemberRecord(Optional.of(member.metadata()), request);
        if (!self.equals(member.metadata())) {
            step.write(self);
        }
        member.restored.report(topology, request.offsets(), request.endOffsets());
        if (request.shutdown()) {
            group.stoppedBy = member.id();
        }
        if (hasCaughtUpWarmup(step, member)) {
            assignments.rebalance(step, group);
        }
        if (request.epoch() == current.epoch()) {
            assignments.reconcile(step, group, member, owned);
        } else {
            assignments.assignmentForRetry(step, member, owned.orElse(PartitionSet.NONE));
        }
        owned.ifPresent(tasks -> member.timers.reported = tasks);
        responses.respond(step, ticket, group, member, request);
    }

    /** Whether the member has copied a task that it is to take over. */
    private static boolean hasCaughtUpWarmup(Step step, GroupMember member) {
        PartitionSet warming = member.target().filter(task -> Task.role(task) == Role.WARMUP);
        if (warming.isEmpty()) {
            return false;
        }
        long lag = step.topics.streams(member.metadata().group()).recoveryLag();
        PartitionSet complete = member.restored.caughtUpTasks(lag).orElse(PartitionSet.NONE);
        return !warming.filter(task -> complete.contains(Task.active(task))).isEmpty();
    }

    private void leave(Step step, long ticket, StreamsHeartbeat request, Group group, GroupMember member) {
        if (request.shutdown()) {
            group.stoppedBy = request.member();
        }
        departures.leave(step, group, member, request.epoch());
        step.respond(
                ticket,
                new StreamsHeartbeatResult(
                        request.member(),
                        request.epoch(),
                        0,
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        0,
                        Optional.empty(),
                        -1,
                        0));
    }

    /** The member, updated with the fields that the request contains. */
    private Member toMemberRecord(Optional<Member> known, StreamsHeartbeat request) {
        Optional<StreamsClient> streams = request.streams()
                .or(() -> known.flatMap(Member::streams))
                .map(client -> new StreamsClient(
                        client.process(),
                        request.topology().map(Topology::epoch).orElse(client.topologyEpoch()),
                        client.endpoint(),
                        client.tags()));
        boolean joins = request.epoch() == ConsumerHeartbeat.JOIN;
        return new Member(
                request.group(),
                request.member(),
                request.instance().or(() -> known.flatMap(Member::instance)),
                request.rack().or(() -> known.flatMap(Member::rack)),
                joins ? request.client() : known.map(Member::client).orElse(request.client()),
                settings.consumerSessionTimeoutMs(),
                request.rebalanceTimeoutMs().orElseGet(() -> known.orElseThrow().rebalanceTimeoutMs()),
                "",
                List.of(),
                "",
                List.of(),
                streams);
    }

    void describe(Step step, long ticket, DescribeStreams request) {
        Optional<Group> found = step.shard
                .group(request.group())
                .filter(group -> group.metadata().orElse(null) instanceof StreamsGroup);
        if (found.isEmpty()) {
            step.reject(ticket, Fault.GROUP_ID_NOT_FOUND, "Group '" + request.group() + "' is not a streams group");
            return;
        }
        Group group = found.get();
        Topology topology = group.topology().orElse(Topology.NONE);
        step.respond(
                ticket,
                new StreamsDescription(
                        group.id(),
                        group.reportedState(),
                        group.epoch(),
                        topology,
                        group.members().stream()
                                .map(member -> new StreamsMemberDescription(
                                        member.id(),
                                        member.metadata().instance(),
                                        member.metadata().rack(),
                                        member.metadata().client(),
                                        member.current().epoch(),
                                        member.metadata().streams().orElseThrow(),
                                        TaskNames.of(topology, member.current().assigned()),
                                        TaskNames.of(topology, member.target())))
                                .toList()));
    }
}
