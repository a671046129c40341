package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * Where a queue posts its records.
 *
 * @param url required for a new push
 * @param body {@code value}, or {@code record} for the record as JSON
 * @param rotateSecret whether to replace the secret; the old one goes on signing for a day
 */
public record PushSpec(
        @Nullable String url,
        @Nullable Integer concurrency,
        @Nullable Integer timeoutMs,
        @Nullable String body,
        @Nullable Boolean rotateSecret) {}
