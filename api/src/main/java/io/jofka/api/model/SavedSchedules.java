package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The schedules of a queue that write to one topic, as a cut has them.
 *
 * @param definitions opaque; only for callers who may read the queue
 */
public record SavedSchedules(
        String topic,
        List<ScheduleProgress> progress,
        @Nullable String definitions) {}
