package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * New committed offsets, given by exactly one of {@code to}, {@code shiftBy} and {@code offsets}.
 *
 * @param allowSkip whether the reset may skip unread records; by default it may, unless it goes to a time
 */
public record OffsetReset(
        @Nullable String to,
        @Nullable Long shiftBy,
        @Nullable List<String> topics,
        @Nullable List<FetchPosition> offsets,
        @Nullable List<Integer> partitions,
        @Nullable Boolean allowSkip) {}
