package io.jofka.api.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A request to a webhook.
 *
 * @param record null for a test
 * @param status null without a response
 * @param error null if it has succeeded
 */
public record PushAttempt(
        Instant time,
        @Nullable RecordAddress record,
        int deliveryCount,
        @Nullable Integer status,
        int durationMs,
        @Nullable String error) {}
