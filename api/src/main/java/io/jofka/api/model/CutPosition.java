package io.jofka.api.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How far a group or queue has come in a partition.
 *
 * @param offset the committed offset, or the first that a queue has not taken
 * @param open opaque pages with the earlier records of a queue that are not done
 * @param metadata what a client has stored with its offset
 * @param schedules in the first partition: the time in RFC 3339 up to which the topic has the records of each schedule of the queue
 */
public record CutPosition(
        String name,
        String topic,
        int partition,
        long offset,
        List<String> open,
        @Nullable String metadata,
        @Nullable Map<String, String> schedules) {
    public CutPosition(
            String name, String topic, int partition, long offset, List<String> open, @Nullable String metadata) {
        this(name, topic, partition, offset, open, metadata, null);
    }
}
