package io.jofka.sdk.error;

import org.jspecify.annotations.Nullable;

/**
 * A record whose key or value cannot be deserialized. Reading it again would fail in the same way.
 *
 * @param key as it is stored
 * @param value as it is stored
 */
public record UnreadableRecord(
        String topic, int partition, long offset, byte @Nullable [] key, byte @Nullable [] value, String reason) {}
