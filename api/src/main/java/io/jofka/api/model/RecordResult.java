package io.jofka.api.model;

import io.jofka.api.fault.Problem;
import org.jspecify.annotations.Nullable;

/** Where a record was stored, or why it was not. */
public record RecordResult(
        @Nullable Integer partition,
        @Nullable Long offset,
        @Nullable Long timestampMs,
        @Nullable Problem problem) {}
