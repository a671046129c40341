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
import io.jofka.streams.window.FixedWindows;
import io.jofka.streams.window.SessionWindows;
import io.jofka.streams.window.Slice;
import io.jofka.streams.window.SliceSerde;
import io.jofka.streams.window.WindowRule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;

/** Adds the steps that keep windows. All open windows of a key are one row, which is woken when the next one ends. */
record WindowSteps<K, V>(StreamSteps<K, V> stream, Window window) implements Windowed<K, V> {
    @Override
    public KeyedStream<K, Result<Long>> count(String name) {
        return fold(name, "count", Serde.int64(), value -> 1L, Long::sum);
    }

    @Override
    public KeyedStream<K, Result<V>> reduce(String name, Serde<V> values, BinaryOperator<V> both) {
        return fold(name, "reduce", values, value -> value, both);
    }

    private <A> KeyedStream<K, Result<A>> fold(
            String name, String kind, Serde<A> values, Function<V, A> first, BinaryOperator<A> both) {
        // the kind includes the window rule, since stored slices are valid only for that rule
        String windows = kind + " in windows: " + window.rule();
        State<List<Slice<A>>> state = stream.state(name, windows, stream.keys(), new SliceSerde<>(values));
        state.delay(window.graceMs() + (window.rule() instanceof SessionWindows sessions ? sessions.gapMs() : 0));
        return stream.then(state, new Fold<>(stream, window, state, values, first, both));
    }

    private record Fold<K, V, A>(
            StreamSteps<K, V> stream,
            Window window,
            State<List<Slice<A>>> state,
            Serde<A> values,
            Function<V, A> first,
            BinaryOperator<A> both)
            implements Operation<K, V, Result<A>> {
        @Override
        public void apply(Event<K, V> event, Task task, Consumer<Event<K, Result<A>>> out) {
            Rows<List<Slice<A>>> rows = task.rows(state);
            List<Slice<A>> known = rows.get(event.requireKey());
            List<Slice<A>> slices = known == null ? List.of() : known;
            WindowRule rule = window.rule();
            long closedMs = closed(rows.timeMs());
            if (rule.isLate(slices, event.timeMs(), closedMs)) {
                task.errors().handleLate(state.name(), stream.errors(), event, closedMs);
                return;
            }
            List<Slice<A>> changed = rule.add(slices, event.timeMs(), first.apply(event.requireValue()), both);
            keep(rows, event.requireKey(), changed, closedMs, nextEarly(rows.timeMs(), event.timeMs()));
        }

        /** When to give results before the end; never if nobody asked for them. */
        private long nextEarly(long timeMs, long eventMs) {
            long earlyMs = window.earlyMs();
            // before any time is known, it is that of the event
            long nowMs = timeMs == Long.MIN_VALUE ? eventMs : timeMs;
            return earlyMs == 0 ? Rows.NEVER : (Math.floorDiv(nowMs, earlyMs) + 1) * earlyMs;
        }

        private long closed(long timeMs) {
            // before any time is known
            return timeMs < Long.MIN_VALUE + window.graceMs() ? timeMs : timeMs - window.graceMs();
        }

        private void keep(Rows<List<Slice<A>>> rows, Bytes row, List<Slice<A>> slices, long closedMs, long earlyMs) {
            if (slices.isEmpty()) {
                rows.put(row, null);
            } else {
                long endMs = window.rule().nextEnd(slices, closedMs) + window.graceMs();
                rows.put(row, slices, Math.min(endMs, earlyMs));
            }
        }

        @Override
        public void wake(Bytes row, long timeMs, Task task, Consumer<Event<K, Result<A>>> out) {
            Rows<List<Slice<A>>> rows = task.rows(state);
            List<Slice<A>> slices = rows.get(row);
            if (slices == null) {
                return;
            }
            long endMs = timeMs - window.graceMs();
            WindowRule rule = window.rule();
            boolean isFinal = window.earlyMs() == 0 || rule.nextEnd(slices, endMs - 1) == endMs;
            if (isFinal) {
                keep(rows, row, rule.retainedSlices(slices, endMs), endMs, nextEarly(timeMs, timeMs));
            } else {
                keep(rows, row, slices, endMs, Rows.NEVER);
            }
            task.attempt(HeldRecords.of(task, state, row, null, timeMs, ""), () -> {
                List<Event<K, Result<A>>> results = new ArrayList<>(1);
                for (Slice<A> one :
                        isFinal ? rule.windowsEndingAt(slices, endMs, both) : rule.openWindows(slices, endMs, both)) {
                    String bounds = one.firstMs() + " " + one.lastMs() + " " + isFinal;
                    ConsumerRecord<byte[], byte[]> origin = HeldRecords.of(
                            task,
                            state,
                            row,
                            values.toBytes(one.value()),
                            isFinal ? Math.max(one.lastMs(), Math.min(timeMs, rows.notBeforeMs())) : timeMs,
                            bounds);
                    results.add(HeldRecords.event(origin, stream.keys(), result(one, isFinal)));
                }
                results.forEach(out);
            });
        }

        @Override
        public void resend(ConsumerRecord<byte[], byte[]> held, Task task, Consumer<Event<K, Result<A>>> out) {
            A value = HeldRecords.value(held, values);
            String[] bounds = HeldRecords.detail(held).split(" ", -1);
            Slice<A> one = new Slice<>(Long.parseLong(bounds[0]), Long.parseLong(bounds[1]), value);
            out.accept(HeldRecords.event(held, stream.keys(), result(one, Boolean.parseBoolean(bounds[2]))));
        }

        private Result<A> result(Slice<A> window, boolean isFinal) {
            long endMs = this.window.rule() instanceof FixedWindows ? window.lastMs() + 1 : window.lastMs();
            return new Result<>(
                    Instant.ofEpochMilli(window.firstMs()), Instant.ofEpochMilli(endMs), window.value(), isFinal);
        }
    }
}
