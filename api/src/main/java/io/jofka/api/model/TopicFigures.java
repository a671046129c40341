package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/** Recent measurements of a topic. Null if unknown; the lag is also null if no group reads the topic. */
public record TopicFigures(
        @Nullable Long sizeBytes,
        @Nullable Double recordsPerSecond,
        @Nullable Integer groups,
        @Nullable Long lagRecords,
        @Nullable String lagGroup,
        @Nullable Long records) {}
