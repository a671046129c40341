package io.jofka.node.common;

import io.jofka.node.common.proto.PartitionId;
import io.jofka.node.common.proto.PartitionKey;
import io.jofka.node.common.proto.Uuid;
import java.util.UUID;

/** Converts identifiers from and to their protobuf messages (ids.proto). */
public final class ProtoIds {
    private ProtoIds() {}

    public static Uuid uuid(UUID id) {
        return Uuid.newBuilder()
                .setHigh(id.getMostSignificantBits())
                .setLow(id.getLeastSignificantBits())
                .build();
    }

    public static UUID uuid(Uuid id) {
        return new UUID(id.getHigh(), id.getLow());
    }

    public static PartitionKey key(TopicPartition partition) {
        return PartitionKey.newBuilder()
                .setTopicId(uuid(partition.topicId()))
                .setPartition(partition.partition())
                .build();
    }

    /** Throws {@link IllegalArgumentException} if the partition number is negative. */
    public static TopicPartition partition(PartitionKey key) {
        return new TopicPartition(uuid(key.getTopicId()), key.getPartition());
    }

    public static PartitionId id(TopicPartition partition) {
        return PartitionId.newBuilder()
                .setTopicHigh(partition.topicId().getMostSignificantBits())
                .setTopicLow(partition.topicId().getLeastSignificantBits())
                .setPartition(partition.partition())
                .build();
    }

    /** Throws {@link IllegalArgumentException} if the partition number is negative. */
    public static TopicPartition partition(PartitionId id) {
        return new TopicPartition(new UUID(id.getTopicHigh(), id.getTopicLow()), id.getPartition());
    }
}
