package io.jofka.streams;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.engine.Event;
import io.jofka.streams.engine.HeldRecords;
import io.jofka.streams.engine.Operation;
import io.jofka.streams.engine.Rows;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.Task;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.window.JoinBuffer;
import io.jofka.streams.window.JoinBuffer.Held;
import io.jofka.streams.window.JoinBufferSerde;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Joins two streams within a time window. A row buffers the events of one key from both sides.
 *
 * @param isLeft whether events of the first stream that found no other continue alone
 */
record JoinStep<K, V, T, R>(
        StreamSteps<K, V> stream,
        State<JoinBuffer<V, T>> state,
        Serde<V> values,
        long withinMs,
        boolean isLeft,
        BiFunction<V, T, R> joiner)
        implements Operation<K, V, R> {
    private static final int MAX_HELD = 10_000;

    /** The events of both streams, and how they are written. */
    record Inputs<K, V, T>(StreamSteps<K, V> left, Serde<V> values, StreamSteps<K, T> right, Serde<T> others) {}

    static <K, V, T, R> KeyedStream<K, R> add(
            String name, Inputs<K, V, T> inputs, long withinMs, boolean isLeft, BiFunction<V, T, R> joiner) {
        StreamSteps<K, V> stream = inputs.left();
        State<JoinBuffer<V, T>> state = stream.state(
                name,
                isLeft ? "leftJoin" : "join",
                stream.keys(),
                new JoinBufferSerde<>(inputs.values(), inputs.others()));
        JoinStep<K, V, T, R> step = new JoinStep<>(stream, state, inputs.values(), withinMs, isLeft, joiner);
        StreamSteps<K, R> out = stream.then(state, step);
        inputs.right().output().<R>then(name, stream.errors(), step::applyRight).into(out.output());
        return out;
    }

    private JoinBuffer<V, T> sides(Rows<JoinBuffer<V, T>> rows, Event<K, ?> event) {
        JoinBuffer<V, T> known = rows.get(event.requireKey());
        JoinBuffer<V, T> sides = known == null ? new JoinBuffer<>(List.of(), List.of()) : known;
        if (sides.left().size() + sides.right().size() >= MAX_HELD) {
            throw new IllegalStateException("Already " + MAX_HELD + " events of this key wait for others.");
        }
        return sides;
    }

    /** Reports an event as late if its join partners may already have expired. */
    private boolean isLate(Event<K, ?> event, Task task) {
        long timeMs = task.rows(state).timeMs();
        if (event.timeMs() + withinMs >= timeMs) {
            return false;
        }
        task.errors().handleLate(state.name(), stream.errors(), event, timeMs - withinMs);
        return true;
    }

    private boolean isWithinWindow(Held<?> held, Event<K, ?> event) {
        return Math.abs(held.timeMs() - event.timeMs()) <= withinMs;
    }

    private void join(Event<K, ?> event, V value, T other, long otherMs, Consumer<Event<K, R>> out) {
        R result = joiner.apply(value, other);
        if (result != null) {
            long timeMs = Math.max(event.timeMs(), otherMs);
            out.accept(new Event<>(event.key(), event.keyBytes(), result, timeMs, event.origin()));
        }
    }

    @Override
    public void apply(Event<K, V> event, Task task, Consumer<Event<K, R>> out) {
        if (isLate(event, task)) {
            return;
        }
        Rows<JoinBuffer<V, T>> rows = task.rows(state);
        JoinBuffer<V, T> sides = sides(rows, event);
        boolean isMatched = false;
        for (Held<T> other : sides.right()) {
            if (isWithinWindow(other, event)) {
                isMatched = true;
                join(event, event.requireValue(), other.value(), other.timeMs(), out);
            }
        }
        List<Held<V>> left = new ArrayList<>(sides.left());
        left.add(new Held<>(event.timeMs(), isMatched, event.requireValue()));
        storeRow(rows, event.requireKey(), new JoinBuffer<>(left, sides.right()));
    }

    /** Takes an event of the second stream. */
    private void applyRight(Event<K, T> event, Task task, Consumer<Event<K, R>> out) {
        if (isLate(event, task)) {
            return;
        }
        Rows<JoinBuffer<V, T>> rows = task.rows(state);
        JoinBuffer<V, T> sides = sides(rows, event);
        List<Held<V>> left = new ArrayList<>(sides.left());
        for (int i = 0; i < left.size(); i++) {
            Held<V> first = left.get(i);
            if (isWithinWindow(first, event)) {
                join(event, first.value(), event.requireValue(), first.timeMs(), out);
                left.set(i, new Held<>(first.timeMs(), true, first.value()));
            }
        }
        List<Held<T>> right = new ArrayList<>(sides.right());
        right.add(new Held<>(event.timeMs(), true, event.requireValue()));
        storeRow(rows, event.requireKey(), new JoinBuffer<>(left, right));
    }

    /** The first moment at which an event is no longer needed. Others may come late by as much as the two may differ. */
    private long expiryMs(Held<?> held) {
        return held.timeMs() + (isLeft && !held.isMatched() ? withinMs : 2 * withinMs) + 1;
    }

    private void storeRow(Rows<JoinBuffer<V, T>> rows, Bytes row, JoinBuffer<V, T> sides) {
        long next = Rows.NEVER;
        for (Held<V> held : sides.left()) {
            next = Math.min(next, expiryMs(held));
        }
        for (Held<T> held : sides.right()) {
            next = Math.min(next, expiryMs(held));
        }
        rows.put(row, next == Rows.NEVER ? null : sides, next);
    }

    @Override
    public void wake(Bytes row, long timeMs, Task task, Consumer<Event<K, R>> out) {
        Rows<JoinBuffer<V, T>> rows = task.rows(state);
        JoinBuffer<V, T> sides = rows.get(row);
        if (sides == null) {
            return;
        }

        List<Held<V>> left = new ArrayList<>();
        for (Held<V> held : sides.left()) {
            if (expiryMs(held) > timeMs) {
                left.add(held);
            } else if (isLeft && !held.isMatched()) {
                ConsumerRecord<byte[], byte[]> origin =
                        HeldRecords.of(task, state, row, values.toBytes(held.value()), timeMs, "");
                task.attempt(origin, () -> emitUnmatched(origin, held.value(), out));
                // the other stream may be late by as much again
                left.add(new Held<>(held.timeMs(), true, held.value()));
            }
        }
        List<Held<T>> right =
                sides.right().stream().filter(held -> expiryMs(held) > timeMs).toList();
        left.removeIf(held -> expiryMs(held) <= timeMs);
        storeRow(rows, row, new JoinBuffer<>(left, right));
    }

    @Override
    public void resend(ConsumerRecord<byte[], byte[]> held, Task task, Consumer<Event<K, R>> out) {
        emitUnmatched(held, HeldRecords.value(held, values), out);
    }

    @SuppressWarnings("NullAway") // the function of a left join takes null
    private void emitUnmatched(ConsumerRecord<byte[], byte[]> origin, V value, Consumer<Event<K, R>> out) {
        R result = joiner.apply(value, null);
        if (result != null) {
            out.accept(HeldRecords.event(origin, stream.keys(), result));
        }
    }
}
