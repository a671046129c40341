package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.streams.state.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A value on its way through the steps.
 *
 * @param keyBytes the key as it was read; null if there is none
 * @param value null for a deletion, which only tables get
 * @param origin the record that caused it; null if a timer did
 */
public record Event<K, V>(
        @Nullable K key,
        @Nullable Bytes keyBytes,
        @Nullable V value,
        long timeMs,
        @Nullable ConsumerRecord<byte[], byte[]> origin) {
    /** Returns a copy with another value. */
    public <R> Event<K, R> with(@Nullable R other) {
        return new Event<>(key, keyBytes, other, timeMs, origin);
    }

    /** Returns the value of an event that is no deletion. */
    public V requireValue() {
        if (value == null) {
            throw new IllegalStateException("a deletion reached a step for values");
        }
        return value;
    }

    /** Returns the key's bytes for a step that needs a key. */
    public Bytes requireKey() {
        if (keyBytes == null) {
            throw new IllegalArgumentException("The record has no key, and this step needs one.");
        }
        return keyBytes;
    }
}
