package io.jofka.node.shard;

import io.jofka.node.common.TopicPartition;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** An immutable view of the topics, passed to a {@link ShardMachine} with every step. */
public interface Topics {
    record Topic(UUID id, String name, int partitions, boolean internal) {}

    Optional<Topic> named(String name);

    Optional<Topic> withId(UUID id);

    Collection<Topic> all();

    /** The wall-clock times at which partitions gave up records that open transactions may have written. Internal ones have the offsets of groups. */
    default Map<TopicPartition, Long> losses() {
        return Map.of();
    }
}
