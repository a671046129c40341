package io.jofka.api.model;

import java.util.List;

/** The schedules of a queue, sorted by name. */
public record ScheduleList(List<ScheduleInfo> items) {}
