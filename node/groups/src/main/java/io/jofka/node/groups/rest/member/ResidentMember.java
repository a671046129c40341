package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.TopicPattern;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.MultiPartitionReader.DeletedRange;
import io.jofka.node.records.read.MultiPartitionReader.Unavailable;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordSink;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.shard.PartitionSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A reader whose session stays on this node, for clients that keep no cursor. Like a Kafka consumer, it either subscribes as a member
 * of its group or is assigned partitions by its client. It releases partitions at its next read, or once their records are committed.
 *
 * <p>Methods block and throw problems. All but {@link #heartbeat} and {@link #close} need a caller. Not thread-safe.
 */
public final class ResidentMember {
    private final MemberReader reader;
    private final MemberCalls calls;
    private final MemberId memberId;
    private final OffsetResetPolicy reset;
    private final boolean commitsAutomatically;
    private final Client client;
    private MemberSession session;
    private @Nullable Subscription subscription;
    /** Whether the coordinator has dropped the member, or may have another subscription for it. */
    private boolean mustJoin;

    ResidentMember(
            MemberReader reader,
            MemberId memberId,
            OffsetResetPolicy reset,
            boolean commitsAutomatically,
            Client client) {
        this.reader = reader;
        this.calls = reader.calls();
        this.memberId = memberId;
        this.reset = reset;
        this.commitsAutomatically = commitsAutomatically;
        this.client = client;
        this.session = MemberSession.standalone(memberId, reset);
    }

    /**
     * Joins the group or replaces the subscription, and waits briefly for the first partitions.
     *
     * @param pattern regular expression for topic names
     */
    public void subscribe(@Nullable List<String> topics, @Nullable String pattern) {
        Subscription wanted =
                new JoinBody(topics, pattern, null, null, OffsetResetPolicy.NAMES.get(reset.code), null).subscription();
        wanted.topics().forEach(ResidentMember::requireRead);
        if (subscription == null && !session.assigned().isEmpty()) {
            throw illegalState(
                    "The consumer has assigned partitions. Delete its subscription first, which also removes them.");
        }
        if (!wanted.equals(subscription)) {
            unlessDropped(() -> {
                commitIfAutomatic();
                // only a member that is still in the group may keep its positions
                heartbeat();
            });
            join(wanted);
            var _ = calls.initializePositions(session);
        }
    }

    private void join(Subscription wanted) {
        mustJoin = true;
        MemberSession joined = calls.join(memberId, wanted, client);
        joined.inherit(session);
        session = joined;
        subscription = wanted;
        mustJoin = false;
        if (joined.assigned().isEmpty() && !calls.target(memberId).isEmpty()) {
            calls.awaitFirstAssignment(joined, MemberRoutes.JOIN_MS);
        }
    }

    /** The topics of the subscription. Those of a pattern are the ones that exist now. */
    public List<String> topics() {
        Subscription current = subscription;
        if (current == null || current.pattern().isEmpty()) {
            return current == null ? List.of() : current.topics();
        }
        var pattern = TopicPattern.compile(current.pattern());
        return calls.images().current().topics().stream()
                .filter(topic -> !topic.internal() && pattern.matches(topic.name()))
                .map(TopicImage::name)
                .filter(name -> CallerAccess.current().isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, name))
                .toList();
    }

    /** Replaces the partitions of a reader without a subscription. Those that stay keep their positions. */
    public void assign(PartitionSet partitions) {
        if (subscription != null) {
            throw illegalState("The consumer has a subscription. Delete it before you assign partitions.");
        }
        commitIfAutomatic();
        MemberSession assigned = MemberSession.standalone(memberId, reset);
        assigned.assigned(partitions);
        assigned.inherit(session);
        session = assigned;
        var _ = calls.initializePositions(session);
    }

    public PartitionSet assignment() {
        return session.assigned();
    }

    /** The assignment, and the revoked partitions that it has not released yet. */
    public PartitionSet owned() {
        return session.assigned().plus(session.partitions());
    }

    /** The number of partitions and topic names that it holds in memory. */
    public int size() {
        return owned().size()
                + (subscription == null ? 0 : subscription.topics().size());
    }

    /** Moves all positions or none. The partitions must be {@link #owned}. */
    public void seek(Map<TopicPartition, OffsetSpec> targets) {
        Map<TopicPartition, Position> resolved = new LinkedHashMap<>();
        targets.forEach((partition, target) -> calls.images()
                .current()
                .topic(partition.topicId())
                .ifPresent(topic -> {
                    requireRead(topic.name());
                    long offset = target.resolve(calls.starts().offsets(), partition, Isolation.READ_COMMITTED);
                    resolved.put(partition, new Position(topic.name(), partition, offset));
                }));
        resolved.forEach((partition, at) -> session.put(at.topic(), partition, CommitPosition.SET, at.next()));
    }

    /**
     * Reads one page. An automatic commit before it covers the earlier pages. If the sink rejects a record with a problem, the page ends
     * before that record, and the problem is thrown only if the page is empty.
     *
     * @param respond sends the page; if it throws, the next read returns the same records
     */
    public void read(ReadOptions options, RecordSink sink, Runnable respond) {
        if (subscription == null && session.assigned().isEmpty()) {
            throw illegalState("The consumer has neither a subscription nor assigned partitions.");
        }
        unlessDropped(this::commitIfAutomatic);
        UndoableSink page = new UndoableSink(sink);
        boolean isSent = false;
        try {
            // a member that is dropped meanwhile returns an empty page
            unlessDropped(() -> fill(options, page));
            respond.run();
            isSent = true;
        } finally {
            if (!isSent) {
                page.undo();
            }
        }
    }

    private void fill(ReadOptions options, UndoableSink sink) {
        List<Unavailable> withoutPosition = takeAssignment();
        requireRetriable(withoutPosition);
        session.positions().stream().map(Position::topic).distinct().forEach(ResidentMember::requireRead);
        MemberReader.Page page;
        try {
            page = reader.read(session, withoutPosition, options, sink, () -> calls.syncAssignment(session));
        } catch (ProblemException problem) {
            if (!sink.endsPage(problem)) {
                throw problem;
            }
            return;
        }
        if (reset == OffsetResetPolicy.NONE && !page.lags().isEmpty()) {
            page.lags().forEach(sink::skipped);
            DeletedRange first = page.lags().getFirst();
            throw new ProblemException(
                    Fault.OFFSET_OUT_OF_RANGE,
                    "Partition " + first.position().partition().partition() + " of topic '"
                            + first.position().topic() + "' now begins at offset " + first.toOffset()
                            + ", after the position " + first.fromOffset() + ". Seek to continue.");
        }
        if (page.records() == 0) {
            requireRetriable(page.unavailable());
        }
    }

    /** Returns the partitions without a position. */
    private List<Unavailable> takeAssignment() {
        Subscription current = subscription;
        if (current == null) {
            session.positions().forEach(this::requireTopic);
            return calls.initializePositions(session);
        }
        if (!mustJoin) {
            unlessDropped(() -> calls.releaseAll(session));
        }
        if (mustJoin) {
            join(current);
        }
        return calls.initializePositions(session);
    }

    /** A new topic of the same name has other records at the offsets that the client knows. */
    private void requireTopic(Position position) {
        if (calls.images().current().topic(position.partition().topicId()).isEmpty()) {
            throw new ProblemException(
                    Fault.UNKNOWN_TOPIC_OR_PARTITION,
                    "Topic '" + position.topic() + "' was deleted. Assign the partitions again to continue.");
        }
    }

    /** Other partitions must not hide one that will never be read. */
    private static void requireRetriable(List<Unavailable> partitions) {
        for (Unavailable partition : partitions) {
            if (!partition.problem().fault().retriable()) {
                throw new ProblemException(partition.problem());
            }
        }
    }

    /** A topic whose right was revoked must not keep the client from changing to other topics. */
    private void commitIfAutomatic() {
        if (commitsAutomatically) {
            explainRejection(() -> calls.commitReadable(session));
        }
    }

    /** Commits what earlier reads have returned, and the positions of seeks. */
    public void commitPositions() {
        explainRejection(() -> calls.commit(session));
    }

    /** If some offsets are rejected, the others are committed. */
    public void commit(List<NewOffset> offsets) {
        explainRejection(() -> {
            List<Optional<Fault>> results = calls.commit(session, offsets, false);
            session.committed(IntStream.range(0, offsets.size())
                    .filter(i -> results.get(i).isEmpty())
                    .mapToObj(offsets::get)
                    .toList());
            List<Fault> faults = results.stream().flatMap(Optional::stream).toList();
            if (!faults.isEmpty()) {
                Fault fault = faults.getFirst();
                throw new ProblemException(
                        fault,
                        faults.size() + " of " + offsets.size() + " offsets were not committed. The first is at index "
                                + results.indexOf(Optional.of(fault)) + ": "
                                + (fault == Fault.STALE_MEMBER_EPOCH
                                        ? "Another member has the partition"
                                        : fault.title())
                                + ".");
            }
        });
    }

    private void explainRejection(Runnable commit) {
        try {
            commit.run();
        } catch (ProblemException rejection) {
            if (!isDropped(rejection)) {
                throw rejection;
            }
            throw subscription == null
                    ? illegalState("Group '" + memberId.group()
                            + "' has members, and only they can commit offsets. Subscribe, or use another group.")
                    : new ProblemException(
                            Fault.FENCED_MEMBER_EPOCH,
                            "No offsets were committed, because the group has dropped the consumer. Its records will be read again.");
        }
    }

    /** The offsets that the group has for these partitions. */
    public List<NewOffset> committed(List<TopicPartition> partitions) {
        return calls
                .groups()
                .ask(new FetchOffsets(memberId.group(), Optional.empty(), -1, Optional.of(partitions)))
                .positions()
                .stream()
                .map(GroupResponse.CommittedOffset::offset)
                .toList();
    }

    /** Keeps the member in its group between two reads. */
    public void heartbeat() {
        if (subscription == null || mustJoin) {
            return;
        }
        calls.reportOwned(session, 0);
        if (!session.assigned().containsAll(session.partitions())
                && !session.hasExplicitRevokedPosition()
                && calls.isRevokedCommitted(session)) {
            session.dropRevoked();
            calls.reportOwned(session, 0);
        }
    }

    /** Makes the last automatic commit, and leaves even if that fails. */
    public void unsubscribe() {
        try {
            commitIfAutomatic();
        } finally {
            leave();
        }
    }

    /** Like {@link #unsubscribe}, but without a caller. The reads and seeks have checked the rights to their positions. */
    public void close() {
        try {
            if (commitsAutomatically) {
                calls.commitWithoutCaller(session);
            }
        } finally {
            leave();
        }
    }

    private void leave() {
        boolean mayBeMember = subscription != null || mustJoin;
        subscription = null;
        mustJoin = false;
        session = MemberSession.standalone(memberId, reset);
        if (mayBeMember) {
            var _ = calls.leave(memberId);
        }
    }

    /** If the group has dropped the member, forgets its positions: other members may have read on. */
    private void unlessDropped(Runnable call) {
        try {
            call.run();
        } catch (ProblemException rejection) {
            if (subscription == null || !isDropped(rejection)) {
                throw rejection;
            }
            session = MemberSession.standalone(memberId, reset);
            mustJoin = true;
        }
    }

    private static boolean isDropped(ProblemException rejection) {
        Fault fault = rejection.problem().fault();
        return fault == Fault.UNKNOWN_MEMBER_ID
                || fault == Fault.FENCED_MEMBER_EPOCH
                || fault == Fault.FENCED_INSTANCE_ID;
    }

    private static void requireRead(String topic) {
        CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic);
    }

    private static ProblemException illegalState(String detail) {
        return new ProblemException(Fault.INCONSISTENT_GROUP_PROTOCOL, detail);
    }
}
