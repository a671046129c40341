package io.jofka.node.coordinator;

import io.jofka.node.common.Outcome;
import io.jofka.node.common.RetryRule;
import io.jofka.node.common.ShardRetries;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.shard.ShardAction;
import io.jofka.node.shard.ShardMachine;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What the coordinators of one internal topic run.
 *
 * @param <Q> requests
 * @param <R> stored records
 */
public interface ShardKind<Q, R> {
    /** The topic whose partitions are the shards. A name that begins with {@code __jofka.} makes it internal. */
    String topic();

    /** Prefix of the names of the coordinators' metrics. */
    String metrics();

    /** Selects the shard of a request. */
    String shardKey(Q request);

    /** Whether the request can create an entry. Other requests are answered without creating the topic. */
    boolean createsEntry(Q request);

    /** The answer to such a request while there is no topic; empty: that of a machine without entries. */
    default Optional<Outcome<?>> withoutTopic(Q request) {
        return Optional.empty();
    }

    /** Decides when the request is sent again; by default, only if nothing was done. */
    default RetryRule<Outcome<?>> retries(Q request) {
        return new ShardRetries(Set.of());
    }

    /** Longest wait for one attempt. */
    default int attemptMs() {
        return Integer.MAX_VALUE;
    }

    /** What a request is about, for messages: "group". */
    String subject();

    /** Maximum number of requests that wait for one coordinator. */
    int maxWaiting();

    ShardCodec<R> codec();

    ShardMachine<PendingRequest<Q>, Q, R, ? super ClusterTopics> machine();

    /** The view that the machine gets; a subclass can add to it. */
    default ClusterTopics topics(ClusterImage image, EffectiveConfigs configs) {
        return new ClusterTopics(image);
    }

    /** Whether the request changes nothing, so that committed state can answer it while the log accepts no records. */
    boolean isRead(Q request);

    /**
     * Whether the answer must be that of the newest coordinator although nothing is appended for it. An append proves
     * that this node still coordinates the shard.
     */
    boolean mustBeCurrent(Q request);

    /** Whether the request was meant for an earlier coordinator of the shard, and must not be decided by this one. */
    default boolean isOutdated(Q request, int coordinatorEpoch) {
        return false;
    }

    /**
     * Carries out an action of the machine. Never blocks.
     *
     * @param log of the shard, which shows whether this node still coordinates it
     * @param result takes the request that reports the result
     */
    default void execute(ShardAction action, ShardLog<R> log, Consumer<Q> result) {
        throw new IllegalStateException("unexpected action " + action);
    }
}
