package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.shard.Topics;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/** The topics and the queues of the cluster. Immutable. */
public interface QueueTopics extends Topics {
    /** What the metadata says about a queue. */
    record Defined(String name, Definition definition, QueueSettings settings) {}

    /** Queues with a higher id were created after this view. */
    long revision();

    Optional<Defined> queue(long id);

    /** Maps a time to the next due time of the schedule, or to {@link Long#MAX_VALUE}. */
    LongUnaryOperator dueTimes(Schedule schedule);
}
