package io.jofka.node.security;

import io.jofka.node.common.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Keeps values for a time, and drops the oldest if there are too many. Callers bound the size of keys and values.
 * Thread-safe.
 */
final class ExpiringCache<K, V> {
    private final Clock clock;
    private final long keptNanos;
    private final int max;
    /** Oldest first. Guarded by this. */
    private final SequencedMap<K, Dated<V>> values = new LinkedHashMap<>();

    private record Dated<V>(V value, long nanos) {}

    ExpiringCache(Clock clock, Duration kept, int max) {
        this.clock = clock;
        this.keptNanos = kept.toNanos();
        this.max = max;
    }

    synchronized Optional<V> get(K key) {
        Dated<V> found = values.get(key);
        return found == null || clock.nanos() - found.nanos() >= keptNanos
                ? Optional.empty()
                : Optional.of(found.value());
    }

    synchronized void put(K key, V value) {
        values.putLast(key, new Dated<>(value, clock.nanos()));
        if (values.size() > max) {
            values.pollFirstEntry();
        }
    }

    /** Returns the value of the key, which is the given one if there was none. */
    synchronized V getOrPut(K key, V value) {
        return get(key).orElseGet(() -> {
            put(key, value);
            return value;
        });
    }
}
