package io.jofka.streams;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.Serde;
import io.jofka.streams.engine.Event;
import io.jofka.streams.engine.HeldRecords;
import io.jofka.streams.engine.Operation;
import io.jofka.streams.engine.Rows;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.Task;
import io.jofka.streams.state.Bytes;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls a processor. Changes count only if it returns. */
record ProcessStep<K, V, S, R>(
        StreamSteps<K, V> stream, State<ProcessStep.Kept<S>> state, Serde<S> values, Processor<K, V, S, R> processor)
        implements Operation<K, V, R> {
    /** Marks a held record whose timer has run. The value of all held records is the state from before the timer. */
    private static final String EMITTED = "emitted";

    /** The row of a key. It also exists if the key has a timer but no state. */
    record Kept<S>(@Nullable S state) {}

    static <K, V, S, R> KeyedStream<K, R> add(
            StreamSteps<K, V> stream, String name, Serde<S> rows, Processor<K, V, S, R> processor) {
        State<Kept<S>> state = stream.state(name, "process", stream.keys(), new KeptSerde<>(rows));
        return stream.then(state, new ProcessStep<>(stream, state, rows, processor));
    }

    private record KeptSerde<S>(Serde<S> states) implements Serde<Kept<S>> {
        @Override
        public byte[] toBytes(Kept<S> row) {
            S state = row.state();
            if (state == null) {
                return new byte[0];
            }
            byte[] bytes = states.toBytes(state);
            return ByteBuffer.allocate(1 + bytes.length)
                    .put((byte) 1)
                    .put(bytes)
                    .array();
        }

        @Override
        public Kept<S> fromBytes(ByteBuffer bytes) {
            return new Kept<>(
                    bytes.hasRemaining()
                            ? states.fromBytes(bytes.slice(bytes.position() + 1, bytes.remaining() - 1))
                            : null);
        }
    }

    @Override
    public void apply(Event<K, V> event, Task task, Consumer<Event<K, R>> out) {
        Rows<Kept<S>> rows = task.rows(state);
        Call<K, S, R> call = new Call<>(event, rows.get(event.requireKey()), rows.wakeAt(event.requireKey()));
        processor.process(event.requireValue(), call);
        end(call, event, rows, out);
    }

    @Override
    public void wake(Bytes row, long timeMs, Task task, Consumer<Event<K, R>> out) {
        Rows<Kept<S>> rows = task.rows(state);
        rows.put(row, rows.get(row));
        ConsumerRecord<byte[], byte[]> timer = HeldRecords.of(task, state, row, bytes(rows.get(row)), timeMs, "");
        task.attempt(timer, () -> fire(timer, task, out));
    }

    private byte @Nullable [] bytes(@Nullable Kept<S> row) {
        S kept = row == null ? null : row.state();
        return kept == null ? null : values.toBytes(kept);
    }

    private void fire(ConsumerRecord<byte[], byte[]> timer, Task task, Consumer<Event<K, R>> out) {
        Rows<Kept<S>> rows = task.rows(state);
        Bytes row = Bytes.of(Objects.requireNonNull(timer.key()));
        Event<K, V> event = HeldRecords.event(
                HeldRecords.of(task, state, row, timer.value(), timer.timestampMs(), EMITTED), stream.keys(), null);
        Call<K, S, R> call = new Call<>(event, rows.get(row), rows.wakeAt(row));
        processor.wake(call);
        end(call, event, rows, out);
    }

    /** If the state has changed since, the timer runs on the state that it had, and only its results count. */
    @Override
    public void resend(ConsumerRecord<byte[], byte[]> held, Task task, Consumer<Event<K, R>> out) {
        Event<K, V> event = HeldRecords.event(held, stream.keys(), null);
        if (!HeldRecords.detail(held).equals(EMITTED)
                && Arrays.equals(held.value(), bytes(task.rows(state).get(event.requireKey())))) {
            fire(held, task, out);
            return;
        }
        Call<K, S, R> again = new Call<>(
                event, new Kept<>(held.value() == null ? null : HeldRecords.value(held, values)), Rows.NEVER);
        processor.wake(again);
        again.emitted.forEach(value -> out.accept(event.with(value)));
    }

    private static <K, V, S, R> void end(
            Call<K, S, R> call, Event<K, V> event, Rows<Kept<S>> rows, Consumer<Event<K, R>> out) {
        boolean isEmpty = call.state == null && call.wakeAt == Rows.NEVER;
        rows.put(event.requireKey(), isEmpty ? null : new Kept<>(call.state), call.wakeAt);
        call.emitted.forEach(value -> out.accept(event.with(value)));
    }

    private static final class Call<K, S, R> implements Scope<K, S, R> {
        private final Event<K, ?> event;
        private final List<R> emitted = new ArrayList<>();
        private @Nullable S state;
        private long wakeAt;

        Call(Event<K, ?> event, @Nullable Kept<S> row, long wakeAt) {
            this.event = event;
            this.state = row == null ? null : row.state();
            this.wakeAt = wakeAt;
        }

        @Override
        public K key() {
            return Objects.requireNonNull(event.key());
        }

        @Override
        public Instant time() {
            return Instant.ofEpochMilli(event.timeMs());
        }

        @Override
        public List<Header> headers() {
            ConsumerRecord<byte[], byte[]> origin = event.origin();
            return origin == null || origin.offset() < 0 ? List.of() : origin.headers();
        }

        @Override
        public @Nullable S state() {
            return state;
        }

        @Override
        public void keep(@Nullable S other) {
            state = other;
        }

        @Override
        public void wakeAt(Instant time) {
            wakeAt = time.toEpochMilli();
        }

        @Override
        public void emit(R value) {
            if (value != null) {
                emitted.add(value);
            }
        }
    }
}
