package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of the schedules of a queue, sorted by name. */
public record ScheduleList(
        List<ScheduleInfo> items, @Nullable String nextPageToken) {}
