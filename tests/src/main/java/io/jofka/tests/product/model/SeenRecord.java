package io.jofka.tests.product.model;

import org.jspecify.annotations.Nullable;

/** A record as a client has received it. The id is the value of its header {@code id}. */
public record SeenRecord(
        String id,
        int partition,
        long offset,
        long timestampMs,
        @Nullable String key,
        @Nullable String value) {}
