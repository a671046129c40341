package io.jofka.streams;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.engine.Event;
import io.jofka.streams.engine.HeldRecords;
import io.jofka.streams.engine.Operation;
import io.jofka.streams.engine.Rows;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.StepOutput;
import io.jofka.streams.engine.Task;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.window.Slice;
import io.jofka.streams.window.SliceSerde;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Holds events back until a table has their row. A row of the state has the events of a key in their order. */
record AwaitStep<K, V>(
        StreamSteps<K, V> stream, State<List<Slice<V>>> state, Serde<V> values, TableSteps<K, ?> table, long longestMs)
        implements Operation<K, V, V> {
    private static final int MAX_WAITING = 10_000;

    static <K, V> KeyedStream<K, V> add(
            StreamSteps<K, V> input, String name, Serde<V> waiting, TableSteps<K, ?> table, long longestMs) {
        StreamSteps<K, V> stream = input.withLineage(table.lineage());
        State<List<Slice<V>>> state = stream.state(name, "await", stream.keys(), new SliceSerde<>(waiting));
        AwaitStep<K, V> step = new AwaitStep<>(stream, state, waiting, table, longestMs);
        StreamSteps<K, V> released = stream.then(state, step);
        releaseOnRow(stream, step, table, released.output());
        return released;
    }

    private static <K, V, T> void releaseOnRow(
            StreamSteps<K, V> stream, AwaitStep<K, V> step, TableSteps<K, T> table, StepOutput<K, V> out) {

        table.output()
                .<V>then(step.state().name(), stream.errors(), (event, task, then) -> {
                    if (event.requireValue().after() != null) {
                        step.release(
                                event.requireKey(),
                                Long.MAX_VALUE,
                                Math.max(event.timeMs(), task.rows(step.state()).timeMs()),
                                task,
                                then);
                    }
                })
                .into(out);
    }

    @Override
    public void apply(Event<K, V> event, Task task, Consumer<Event<K, V>> out) {
        if (table.find(task, event.requireKey()) != null) {
            out.accept(event);
            return;
        }
        Rows<List<Slice<V>>> rows = task.rows(state);
        List<Slice<V>> before = rows.get(event.requireKey());
        List<Slice<V>> all = before == null ? new ArrayList<>() : new ArrayList<>(before);
        if (all.size() >= MAX_WAITING) {
            throw new IllegalStateException(MAX_WAITING + " events of this key wait for a row already.");
        }
        // the time of the oldest decides, so none waits longer because it is out of order
        all.add(new Slice<>(event.timeMs(), event.timeMs() + longestMs, event.requireValue()));
        keep(rows, event.requireKey(), all);
    }

    private void keep(Rows<List<Slice<V>>> rows, Bytes row, List<Slice<V>> waiting) {
        if (waiting.isEmpty()) {
            rows.put(row, null);
        } else {
            rows.put(
                    row,
                    waiting,
                    waiting.stream().mapToLong(Slice::lastMs).min().orElse(Rows.NEVER));
        }
    }

    @Override
    public void wake(Bytes row, long timeMs, Task task, Consumer<Event<K, V>> out) {
        release(row, timeMs, timeMs, task, out);
    }

    @Override
    public void resend(ConsumerRecord<byte[], byte[]> held, Task task, Consumer<Event<K, V>> out) {
        out.accept(HeldRecords.event(held, stream.keys(), HeldRecords.value(held, values)));
    }

    /** Releases the events whose wait ends no later than {@code untilMs}. */
    private void release(Bytes row, long untilMs, long nowMs, Task task, Consumer<Event<K, V>> out) {
        Rows<List<Slice<V>>> rows = task.rows(state);
        List<Slice<V>> waiting = rows.get(row);
        if (waiting == null) {
            return;
        }

        List<Slice<V>> left = new ArrayList<>();
        for (Slice<V> one : waiting) {
            if (one.lastMs() <= untilMs) {
                long releasedMs = Math.clamp(nowMs, one.firstMs(), Math.max(one.firstMs(), one.lastMs()));
                out.accept(HeldRecords.event(
                        HeldRecords.of(task, state, row, values.toBytes(one.value()), releasedMs, ""),
                        stream.keys(),
                        one.value()));
            } else {
                left.add(one);
            }
        }
        keep(rows, row, left);
    }
}
