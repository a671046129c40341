package io.jofka.node.common;

import java.util.UUID;

/** A partition by topic id, which is how storage and replicas identify it; the image has the names. */
public record TopicPartition(UUID topicId, int partition) {
    public TopicPartition {
        if (partition < 0) {
            throw new IllegalArgumentException("partition " + partition);
        }
    }

    @Override
    public String toString() {
        return topicId + "-" + partition;
    }
}
