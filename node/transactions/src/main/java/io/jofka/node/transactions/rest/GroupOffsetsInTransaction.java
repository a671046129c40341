package io.jofka.node.transactions.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.TransactionOffsets;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.Committed;
import io.jofka.node.groups.rest.CommittedOffsets;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.groups.rest.member.MemberId;
import io.jofka.node.groups.rest.member.MemberOffsets;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.exchange.TransactionCursor;
import io.jofka.node.transactions.coordinator.ClusterCoordinators;
import io.jofka.node.transactions.coordinator.ClusterTransactions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Makes offsets of a group part of a transaction: they are committed if it is. Thread-safe; blocks. */
public final class GroupOffsetsInTransaction {
    private static final int MAX_OFFSETS = 1_000;
    private static final int PAUSE_MS = 20;
    /** After these, the request can be repeated, once the coordinator has confirmed that the transaction is still open. */
    private static final Set<Fault> TRANSIENT = EnumSet.of(
            Fault.CONCURRENT_TRANSACTIONS,
            Fault.NOT_COORDINATOR,
            Fault.COORDINATOR_NOT_AVAILABLE,
            Fault.COORDINATOR_LOAD_IN_PROGRESS,
            Fault.STARTING,
            Fault.SHUTTING_DOWN,
            Fault.OUTCOME_UNKNOWN);

    private final ClusterTransactions transactions;
    private final GroupCalls groups;
    private final MetadataImages images;
    private final Clock clock;

    public GroupOffsetsInTransaction(ClusterCoordinators coordinators, MetadataImages images, Clock clock) {
        this.transactions = coordinators.transactions();
        this.groups = new GroupCalls(coordinators.groups());
        this.images = images;
        this.clock = clock;
    }

    /** Throws a problem if the caller has no right to the group or its topics, or the coordinators refuse. */
    public void add(TransactionCursor cursor, TransactionOffsets body) {
        add(new Producer(cursor.transactionalId(), cursor.producerId(), cursor.epoch(), true), validate(body));
    }

    /** What the body asks for. Throws a problem if it is invalid, or if the caller has no right to the group or its topics. */
    public CommitOffsets validate(TransactionOffsets body) {
        String group = BodyFields.text("/group", body.group(), GroupCalls.MAX_NAME);
        CallerAccess.current().require(AclOperation.READ, ResourceType.GROUP, group);
        CommitOffsets commit = commit(group, body);
        commit.offsets().stream()
                .map(offset -> offset.partition().topicId())
                .distinct()
                .flatMap(id -> images.current().topic(id).stream())
                .forEach(topic -> CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic.name()));
        return commit;
    }

    /** @param commit see {@link #validate} */
    public void add(Producer producer, CommitOffsets commit) {
        if (commit.offsets().isEmpty()) {
            return;
        }
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(GroupCalls.RETRY_TIMEOUT_MS);
        Outcome<Committed> outcome = attempt(producer, commit);
        while (outcome instanceof Outcome.Rejected<Committed> rejected
                && TRANSIENT.contains(rejected.fault())
                && pause(deadlineNanos)) {
            outcome = attempt(producer, commit);
        }
        if (outcome instanceof Outcome.Rejected<Committed>(Fault fault, String detail, String _)
                && fault == Fault.GROUP_ID_NOT_FOUND) {
            outcome = new Outcome.Rejected<>(Fault.ILLEGAL_GENERATION, detail);
        }
        CommittedOffsets.report(valueOrThrow(outcome).results(), "offsets are not part of the transaction; abort it");
    }

    private CommitOffsets commit(String group, TransactionOffsets body) {
        List<NewOffset> offsets = new ArrayList<>();
        for (FetchPosition one : BodyFields.list("offsets", body.offsets(), MAX_OFFSETS)) {
            if (one.offset() < 0) {
                throw BodyFields.invalid("/offsets/" + offsets.size() + "/offset", "The offset must be 0 or more.");
            }
            if (CommittedOffsets.isOfDeletedTopic(images, one.topic(), one.topicId(), offsets.size())) {
                throw new ProblemException(
                        Fault.REBALANCE_IN_PROGRESS,
                        "Topic '" + Parameters.abbreviate(one.topic())
                                + "' was deleted after it was read. Abort, and poll again.");
            }
            offsets.add(
                    CommittedOffsets.of(images.current(), one.topic(), one.partition(), one.offset(), offsets.size()));
        }
        if (body.member() == null && body.memberCursor() == null) {
            if (body.offsets() == null) {
                throw BodyFields.invalid("/offsets", "Send offsets, or member and memberCursor.");
            }
            return new CommitOffsets(group, "", -1, Optional.empty(), offsets, false);
        }
        if (body.member() == null || body.memberCursor() == null) {
            throw BodyFields.invalid("/member", "Send member and memberCursor together.");
        }
        MemberOffsets read = MemberOffsets.of(
                new MemberId(group, body.member()), body.memberCursor(), "/memberCursor", images.current());
        return new CommitOffsets(
                group,
                body.member(),
                read.memberEpoch(),
                Optional.empty(),
                body.offsets() == null ? read.offsets() : offsets,
                false);
    }

    private Outcome<Committed> attempt(Producer producer, CommitOffsets commit) {
        OptionalInt epoch = groups.coordinatorEpoch(commit.group());
        Response admission;
        try {
            admission = transactions
                    .admit(commit.group(), producer)
                    .get(GroupCalls.RETRY_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new Outcome.Rejected<>(Fault.SHUTTING_DOWN, "The node is shutting down.");
        } catch (java.util.concurrent.TimeoutException late) {
            return new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, "The coordinator did not respond in time.");
        } catch (java.util.concurrent.ExecutionException bug) {
            throw new IllegalStateException("an admission must return an answer", bug.getCause());
        }
        return switch (admission) {
            case Response.Admitted(long number) ->
                groups.outcome(new CommitInTransaction(commit, producer.producerId(), number, epoch));
            case Response.Rejected(Fault fault, String detail) -> new Outcome.Rejected<>(fault, detail);
        };
    }

    /** Returns false if there is no time left. */
    private boolean pause(long deadlineNanos) {
        try {
            images.await(images.current().index() + 1, PAUSE_MS);
            return clock.nanos() - deadlineNanos < 0;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
