package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.Serde;
import io.jofka.streams.state.Bytes;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A topic that a topology reads, with all that reads it. */
public final class Source {
    private final String topic;
    private final List<Reader<?, ?>> readers = new ArrayList<>(1);
    private boolean isTable;
    private int number = StepCounters.NOWHERE;

    public Source(String topic) {
        this.topic = topic;
    }

    public String topic() {
        return topic;
    }

    /** Whether its rows must be there before the streams begin. */
    boolean isTable() {
        return isTable;
    }

    /** Whether some events have another time than their records. */
    boolean hasEventTimes() {
        return readers.stream().anyMatch(reader -> reader.time() != null);
    }

    /** Its point in the {@link Diagram}. */
    int number() {
        return number;
    }

    void number(int point) {
        number = point;
    }

    List<Reader<?, ?>> readers() {
        return readers;
    }

    /**
     * Reads the topic with these types.
     *
     * @param time when an event happened; null for the timestamp of its record
     * @param table whether deletions are read too
     */
    public <K, V> StepOutput<K, V> read(
            Serde<K> keys, Serde<V> values, @Nullable Function<V, Instant> time, boolean table, ErrorPolicy errors) {
        isTable |= table;
        Reader<K, V> reader = new Reader<>(keys, values, time, table, errors, new StepOutput<>());
        readers.add(reader);
        return reader.output();
    }

    /** Turns the records of a topic into events. */
    record Reader<K, V>(
            Serde<K> keys,
            Serde<V> values,
            @Nullable Function<V, Instant> time,
            boolean isTable,
            ErrorPolicy errors,
            StepOutput<K, V> output) {
        /** Returns null if there is nothing to pass on. */
        @Nullable
        Event<K, V> event(ConsumerRecord<byte[], byte[]> record, long nowMs, Task task) {
            byte[] key = record.key();
            byte[] value = record.value();
            if (value == null && !isTable) {
                return null;
            }
            try {
                V read = value == null ? null : values.fromBytes(ByteBuffer.wrap(value));
                long timeMs = record.timestampMs() < 0 ? nowMs : record.timestampMs();
                if (time != null && read != null) {
                    timeMs = time.apply(read).toEpochMilli();
                }
                return new Event<>(
                        key == null ? null : keys.fromBytes(ByteBuffer.wrap(key)),
                        key == null ? null : Bytes.of(key),
                        read,
                        timeMs,
                        record);
            } catch (RuntimeException | StackOverflowError e) {
                task.errors().handleFailure("read " + record.topic(), errors, record, e);
                return null;
            }
        }

        /** Lets the event go through the steps. */
        void pass(Event<K, V> event, Task task) {
            output.forward(event, task);
        }
    }

    /** Returns the last value of a header, null if there is none. */
    static byte @Nullable [] header(ConsumerRecord<byte[], byte[]> record, String name) {
        List<Header> headers = record.headers();
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).name().equals(name)) {
                return headers.get(i).value();
            }
        }
        return null;
    }
}
