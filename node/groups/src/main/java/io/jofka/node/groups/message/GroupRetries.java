package io.jofka.node.groups.message;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RetryRule;
import io.jofka.node.common.ShardRetries;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import java.util.Optional;
import java.util.Set;

/**
 * Decides after each outcome of a request to a group's coordinator whether to answer the caller or to retry: while the
 * coordinator moves, and if a repeat does no harm.
 */
public final class GroupRetries implements RetryRule<Outcome<?>> {

    private final GroupRequest<?> request;
    private final ShardRetries retries;

    public GroupRetries(GroupRequest<?> request) {
        this.request = request;
        this.retries = new ShardRetries(isRepeatable() ? Set.of(Fault.OUTCOME_UNKNOWN) : Set.of());
    }

    @Override
    public Optional<Outcome<?>> after(Outcome<?> outcome, boolean timeLeft) {
        if (retries.mayHaveExecuted()
                && request instanceof DeleteGroup
                && outcome instanceof Outcome.Rejected<?> rejected
                && rejected.fault() == Fault.GROUP_ID_NOT_FOUND) {
            return Optional.of(new Outcome.Ok<>(new GroupResponse.DeletedGroup()));
        }
        return retries.after(outcome, timeLeft && !mayBeOvertaken());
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
