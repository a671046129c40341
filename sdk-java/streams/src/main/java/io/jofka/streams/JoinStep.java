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
import io.jofka.streams.window.Sides;
import io.jofka.streams.window.Sides.Held;
import io.jofka.streams.window.SidesSerde;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Puts the events of two streams together. A row has the events of a key, of both sides.
 *
 * @param isLeft whether events of the first stream that found no other continue alone
 */
record JoinStep<K, V, T, R>(
        StreamSteps<K, V> stream,
        State<Sides<V, T>> state,
        Serde<V> values,
        long withinMs,
        boolean isLeft,
        BiFunction<V, T, R> both)
        implements Operation<K, V, R> {
    private static final int MAX_HELD = 10_000;

    /** The events of both streams, and how they are written. */
    record Inputs<K, V, T>(StreamSteps<K, V> mine, Serde<V> values, StreamSteps<K, T> theirs, Serde<T> others) {}

    static <K, V, T, R> KeyedStream<K, R> add(
            String name, Inputs<K, V, T> inputs, long withinMs, boolean isLeft, BiFunction<V, T, R> both) {
        StreamSteps<K, V> stream = inputs.mine();
        State<Sides<V, T>> state = stream.state(
                name, isLeft ? "leftJoin" : "join", stream.keys(), new SidesSerde<>(inputs.values(), inputs.others()));
        JoinStep<K, V, T, R> step = new JoinStep<>(stream, state, inputs.values(), withinMs, isLeft, both);
        StreamSteps<K, R> out = stream.then(state, step);
        inputs.theirs().output().<R>then(name, stream.errors(), step::second).into(out.output());
        return out;
    }

    private Sides<V, T> sides(Rows<Sides<V, T>> rows, Event<K, ?> event) {
        Sides<V, T> known = rows.get(event.row());
        Sides<V, T> sides = known == null ? new Sides<>(List.of(), List.of()) : known;
        if (sides.mine().size() + sides.theirs().size() >= MAX_HELD) {
            throw new IllegalStateException("Already " + MAX_HELD + " events of this key wait for others.");
        }
        return sides;
    }

    /** What an event could be joined with may be gone. */
    private boolean isLate(Event<K, ?> event, Task task) {
        long timeMs = task.rows(state).timeMs();
        if (event.timeMs() + withinMs >= timeMs) {
            return false;
        }
        task.errors().late(state.name(), stream.errors(), event, timeMs - withinMs);
        return true;
    }

    private boolean isNear(Held<?> held, Event<K, ?> event) {
        return Math.abs(held.timeMs() - event.timeMs()) <= withinMs;
    }

    private void join(Event<K, ?> event, V value, T other, long otherMs, Consumer<Event<K, R>> out) {
        R result = both.apply(value, other);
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
        Rows<Sides<V, T>> rows = task.rows(state);
        Sides<V, T> sides = sides(rows, event);
        boolean isMatched = false;
        for (Held<T> other : sides.theirs()) {
            if (isNear(other, event)) {
                isMatched = true;
                join(event, event.present(), other.value(), other.timeMs(), out);
            }
        }
        List<Held<V>> mine = new ArrayList<>(sides.mine());
        mine.add(new Held<>(event.timeMs(), isMatched, event.present()));
        keep(rows, event.row(), new Sides<>(mine, sides.theirs()));
    }

    /** Takes an event of the second stream. */
    private void second(Event<K, T> event, Task task, Consumer<Event<K, R>> out) {
        if (isLate(event, task)) {
            return;
        }
        Rows<Sides<V, T>> rows = task.rows(state);
        Sides<V, T> sides = sides(rows, event);
        List<Held<V>> mine = new ArrayList<>(sides.mine());
        for (int i = 0; i < mine.size(); i++) {
            Held<V> first = mine.get(i);
            if (isNear(first, event)) {
                join(event, first.value(), event.present(), first.timeMs(), out);
                mine.set(i, new Held<>(first.timeMs(), true, first.value()));
            }
        }
        List<Held<T>> theirs = new ArrayList<>(sides.theirs());
        theirs.add(new Held<>(event.timeMs(), true, event.present()));
        keep(rows, event.row(), new Sides<>(mine, theirs));
    }

    /** The first moment at which an event is no longer needed. Others may come late by as much as the two may differ. */
    private long end(Held<?> held) {
        return held.timeMs() + (isLeft && !held.isMatched() ? withinMs : 2 * withinMs) + 1;
    }

    private void keep(Rows<Sides<V, T>> rows, Bytes row, Sides<V, T> sides) {
        long next = Rows.NEVER;
        for (Held<V> held : sides.mine()) {
            next = Math.min(next, end(held));
        }
        for (Held<T> held : sides.theirs()) {
            next = Math.min(next, end(held));
        }
        rows.put(row, next == Rows.NEVER ? null : sides, next);
    }

    @Override
    public void wake(Bytes row, long timeMs, Task task, Consumer<Event<K, R>> out) {
        Rows<Sides<V, T>> rows = task.rows(state);
        Sides<V, T> sides = rows.get(row);
        if (sides == null) {
            return;
        }

        List<Held<V>> mine = new ArrayList<>();
        for (Held<V> held : sides.mine()) {
            if (end(held) > timeMs) {
                mine.add(held);
            } else if (isLeft && !held.isMatched()) {
                ConsumerRecord<byte[], byte[]> origin =
                        HeldRecords.of(task, state, row, values.toBytes(held.value()), timeMs, "");
                task.attempt(origin, () -> unmatched(origin, held.value(), out));
                // the other stream may be late by as much again
                mine.add(new Held<>(held.timeMs(), true, held.value()));
            }
        }
        List<Held<T>> theirs =
                sides.theirs().stream().filter(held -> end(held) > timeMs).toList();
        mine.removeIf(held -> end(held) <= timeMs);
        keep(rows, row, new Sides<>(mine, theirs));
    }

    @Override
    public void resend(ConsumerRecord<byte[], byte[]> held, Task task, Consumer<Event<K, R>> out) {
        unmatched(held, HeldRecords.value(held, values), out);
    }

    @SuppressWarnings("NullAway") // the function of a left join takes null
    private void unmatched(ConsumerRecord<byte[], byte[]> origin, V value, Consumer<Event<K, R>> out) {
        R result = both.apply(value, null);
        if (result != null) {
            out.accept(HeldRecords.event(origin, stream.keys(), result));
        }
    }
}
