package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** New committed offsets, given by exactly one of {@code to}, {@code shiftBy} and {@code offsets}. */
public record OffsetReset(
        @Nullable String to,
        @Nullable Long shiftBy,
        @Nullable List<String> topics,
        @Nullable List<FetchPosition> offsets,
        @Nullable List<Integer> partitions) {
    /** For all partitions of the topics. */
    public OffsetReset(
            @Nullable String to,
            @Nullable Long shiftBy,
            @Nullable List<String> topics,
            @Nullable List<FetchPosition> offsets) {
        this(to, shiftBy, topics, offsets, null);
    }
}
