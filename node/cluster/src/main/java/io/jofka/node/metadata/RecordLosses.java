package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Stores when partitions lost records while the transaction coordinators could not be notified. */
public final class RecordLosses {
    /** By topic id and partition: the time of the last loss. */
    public static final String TABLE = "record.losses";

    /** The internal topics whose coordinators must learn of a loss from their logs. */
    public static final Set<String> MARKED_TOPICS = Set.of("__consumer_offsets", "__transaction_state");

    private RecordLosses() {}

    public static Map<String, Optional<ByteString>> row(TopicPartition partition, long wallMs) {
        return Map.of(
                partition.topicId() + "/" + partition.partition(),
                Optional.of(ByteString.copyFromUtf8(Long.toString(wallMs))));
    }

    public static Map<TopicPartition, Long> in(ClusterImage image) {
        Map<TopicPartition, Long> losses = new HashMap<>();
        image.table(TABLE).rows().forEach((key, time) -> {
            String[] parts = key.split("/", 2);
            losses.put(
                    new TopicPartition(UUID.fromString(parts[0]), Integer.parseInt(parts[1])),
                    Long.parseLong(time.toStringUtf8()));
        });
        return losses;
    }
}
