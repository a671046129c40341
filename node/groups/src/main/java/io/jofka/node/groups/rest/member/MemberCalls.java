package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.WhilePending;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.ConsumerHeartbeatResult;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.MultiPartitionReader.Unavailable;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.PartitionNames;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.shard.PartitionSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Requests to the group coordinator on behalf of a member. Thread-safe; blocks. */
record MemberCalls(GroupCalls groups, MetadataImages images, StartPositions starts, Clock clock) {
    private static final Client NO_CLIENT = new Client("", "");
    /** Maximum time to wait until this node knows a topic that the coordinator already knows. */
    private static final int TOPICS_WAIT_MS = 200;

    private static final int PENDING_RETRIES = 4;
    private static final long PENDING_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    /** Joins or rejoins the group. The returned session has no positions. */
    MemberSession join(MemberId memberId, Subscription subscription, Client client) {
        requireConsumerGroup(memberId.group());
        ConsumerHeartbeatResult beat = ask(
                memberId,
                new ConsumerHeartbeat(
                        memberId.group(),
                        memberId.member(),
                        ConsumerHeartbeat.JOIN,
                        subscription.instance(),
                        Optional.empty(),
                        OptionalInt.empty(),
                        subscription.sessionTimeoutMs(),
                        Optional.of(subscription.topics()),
                        Optional.of(CallerAccess.current().restrictPattern(subscription.pattern())),
                        subscription.assignor(),
                        Optional.of(PartitionSet.NONE),
                        0,
                        client));
        MemberSession session = new MemberSession(memberId, beat.epoch(), subscription.reset());
        session.assigned(beat.assignment().orElse(PartitionSet.NONE));
        if (session.reset() == OffsetResetPolicy.LATEST) {
            new SubscriptionStarts(this, session).noteSubscription(subscription.topics(), subscription.pattern());
        }
        rememberTopics(session);
        return session;
    }

    void requireConsumerGroup(String group) {
        if (groups.groups().others().has(group)) {
            throw new ProblemException(Fault.NAME_IN_USE, "Group '" + group + "' is a queue, not a consumer group.");
        }
    }

    /** Returns false if the group had no such member. */
    boolean leave(MemberId memberId) {
        return groups.ask(new LeaveGroup(
                        memberId.group(), List.of(new LeavingMember(memberId.member(), Optional.empty()))))
                .results()
                .getFirst()
                .isEmpty();
    }

    private void rememberTopics(MemberSession session) {
        String group = session.memberId().group();
        ClusterImage image = images.current();
        SubscriptionStart entry = LastTopics.entry(groups.ask(new DescribeGroup(group)).members().stream()
                .flatMap(member -> Stream.concat(
                        member.topics().stream(),
                        member.target().toList().stream()
                                .flatMap(partition -> image.topic(partition.topicId()).stream())
                                .map(TopicImage::name))));
        if (!LastTopics.of(entry).equals(LastTopics.of(groups.ask(LastTopics.request(group))))) {
            var _ = commit(session, List.of(entry.stored()), false);
        }
    }

    /** The member's target assignment, including partitions that other members have not released yet. */
    PartitionSet target(MemberId memberId) {
        return member(memberId).map(MemberDescription::target).orElse(PartitionSet.NONE);
    }

    private Optional<MemberDescription> member(MemberId memberId) {
        return groups.outcome(new DescribeGroup(memberId.group())) instanceof Outcome.Ok<Description>(Description group)
                ? group.members().stream()
                        .filter(member -> member.member().equals(memberId.member()))
                        .findFirst()
                : Optional.empty();
    }

    /** After {@link #join}, waits until the member gets its first partition or the time is up. */
    void awaitFirstAssignment(MemberSession session, int waitMs) {
        long deadline = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        int leftMs = waitMs;
        while (session.assigned().isEmpty() && leftMs > 0) {
            if (!applyHeartbeat(session, GroupCalls.await(awaitChange(session, leftMs), leftMs))) {
                return;
            }
            update(
                    session,
                    ask(session.memberId(), heartbeatRequest(session, PartitionSet.NONE, 0)),
                    PartitionSet.NONE);
            leftMs = (int) TimeUnit.NANOSECONDS.toMillis(deadline - clock.nanos());
        }
    }

    /** Commits positions that changed since the last commit, by reading or by a seek. */
    void commit(MemberSession session) {
        commitPositions(session, session.uncommitted());
    }

    /** Like {@link #commit(MemberSession)}, but leaves out the topics that the caller may no longer read. */
    void commitReadable(MemberSession session) {
        commitPositions(
                session, session.uncommitted().stream().filter(this::isReadable).toList());
    }

    /** Like {@link #commit(MemberSession)}, for a session that has never left this node. */
    void commitWithoutCaller(MemberSession session) {
        List<NewOffset> offsets = session.uncommitted();
        if (!offsets.isEmpty()) {
            var _ = store(session, offsets, !session.hasExplicitPosition());
        }
    }

