package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Definition;
import io.jofka.node.shard.Topics;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongUnaryOperator;

/** The topics and the queues of the cluster. Immutable. */
public interface QueueTopics extends Topics {
    /**
     * What the metadata says about a queue.
     *
     * @param isOnStandby whether the promotion of a link will replace its state
     */
    record Defined(String name, Definition definition, QueueSettings settings, boolean isOnStandby) {}

    /** Queues with a higher id were created after this view. */
    long revision();

    Optional<Defined> queue(long id);

    /** The topic's {@code retention.ms}; 0 if that has no limit, or if the topic also deletes by size or key. */
    long timeRetentionMs(UUID topicId);

    /** Maps a time to the next due time of an expression, or to {@link Long#MAX_VALUE}. */
    LongUnaryOperator dueTimes(String cron, String zone);
}
