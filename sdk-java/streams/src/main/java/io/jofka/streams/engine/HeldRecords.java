package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.Serde;
import io.jofka.streams.state.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records that stand for events which a step has held in its state, so that a dead letter has their key and value and can
 * be resent. Their topic is {@code state:<name>}, which no real topic can be called.
 */
public final class HeldRecords {
    /** What else the step needs to rebuild the event. */
    static final String DETAIL = "jofka-detail";

    private static final String PREFIX = "state:";

    private HeldRecords() {}

    /** @param detail empty if there is none */
    public static ConsumerRecord<byte[], byte[]> of(
            Task task, State<?> state, Bytes key, byte @Nullable [] value, long timeMs, String detail) {
        return new ConsumerRecord<>(
                PREFIX + state.name(),
                task.number(),
                -1,
                timeMs,
                key.array(),
                value,
                detail.isEmpty() ? List.of() : List.of(Header.of(DETAIL, detail)));
    }

    public static String detail(ConsumerRecord<byte[], byte[]> held) {
        return Objects.requireNonNullElse(held.header(DETAIL), "");
    }

    /** Returns the event of a held record, with another value. */
    public static <K, V> Event<K, V> event(ConsumerRecord<byte[], byte[]> held, Serde<K> keys, @Nullable V value) {
        byte[] key = Objects.requireNonNull(held.key(), "the record has no key");
        return new Event<>(keys.fromBytes(ByteBuffer.wrap(key)), Bytes.of(key), value, held.timestampMs(), held);
    }

    public static <V> V value(ConsumerRecord<byte[], byte[]> held, Serde<V> values) {
        byte[] value = held.value();
        if (value == null) {
            throw new IllegalArgumentException(
                    "The step failed before it had a result, so there is nothing to resend.");
        }
        return values.fromBytes(ByteBuffer.wrap(value));
    }

    /** The name of the state that held the record; empty for a record of a topic. */
    static Optional<String> state(ConsumerRecord<?, ?> record) {
        return record.topic().startsWith(PREFIX)
                ? Optional.of(record.topic().substring(PREFIX.length()))
                : Optional.empty();
    }
}