    private boolean isReadable(NewOffset offset) {
        return images.current()
                .topic(offset.partition().topicId())
                .filter(topic -> CallerAccess.current().permits(AclOperation.READ, ResourceType.TOPIC, topic.name()))
                .isPresent();
    }

    private void commitPositions(MemberSession session, List<NewOffset> offsets) {
        if (!offsets.isEmpty()) {
            // Ignore rejected partitions: they belong to another member now, or their topic was deleted.
            commit(session, offsets, !session.hasExplicitPosition());
            session.committed(offsets);
        }
    }

    /** Commits the offsets. Returns the fault of each one, or empty if it was committed. */
    List<Optional<Fault>> commit(MemberSession session, List<NewOffset> offsets, boolean forwardOnly) {
        // the cursor comes from the client and gives no rights
        offsets.stream()
                .map(offset -> offset.partition().topicId())
                .distinct()
                .flatMap(id -> images.current().topic(id).stream())
                .forEach(topic -> CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic.name()));
        return store(session, offsets, forwardOnly);
    }

    private List<Optional<Fault>> store(MemberSession session, List<NewOffset> offsets, boolean forwardOnly) {
        MemberId memberId = session.memberId();
        return ask(
                        memberId,
                        new CommitOffsets(
                                memberId.group(),
                                memberId.member(),
                                session.epoch(),
                                Optional.empty(),
                                offsets,
                                forwardOnly))
                .results();
    }

    /**
     * Heartbeat of a member that has processed all its records: releases all partitions and takes its current
     * assignment.
     */
    List<Unavailable> syncAssignment(MemberSession session) {
        releaseAll(session);
        return initializePositions(session);
    }

    /** Like {@link #syncAssignment}, but finds no positions. */
    void releaseAll(MemberSession session) {
        update(session, ask(session.memberId(), heartbeatRequest(session, PartitionSet.NONE, 0)), PartitionSet.NONE);
        session.dropRevoked();
    }

    /**
     * Heartbeat of a member that is still processing records: it keeps the partitions of its cursor until its next
     * poll.
     */
    List<Unavailable> keepAlive(MemberSession session, int waitMs) {
        reportOwned(session, waitMs);
        return initializePositions(session);
    }

    /** Like {@link #keepAlive}, but finds no positions, and so needs no caller. */
    void reportOwned(MemberSession session, int waitMs) {
        PartitionSet owned = session.partitions();
        ConsumerHeartbeat beat = heartbeatRequest(session, owned, waitMs);
        Outcome<ConsumerHeartbeatResult> outcome = GroupCalls.await(groups.sendAsync(beat, waitMs), waitMs);
        update(session, value(session.memberId(), outcome), owned);
    }

    /** Sends a heartbeat that is answered when the assignment changes or the time is up. */
    CompletableFuture<Outcome<ConsumerHeartbeatResult>> awaitChange(MemberSession session, int waitMs) {
        return groups.sendAsync(heartbeatRequest(session, session.assigned(), waitMs), waitMs);
    }

    /** Applies the answer to {@link #awaitChange}. Returns whether anything has changed. */
    boolean applyHeartbeat(MemberSession session, Outcome<ConsumerHeartbeatResult> outcome) {
        ConsumerHeartbeatResult beat = value(session.memberId(), outcome);
        boolean changed = beat.epoch() != session.epoch() || beat.assignment().isPresent();
        session.epoch(beat.epoch());
        return changed;
    }

    private static void update(MemberSession session, ConsumerHeartbeatResult beat, PartitionSet owned) {
        session.epoch(beat.epoch());
        session.assigned(beat.assignment().orElse(owned));
    }

    private static ConsumerHeartbeat heartbeatRequest(MemberSession session, PartitionSet owned, int waitMs) {
        return new ConsumerHeartbeat(
                session.memberId().group(),
                session.memberId().member(),
                session.epoch(),
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(owned),
                waitMs,
                NO_CLIENT);
    }

    /**
     * Finds start positions for assigned partitions that have none. Those with offsets in an open transaction get
     * theirs from a later call.
     */
    List<Unavailable> initializePositions(MemberSession session) {
        PartitionSet missing = session.withoutPosition();
        if (missing.isEmpty()) {
            return List.of();
        }
        awaitTopics(missing);
        ClusterImage image = images.current();
        missing = PartitionSet.of(missing.toList().stream()
                .filter(one -> image.topic(one.topicId()).isPresent())
                .toList());
        MemberId memberId = session.memberId();
        FetchOffsets request = new FetchOffsets(
                memberId.group(),
                session.isMember() ? Optional.of(memberId.member()) : Optional.empty(),
                session.epoch(),
                Optional.of(missing.toList()),
                WhilePending.REPORT);
        GroupResponse.Offsets found = ask(memberId, request);
        // the previous owner has often just committed, and its markers are on their way
        for (int left = PENDING_RETRIES; left > 0 && !found.unstable().isEmpty(); left--) {
            LockSupport.parkNanos(PENDING_PAUSE_NANOS);
            found = ask(memberId, request);
        }
        Map<TopicPartition, Integer> earlierStarts = session.isMember() && session.reset() == OffsetResetPolicy.LATEST
                ? new SubscriptionStarts(this, session).earlierStarts(missing)
                : Map.of();
        List<Unavailable> unavailable =
                starts.find(session, missing.minus(found.unstable()), found.positions(), earlierStarts);
        if (session.isMember()) {
            commitStarts(session, missing);
        }
        return unavailable;
    }

    /** Commits the starts that {@code latest} has just found. A restarted member would find later ones, and skip records. */
    private void commitStarts(MemberSession session, PartitionSet initialized) {
        List<NewOffset> offsets = session.uncommitted().stream()
                .filter(offset -> initialized.contains(offset.partition()))
                .filter(this::isReadable)
                .toList();
        if (!offsets.isEmpty()) {
            var _ = commit(session, offsets, true);
        }
    }

    /** Whether the group has committed all that the member has read from the partitions that it must release. */
    boolean isRevokedCommitted(MemberSession session) {
        List<NewOffset> revoked = session.uncommitted().stream()
                .filter(offset -> !session.assigned().contains(offset.partition()))
                .toList();
        return countUncommitted(session.memberId(), revoked) == 0;
    }

    /** How many of these offsets the committed offsets of the group have not reached. */
    long countUncommitted(MemberId memberId, List<NewOffset> offsets) {
        if (offsets.isEmpty()) {
            return 0;
        }
        List<TopicPartition> partitions =
                offsets.stream().map(NewOffset::partition).toList();
        Map<TopicPartition, Long> committed = new HashMap<>();
        groups.ask(new FetchOffsets(memberId.group(), Optional.empty(), -1, Optional.of(partitions)))
                .positions()
                .forEach(one ->
                        committed.put(one.offset().partition(), one.offset().offset()));
        return offsets.stream()
                .filter(offset -> committed.getOrDefault(offset.partition(), -1L) < offset.offset())
                .count();
    }

    /**
     * The heartbeat after a commit. The member's stream may have moved on to a new epoch, which does not fail a commit whose offsets
     * are all stored.
     */
    List<Unavailable> keepAliveAfterCommit(MemberSession session, List<NewOffset> offsets) {
        try {
            return keepAlive(session, 0);
        } catch (ProblemException rejection) {
            Problem problem = rejection.problem();
            if (problem.fault() != Fault.FENCED_MEMBER_EPOCH || offsets.isEmpty()) {
                throw rejection;
            }
            long uncommitted = countUncommitted(session.memberId(), offsets);
            if (uncommitted > 0) {
                throw fenced(
                        session.memberId(),
                        " Only " + (offsets.size() - uncommitted) + " of " + offsets.size()
                                + " offsets are committed.");
            }
            session.assigned(
                    member(session.memberId()).map(MemberDescription::assigned).orElse(PartitionSet.NONE));
            return List.of();
        }
    }

    private void awaitTopics(PartitionSet partitions) {
        try {
            while (partitions.toList().stream()
                            .anyMatch(partition ->
                                    images.current().topic(partition.topicId()).isEmpty())
                    && images.await(images.current().index() + 1, TOPICS_WAIT_MS)) {
                // check again
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private <A extends GroupResponse> A ask(MemberId memberId, GroupRequest<A> request) {
        return value(memberId, groups.outcome(request));
    }

    private <A extends GroupResponse> A value(MemberId memberId, Outcome<A> outcome) {
        return switch (outcome) {
            case Outcome.Ok<A>(A response) -> response;
            case Outcome.Rejected<A>(Fault fault, String detail, String _) -> throw rejection(memberId, fault, detail);
        };
    }

    private ProblemException rejection(MemberId memberId, Fault fault, String detail) {
        return switch (fault) {
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, GROUP_ID_NOT_FOUND -> unknown(memberId);
            case FENCED_MEMBER_EPOCH, STALE_MEMBER_EPOCH -> fenced(memberId, "");
            case FENCED_INSTANCE_ID ->
                new ProblemException(
                        fault,
                        "A later PUT has taken over member '" + memberId.member()
                                + "'. Use the cursor of that PUT, and give each process its own member name.");
            default -> new ProblemException(fault, GroupCalls.withFullStop(detail));
        };
    }

    static ProblemException unknown(MemberId memberId) {
        return new ProblemException(
                Fault.UNKNOWN_MEMBER_ID,
                "Group '" + memberId.group() + "' has no member '" + memberId.member()
                        + "'; it may have left or expired. Use PUT to join.");
    }

    private ProblemException fenced(MemberId memberId, String more) {
        return member(memberId)
                .map(member -> new ProblemException(Problem.of(
                                Fault.FENCED_MEMBER_EPOCH,
                                "The member epoch of the cursor is older than " + member.epoch()
                                        + "; use PUT to get a current cursor." + more)
                        .extra(Map.of(
                                "memberEpoch",
                                member.epoch(),
                                "assignment",
                                PartitionNames.members(PartitionNames.of(images.current(), member.assigned()))))))
                .orElseGet(() -> unknown(memberId));
    }
}
