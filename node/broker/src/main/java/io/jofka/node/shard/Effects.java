package io.jofka.node.shard;

import io.jofka.node.common.Outcome;
import java.util.List;

/**
 * What the owner of a {@link ShardMachine} must do after a step.
 *
 * @param records to append to the shard's log as one batch, in this order and after those of all earlier steps
 * @param replies to send once <em>all</em> records appended so far are committed, including those of earlier steps,
 *     since an answer may reflect their changes; immediately if none are outstanding
 * @param actions to carry out at the same time as the replies
 * @param <T> the caller's ticket
 * @param <R> stored records
 */
public record Effects<T, R>(List<R> records, List<Reply<T>> replies, List<? extends ShardAction> actions) {
    public Effects(List<R> records, List<Reply<T>> replies) {
        this(records, replies, List.of());
    }

    /** The outcome of a request, perhaps of an earlier step. Every ticket gets exactly one. */
    public record Reply<T>(T ticket, Outcome<?> outcome) {}
}
