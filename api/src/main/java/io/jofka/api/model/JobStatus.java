package io.jofka.api.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What has become of a record in a queue.
 *
 * @param state {@code ready}, {@code delayed}, {@code locked}, {@code dying}, {@code dead}, {@code done}, {@code excluded}, {@code cancelled}, {@code discarded}, {@code skipped},
 *     {@code expired}, or {@code finished} if the queue does not know how it has ended
 * @param reason why its last delivery failed
 * @param time when its lock or delay ends, when it entered another state, or the minute in which it has ended
 */
public record JobStatus(
        String state,
        @Nullable Integer deliveryCount,
        @Nullable String reason,
        @Nullable Instant time) {}
