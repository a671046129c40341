package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * Pauses, resumes or rewinds a schedule.
 *
 * @param paused the times of a pause are skipped
 * @param rewindTo a past time in RFC 3339: the times after it fire again
 */
public record SchedulePatch(
        @Nullable Boolean paused, @Nullable String rewindTo) {}
