package io.jofka.streams;

import io.jofka.sdk.Serde;
import io.jofka.streams.engine.Event;
import io.jofka.streams.engine.Operation;
import io.jofka.streams.engine.Rows;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.Task;
import io.jofka.streams.state.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Function;

/** Remembers when each id was first seen. A row belongs to a key and an id, and is deleted when its time is over. */
record DistinctStep<K, V>(StreamSteps<K, V> stream, State<Long> seen, long withinMs, Function<V, String> id)
        implements Operation<K, V, V> {
    /** A row's key is the length of the key, the key and the id. */
    private static final Serde<String> IDS = Serde.of(id -> id.getBytes(StandardCharsets.UTF_8), row -> {
        int begin = Integer.BYTES + ByteBuffer.wrap(row).getInt();
        return new String(row, begin, row.length - begin, StandardCharsets.UTF_8);
    });

    static <K, V> KeyedStream<K, V> add(StreamSteps<K, V> stream, String name, long withinMs, Function<V, String> id) {
        State<Long> seen = stream.state(name, "distinct", IDS, Serde.int64());
        return stream.then(seen, new DistinctStep<>(stream, seen, withinMs, id));
    }

    @Override
    public void apply(Event<K, V> event, Task task, Consumer<Event<K, V>> out) {
        Rows<Long> rows = task.rows(seen);
        long forgottenMs = event.timeMs() + withinMs;
        if (forgottenMs <= rows.timeMs()) {
            task.errors().handleLate(seen.name(), stream.errors(), event, rows.timeMs() - withinMs);
            return;
        }
        byte[] key = event.requireKey().array();
        Bytes row = Bytes.of(
                        ByteBuffer.allocate(Integer.BYTES).putInt(key.length).array())
                .plus(key)
                .plus(IDS.toBytes(id.apply(event.requireValue())));
        Long first = rows.get(row);
        if (first == null || Math.abs(event.timeMs() - first) >= withinMs) {
            rows.put(row, event.timeMs(), forgottenMs);
            out.accept(event);
        } else if (first == event.timeMs() && task.isResending()) {
            // it has passed before, and failed in a later step
            out.accept(event);
        }
    }

    @Override
    public void wake(Bytes row, long timeMs, Task task, Consumer<Event<K, V>> out) {
        task.rows(seen).put(row, null);
    }
}
