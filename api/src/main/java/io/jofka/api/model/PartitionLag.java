package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/** Lag of a group in one partition. Unknown values are absent. */
public record PartitionLag(
        String topic,
        int partition,
        @Nullable Long committedOffset,
        @Nullable Long endOffset,
        @Nullable Long lagRecords,
        @Nullable Long lagSeconds,
        @Nullable String member,
        @Nullable Long deletedRecords) {}
