package io.jofka.node.kafka.handler;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import java.util.Optional;

/** Looks up the partitions named in a request. */
public final class RequestedPartitions {
    private RequestedPartitions() {}

    /** Empty if the topic does not exist or does not have this partition. {@code partition} may be any number. */
    public static Optional<TopicPartition> find(Optional<TopicImage> topic, int partition) {
        return topic.filter(known -> known.partition(partition).isPresent())
                .map(known -> new TopicPartition(known.id(), partition));
    }
}
