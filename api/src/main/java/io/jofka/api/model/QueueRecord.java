package io.jofka.api.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A record of a queue, without its headers. Key and value are text or parsed JSON; other bytes are in base64.
 *
 * @param reason why its last delivery failed
 * @param since when it entered its state, unless it is locked or delayed
 * @param state {@code ready}, {@code locked}, {@code delayed}, {@code dying} or {@code dead}; in a list by key also {@code uncommitted}
 */
public record QueueRecord(
        String topic,
        int partition,
        long offset,
        @Nullable Object key,
        @Nullable String keyBase64,
        @Nullable Object value,
        @Nullable String valueBase64,
        @Nullable String unreadable,
        int deliveryCount,
        @Nullable String reason,
        @Nullable Instant lockedUntil,
        @Nullable Instant deliverAt,
        @Nullable Instant since,
        @Nullable String state) {}
