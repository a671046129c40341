package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.CurrentAssignment;
import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupResponse.ConsumerHeartbeatResult;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;

/** Handles the consumer protocol (KIP-848): members join, stay alive, get their partitions and leave by heartbeats. */
record ConsumerDecisions(
        GroupSettings settings, Assignments assignments, MemberDepartures departures, MemberHeartbeats heartbeats) {
    private static final int DEFAULT_REBALANCE_TIMEOUT_MS = 300_000;

    void heartbeat(Step step, long ticket, ConsumerHeartbeat request) {
        if (step.rejects(ticket, problem(step, request))) {
            return;
        }
        if (request.epoch() == ConsumerHeartbeat.JOIN) {
            join(step, ticket, request);
            return;
        }
        Optional<Group> found = step.shard.group(request.group());
        if (step.rejects(
                ticket,
                MemberValidation.validateHeartbeat(found, GroupType.CONSUMER, request.member(), request.instance()))) {
            return;
        }
        Group group = found.orElseThrow();
        GroupMember member = group.member(request.member()).orElseThrow();
        switch (request.epoch()) {
            case ConsumerHeartbeat.LEAVE, ConsumerHeartbeat.STATIC_LEAVE -> leave(step, ticket, request, group, member);
            default -> handleRegularHeartbeat(step, ticket, request, group, member);
        }
    }

    private Optional<GroupRejection> problem(Step step, ConsumerHeartbeat request) {
        if (request.group().isEmpty()) {
            return MemberValidation.rejection(Fault.INVALID_GROUP_ID, "A group id must not be empty");
        }
        if (request.member().isEmpty() || request.epoch() < ConsumerHeartbeat.STATIC_LEAVE) {
            return MemberValidation.rejection(
                    Fault.INVALID_PARAMETER, "The member id is empty, or the member epoch is below -2");
        }

        int session = request.sessionTimeoutMs().orElse(settings.minSessionTimeoutMs());
        Optional<GroupRejection> timeout = MemberValidation.validateSessionTimeout(settings, session);
        if (timeout.isPresent()) {
            return timeout;
        }
        if (request.assignor().isPresent()
                && Assignor.named(request.assignor().get()).isEmpty()) {
            return MemberValidation.rejection(Fault.UNSUPPORTED_ASSIGNOR, "The assignor must be 'uniform' or 'range'");
        }
        return request.pattern()
                .filter(pattern -> !pattern.isEmpty())
                .flatMap(pattern -> assignments.subscriptions.patterns.rejection(pattern, step.topics))
                .map(problem -> new GroupRejection(Fault.INVALID_REGULAR_EXPRESSION, problem));
    }

    private void join(Step step, long ticket, ConsumerHeartbeat request) {
        if (request.topics().isEmpty() && request.pattern().isEmpty()) {
            step.reject(ticket, Fault.INVALID_PARAMETER, "To join, a member must subscribe to topics or a pattern");
            return;
        }
        Optional<Group> found = step.shard.group(request.group());
        Optional<GroupRejection> rejection = found.flatMap(group -> validateJoin(group, request));
        boolean assignedThemselves = found.isPresent()
                && !found.get().members().isEmpty()
                && found.get().metadata().orElse(null) instanceof ClassicGroup;
        if (rejection.isEmpty() && assignedThemselves) {
            rejection = AssignmentConversion.toConsumer(step, found.get());
        }
        if (step.rejects(ticket, rejection)) {
            return;
        }
        found.ifPresent(group -> StreamsAssignments.end(step, group));
        Optional<GroupMember> old = found.flatMap(
                group -> request.instance().flatMap(group::instance).or(() -> group.member(request.member())));
        Optional<Member> before = old.map(GroupMember::metadata);
        Member self = toMemberRecord(before, request);
        // a REST client chooses the member id, so the earlier holder may still run: its cursors need an older epoch
        Optional<GroupMember> fenced =
                old.filter(member -> request.client().isRest() && member.id().equals(self.member()));
        boolean needsEpoch = fenced.isPresent()
                && fenced.get().current().epoch() == found.orElseThrow().epoch();
        fenced.ifPresentOrElse(
                member -> MemberReplacement.replace(step, found.orElseThrow(), member, self),
                () -> MemberReplacement.addOrReplace(step, old, self));
        Group group = step.shard.group(request.group()).orElseThrow();
        if (needsEpoch || assignedThemselves || before.isEmpty() || hasOtherSubscription(before.get(), self)) {
            assignments.rebalance(step, group);
        }
        GroupMember member = group.member(request.member()).orElseThrow();
        CurrentAssignment current = assignments.reconcile(step, group, member, Optional.of(PartitionSet.NONE));
        member.timers.reported = PartitionSet.NONE;
        member.timers.joinedEpoch = member.isRest() ? current.epoch() : 0;
        respond(step, ticket, group, member, Optional.of(current.assigned()));
    }

    private Optional<GroupRejection> validateJoin(Group group, ConsumerHeartbeat request) {
        Optional<GroupMember> sameInstance = request.instance().flatMap(group::instance);
        if (sameInstance.isPresent()
                && !sameInstance.get().id().equals(request.member())
                && sameInstance.get().metadata().type() == GroupType.CONSUMER
                && !sameInstance.get().hasLeftTemporarily()) {
            return MemberValidation.rejection(
                    Fault.UNRELEASED_INSTANCE_ID,
                    "Member '" + sameInstance.get().id() + "' uses this instance id and has not left");
        }
        Optional<GroupRejection> other = StreamsAssignments.rejection(group, Fault.GROUP_ID_NOT_FOUND);
        if (other.isPresent()) {
            return other;
        }
        boolean isNew = sameInstance.isEmpty() && group.member(request.member()).isEmpty();
        return isNew ? MemberReplacement.validateGroupSize(group, settings) : Optional.empty();
    }

    private void handleRegularHeartbeat(
            Step step, long ticket, ConsumerHeartbeat request, Group group, GroupMember member) {
        Optional<GroupRejection> rejection = MemberValidation.validateNotReplaced(member, request.epoch())
                .or(() -> MemberValidation.validateHeartbeatEpoch(member.current(), request.epoch(), request.owned()))
                .or(() -> validateStoredPattern(step, member.metadata(), request));
        if (step.rejects(ticket, rejection)) {
            return;
        }
        Member before = member.metadata();
        Member self = toMemberRecord(Optional.of(before), request);
        if (!self.equals(before)) {
            step.write(self);
        }
        if (hasOtherSubscription(before, self)) {
            assignments.rebalance(step, group);
        }
        CurrentAssignment current = request.epoch() == member.current().epoch()
                ? assignments.reconcile(step, group, member, request.owned())
                : assignments.assignmentForRetry(step, member, request.owned().orElseThrow());
        request.owned().ifPresent(owned -> member.timers.reported = owned);
        if (isFull(request)) {
            member.timers.lastSentAssignment = null;
        }
        boolean sendAssignment = member.timers.shouldSendAssignment(current.assigned());
        if (!sendAssignment && request.waitMs() > 0 && current.epoch() == request.epoch()) {
            park(step, ticket, group, member, request.waitMs());
        } else {
            respond(step, ticket, group, member, sendAssignment ? Optional.of(current.assigned()) : Optional.empty());
        }
    }

    /**
     * Whether the request has the member's full state. Kafka's consumers, which never wait, send it again if they may
     * have missed the last answer.
     */
    private static boolean isFull(ConsumerHeartbeat request) {
        return request.waitMs() == 0
                && request.rebalanceTimeoutMs().isPresent()
                && request.owned().isPresent()
                && (request.topics().isPresent() || request.pattern().isPresent());
    }

    /** An earlier version accepted invalid patterns: the member must learn why it gets no partitions. */
    private Optional<GroupRejection> validateStoredPattern(Step step, Member self, ConsumerHeartbeat request) {
        return self.pattern().isEmpty() || request.pattern().isPresent()
                ? Optional.empty()
                : assignments
                        .subscriptions
                        .patterns
                        .problem(self.pattern(), step.topics)
                        .map(problem -> new GroupRejection(Fault.INVALID_REGULAR_EXPRESSION, problem));
    }

    private void leave(Step step, long ticket, ConsumerHeartbeat request, Group group, GroupMember member) {
        departures.leave(step, group, member, request.epoch());
        step.respond(ticket, new ConsumerHeartbeatResult(member.id(), request.epoch(), 0, Optional.empty()));
    }

    /** The member, updated with the fields that the request contains. */
    private Member toMemberRecord(Optional<Member> known, ConsumerHeartbeat request) {
        boolean joins = request.epoch() == ConsumerHeartbeat.JOIN;
        return new Member(
                request.group(),
                request.member(),
                request.instance().or(() -> known.flatMap(Member::instance)),
                request.rack().or(() -> known.flatMap(Member::rack)),
                joins ? request.client() : known.map(Member::client).orElse(request.client()),
                request.sessionTimeoutMs().isPresent()
                        ? heartbeats.chosenSessionMs(request.sessionTimeoutMs().getAsInt())
                        : known.map(Member::sessionTimeoutMs).orElse(settings.consumerSessionTimeoutMs()),
                request.rebalanceTimeoutMs()
                        .orElse(known.map(Member::rebalanceTimeoutMs).orElse(DEFAULT_REBALANCE_TIMEOUT_MS)),
                request.assignor().or(() -> known.map(Member::assignor)).orElse(""),
                request.topics()
                        .map(topics -> topics.stream().distinct().sorted().toList())
                        .or(() -> known.map(Member::topics))
                        .orElse(List.of()),
                request.pattern().or(() -> known.map(Member::pattern)).orElse(""),
                List.of(),
                Optional.empty());
    }

    private static boolean hasOtherSubscription(Member before, Member after) {
        return !before.topics().equals(after.topics())
                || !before.pattern().equals(after.pattern())
                || !before.assignor().equals(after.assignor());
    }

    /** Called after every change: immediately answers waiting members that can advance or must revoke partitions. */
    void notifyWaitingMembers(Step step, Group group) {
        for (GroupMember member : group.members()) {
            if (member.timers.waitingTicket != MemberTimers.NO_TICKET
                    && member.metadata().type() == GroupType.CONSUMER) {
                CurrentAssignment before = member.current();
                CurrentAssignment current = assignments.reconcile(step, group, member, Optional.empty());
                if (!current.equals(before)) {
                    boolean sendAssignment = member.timers.shouldSendAssignment(current.assigned());
                    long ticket = member.timers.takeWaitingTicket();
                    respond(
                            step,
                            ticket,
                            group,
                            member,
                            sendAssignment ? Optional.of(current.assigned()) : Optional.empty());
                }
            }
        }
    }

    private void park(Step step, long ticket, Group group, GroupMember member, int waitMs) {
        renewSession(step, group, member);
        int session = heartbeats.sessionMs(step, member);
        member.timers.waitingTicket = ticket;
        member.timers.responseAtMs = step.nowMs + Math.min(waitMs, session);
        member.timers.sessionEndsMs = member.timers.responseAtMs + session;
        step.shard.scheduleCheck(group, member.timers.nextMs());
    }

    private void respond(Step step, long ticket, Group group, GroupMember member, Optional<PartitionSet> assignment) {
        renewSession(step, group, member);
        assignment.ifPresent(told -> member.timers.lastSentAssignment = told);
        step.respond(
                ticket,
                new ConsumerHeartbeatResult(
                        member.id(), member.current().epoch(), heartbeats.intervalMs(step, group, member), assignment));
    }

    /** Restarts the member's session, and answers an earlier request that still waits: nothing has changed. */
    void renewSession(Step step, Group group, GroupMember member) {
        long waiting = member.timers.takeWaitingTicket();
        if (waiting != MemberTimers.NO_TICKET) {
            step.respond(
                    waiting,
                    new ConsumerHeartbeatResult(
                            member.id(),
                            member.current().epoch(),
                            heartbeats.intervalMs(step, group, member),
                            Optional.empty()));
        }
        member.timers.sessionEndsMs = step.nowMs + heartbeats.sessionMs(step, member);
        step.shard.scheduleCheck(group, member.timers.nextMs());
    }
}
