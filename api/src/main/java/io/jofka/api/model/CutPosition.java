package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a group or queue has come in a partition.
 *
 * @param offset the committed offset, or the first that a queue has not taken
 * @param open opaque pages with the earlier records of a queue that are not done
 * @param metadata what a client has stored with its offset
 * @param schedules only in the first partition of a queue
 */
public record CutPosition(
        String name,
        String topic,
        int partition,
        long offset,
        List<String> open,
        @Nullable String metadata,
        @Nullable SavedSchedules schedules) {
    public CutPosition(
            String name, String topic, int partition, long offset, List<String> open, @Nullable String metadata) {
        this(name, topic, partition, offset, open, metadata, null);
    }
}
