package io.jofka.node.links.kafka;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A topic of the source.
 *
 * @param id empty before Kafka 2.8
 * @param configs the effective values of all its settings
 * @param ownKeys the settings that the topic has set itself
 */
public record SourceTopic(
        String name, String id, int partitionCount, Map<String, String> configs, Set<String> ownKeys) {
    public List<SourcePartition> partitions() {
        return IntStream.range(0, partitionCount)
                .mapToObj(number -> new SourcePartition(name, number))
                .toList();
    }

    /** Whether this is the topic that had this id, as far as the source can tell. */
    public boolean hasId(String pinned) {
        return pinned.isEmpty() || pinned.equals(id);
    }

    public static String idOf(UUID id) {
        return idOf(new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()));
    }

    static String idOf(@Nullable Uuid id) {
        return id == null || id.equals(Uuid.ZERO_UUID) ? "" : id.toString();
    }
}
