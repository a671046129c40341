package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * Recent lag of a group, and its change within the last minute. Null if unknown.
 *
 * @param lagSeconds the age of the oldest unread record; only in a list that asks for the lag
 */
public record GroupFigures(
        @Nullable Long lagRecords,
        @Nullable Long lagChange,
        @Nullable Long lagSeconds) {}
