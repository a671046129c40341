package io.jofka.api.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A schedule of a queue.
 *
 * @param lastTime the due time of its last record
 * @param error why it cannot produce the next one
 * @param rewindLimit its start
 */
public record ScheduleInfo(
        String name,
        ScheduleSpec spec,
        @Nullable Instant lastTime,
        @Nullable Instant nextTime,
        @Nullable String error,
        @Nullable Instant rewindLimit) {}
