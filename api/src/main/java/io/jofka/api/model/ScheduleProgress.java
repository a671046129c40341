package io.jofka.api.model;

/**
 * How far a schedule has come in a cut.
 *
 * @param untilMs the cut has the records of all times up to this one, and of no later one
 */
public record ScheduleProgress(String name, long untilMs, long rewindLimitMs) {}
