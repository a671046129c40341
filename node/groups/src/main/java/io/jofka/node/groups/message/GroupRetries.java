package io.jofka.node.groups.message;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RetryRule;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides after each outcome of a request to a group's coordinator whether to answer the caller or to retry: while the
 * coordinator moves, and if a repeat does no harm.
 */
public final class GroupRetries implements RetryRule<Outcome<?>> {
    /** Nothing was done, and another coordinator or a later attempt may succeed. */
    private static final Set<Fault> MOVING = EnumSet.of(
            Fault.NOT_COORDINATOR,
            Fault.COORDINATOR_NOT_AVAILABLE,
            Fault.COORDINATOR_LOAD_IN_PROGRESS,
            Fault.STARTING,
            Fault.SHUTTING_DOWN);

    private final GroupRequest<?> request;
    private boolean perhapsDone;

    public GroupRetries(GroupRequest<?> request) {
        this.request = request;
    }

    @Override
    public Optional<Outcome<?>> after(Outcome<?> outcome, boolean timeLeft) {
        if (outcome instanceof Outcome.Refused<?>(Fault fault, String detail, String _)) {
            boolean unknown = fault == Fault.OUTCOME_UNKNOWN;
            perhapsDone |= unknown;
            if (timeLeft && !mayBeOvertaken() && (MOVING.contains(fault) || (unknown && isRepeatable()))) {
                return Optional.empty();
            }
            if (perhapsDone && MOVING.contains(fault)) {
                return Optional.of(new Outcome.Refused<>(Fault.OUTCOME_UNKNOWN, detail));
            }
            if (perhapsDone && request instanceof DeleteGroup && fault == Fault.GROUP_ID_NOT_FOUND) {
                return Optional.of(new Outcome.Ok<>(new GroupAnswer.DeletedGroup()));
            }
        }
        return Optional.of(outcome);
    }

    /**
     * Members of Kafka's protocols send the next commit before the last one is answered: a retry could overwrite it. A
     * transaction may end before a retry.
     */
    private boolean mayBeOvertaken() {
        return request instanceof CommitInTransaction
                || (request instanceof CommitOffsets commit
                        && !commit.forwardOnly()
                        && !commit.member().isEmpty());
    }

    /**
     * A repeated commit could overwrite a later one of the same caller. A repeated heartbeat without the owned
     * partitions is rejected if the first one advanced the member, which would fence a healthy member. The member
     * itself sends its full state when it retries.
     */
    private boolean isRepeatable() {
        return switch (request) {
            case CommitOffsets commit -> commit.forwardOnly();
            case ConsumerHeartbeat heartbeat ->
                heartbeat.epoch() <= ConsumerHeartbeat.JOIN || heartbeat.owned().isPresent();
            case GroupRequest<?> _ -> true;
        };
    }
}
