package io.jofka.streams;

import io.jofka.sdk.Serde;
import io.jofka.streams.engine.ErrorPolicy;
import io.jofka.streams.engine.Event;
import io.jofka.streams.engine.Lineage;
import io.jofka.streams.engine.Operation;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.Rows;
import io.jofka.streams.engine.State;
import io.jofka.streams.engine.StepOutput;
import io.jofka.streams.engine.Task;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Adds the steps of a stream to the plan. */
final class StreamSteps<K, V> implements KeyedStream<K, V> {
    private static final int MAX_CALLS = 10_000;

    private final Plan plan;
    private final Serde<K> keys;
    private final StepOutput<K, V> output;
    private final ErrorPolicy errors;
    private final Lineage lineage;

    StreamSteps(Plan plan, Serde<K> keys, StepOutput<K, V> output, ErrorPolicy errors, Lineage lineage) {
        this.plan = plan;
        this.keys = keys;
        this.output = output;
        this.errors = errors;
        this.lineage = lineage;
    }

    static <K, V> StreamSteps<K, V> read(Plan plan, Topic<K, V> topic, ErrorPolicy errors) {
        String name = topic.name(plan.application());
        return new StreamSteps<>(
                plan,
                topic.keys(),
                plan.source(name).read(topic.keys(), topic.values(), topic.time(), false, errors),
                errors,
                Lineage.of(name));
    }

    private static <K, V, R> void pass(Event<K, V> event, R value, Consumer<Event<K, R>> out) {
        if (value != null) {
            out.accept(event.with(value));
        }
    }

    @Override
    public <R> KeyedStream<K, R> map(Function<V, R> step) {
        return next(
                output.then("map", errors, (event, task, out) -> pass(event, step.apply(event.requireValue()), out)));
    }

    @Override
    public <R> KeyedStream<K, R> mapWithKey(BiFunction<K, V, R> step) {
        return next(output.then(
                "map", errors, (event, task, out) -> pass(event, step.apply(event.key(), event.requireValue()), out)));
    }

    @Override
    public <R> KeyedStream<K, R> flatMap(Function<V, Iterable<R>> step) {
        return next(output.then(
                "flatMap",
                errors,
                (event, task, out) -> step.apply(event.requireValue()).forEach(value -> pass(event, value, out))));
    }

    @Override
    public <R> KeyedStream<K, R> call(int atOnce, Function<V, R> blocking) {
        if (atOnce < 1 || atOnce > MAX_CALLS) {
            throw new IllegalArgumentException(
                    "A task makes 1 to " + MAX_CALLS + " calls at the same time, not " + atOnce + ".");
        }
        return next(output.thenCall(plan.nextCall(), atOnce, errors, blocking));
    }

    @Override
    public KeyedStream<K, V> filter(Predicate<V> wanted) {
        return next(output.then("filter", errors, (event, task, out) -> {
            if (wanted.test(event.requireValue())) {
                out.accept(event);
            }
        }));
    }

    private record Sorted<V>(boolean isWanted, V value) {}

    @Override
    public KeyedStream<K, V> branch(Predicate<V> wanted, Consumer<KeyedStream<K, V>> then) {
        StepOutput<K, Sorted<V>> sorted = output.then("branch", errors, (event, task, out) -> {
            V value = event.requireValue();
            out.accept(event.with(new Sorted<>(wanted.test(value), value)));
        });
        then.accept(next(branchOutput(sorted, true)));
        return next(branchOutput(sorted, false));
    }

    private StepOutput<K, V> branchOutput(StepOutput<K, Sorted<V>> sorted, boolean isWanted) {
        return sorted.then(isWanted ? "chosen" : "rest", errors, (event, task, out) -> {
            if (event.requireValue().isWanted() == isWanted) {
                out.accept(event.with(event.requireValue().value()));
            }
        });
    }

    @Override
    public KeyedStream<K, V> merge(KeyedStream<K, V> other) {
        StreamSteps<K, V> second = (StreamSteps<K, V>) other;
        StepOutput<K, V> both = new StepOutput<>();
        output.into(both);
        second.output.into(both);
        return new StreamSteps<>(plan, keys, both, errors, lineage.and(second.lineage));
    }

    @Override
    public KeyedStream<K, V> onError(Errors policy) {
        return new StreamSteps<>(plan, keys, output, policy.policy(plan), lineage);
    }

    @Override
    public <K2> KeyedStream<K2, V> keyBy(Topic<K2, V> through, Function<V, K2> key) {
        write("keyBy", through, (event, task) -> key.apply(event.requireValue()));
        return read(plan, through, errors);
    }

    @Override
    public KeyedStream<K, V> through(Topic<K, V> topic) {
        to(topic);
        return read(plan, topic, errors);
    }

    @Override
    public void to(Topic<K, V> topic) {
        write("to", topic, (event, task) -> event.key());
    }

    @Override
    public <K2> void to(Topic<K2, V> topic, Function<V, K2> key) {
        write("to", topic, (event, task) -> key.apply(event.requireValue()));
    }

    private <K2> void write(String step, Topic<K2, V> topic, BiFunction<Event<K, V>, Task, K2> key) {
        String name = topic.name(plan.application());
        plan.addOutput(name, topic.isOwn(), lineage);
        output.then(step + " " + topic, errors, (event, task, out) -> {
                    K2 other = key.apply(event, task);
                    if (other == null && topic.isOwn()) {
                        throw new IllegalArgumentException("The key is null, and " + name + " needs one.");
                    }
                    task.send(
                            name,
                            other == null ? null : topic.keys().toBytes(other),
                            topic.values().toBytes(event.requireValue()),
                            event);
                })
                .setOutputTopic(name);
    }

    @Override
    public Table<K, Long> count(String name) {
        return fold(name, "count", Serde.int64(), (row, value) -> row == null ? 1L : row + 1);
    }

    @Override
    public Table<K, V> latest(String name, Serde<V> rows) {
        return fold(name, "latest", rows, (row, value) -> value);
    }

    @Override
    public Table<K, V> reduce(String name, Serde<V> rows, BinaryOperator<V> both) {
        return fold(name, "reduce", rows, (row, value) -> row == null ? value : both.apply(row, value));
    }

    @Override
    public <A> Table<K, A> aggregate(String name, Serde<A> rows, Supplier<A> first, BiFunction<A, V, A> add) {
        return fold(name, "aggregate", rows, (row, value) -> add.apply(row == null ? first.get() : row, value));
    }

    private <A> Table<K, A> fold(String name, String kind, Serde<A> rows, BiFunction<A, V, A> add) {
        State<A> state = state(name, kind, keys, rows);
        StepOutput<K, Change<A>> changes = output.then(name, errors, (event, task, out) -> {
            Rows<A> all = task.rows(state);
            A before = all.get(event.requireKey());
            A after = add.apply(before, event.requireValue());
            all.put(event.requireKey(), after);
            out.accept(event.with(new Change<>(before, after)));
        });
        changes.setState(state);
        return TableSteps.stored(
                plan, keys, changes, (task, key) -> task.rows(state).get(key), errors, lineage);
    }

    @Override
    public Windowed<K, V> window(Window window) {
        return new WindowSteps<>(this, window);
    }

    @Override
    public KeyedStream<K, V> distinct(String name, Duration within, Function<V, String> id) {
        return DistinctStep.add(this, name, within.toMillis(), id);
    }

    @Override
    public <S, R> KeyedStream<K, R> process(String name, Serde<S> rows, Processor<K, V, S, R> processor) {
        return ProcessStep.add(this, name, rows, processor);
    }

    @Override
    public KeyedStream<K, V> await(String name, Serde<V> waiting, Table<K, ?> table, Duration longest) {
        return AwaitStep.add(this, name, waiting, (TableSteps<K, ?>) table, longest.toMillis());
    }

    /** Adds a state of this stream. */
    <S> State<S> state(String name, String kind, Serde<?> rowKeys, Serde<S> rows) {
        plan.copartition(name, lineage.topics());
        return plan.add(new State<>(name, kind, rowKeys, rows, lineage));
    }

    /** The same events, for a step that also depends on others. */
    StreamSteps<K, V> withLineage(Lineage other) {
        return new StreamSteps<>(plan, keys, output, errors, lineage.and(other));
    }

    /** Adds a step that is woken by the rows of a state. */
    <R> StreamSteps<K, R> then(State<?> state, Operation<K, V, R> operation) {
        return new StreamSteps<>(plan, keys, output.then(state, errors, operation), errors, Lineage.after(state));
    }

    private <R> KeyedStream<K, R> next(StepOutput<K, R> after) {
        return new StreamSteps<>(plan, keys, after, errors, lineage);
    }

    Serde<K> keys() {
        return keys;
    }

    ErrorPolicy errors() {
        return errors;
    }

    @Override
    public <T, R> KeyedStream<K, R> join(Table<K, T> table, BiFunction<V, T, R> both) {
        return join("join", table, (value, row) -> row == null ? null : both.apply(value, row));
    }

    @Override
    public <T, R> KeyedStream<K, R> leftJoin(Table<K, T> table, BiFunction<V, T, R> both) {
        return join("leftJoin", table, both);
    }

    private <T, R> KeyedStream<K, R> join(String step, Table<K, T> table, BiFunction<V, T, R> both) {
        TableSteps<K, T> rows = (TableSteps<K, T>) table;
        plan.copartition(step, lineage.and(rows.lineage()).topics());
        StepOutput<K, R> joined = output.then(step, errors, (event, task, out) -> {
            T row = rows.find(task, event.requireKey());
            pass(event, both.apply(event.requireValue(), row), out);
        });
        return next(joined.addTableLookup(rows.output()));
    }

    @Override
    public <G, T, R> KeyedStream<K, R> join(GlobalTable<G, T> table, Function<V, G> key, BiFunction<V, T, R> both) {
        return joinGlobal("join", table, key, (value, row) -> row == null ? null : both.apply(value, row));
    }

    @Override
    public <G, T, R> KeyedStream<K, R> leftJoin(GlobalTable<G, T> table, Function<V, G> key, BiFunction<V, T, R> both) {
        return joinGlobal("leftJoin", table, key, both);
    }

    private <G, T, R> KeyedStream<K, R> joinGlobal(
            String step, GlobalTable<G, T> table, Function<V, G> key, BiFunction<V, T, R> both) {
        StepOutput<K, R> joined = output.then(step, errors, (event, task, out) -> {
            G other = key.apply(event.requireValue());
            T row = other == null ? null : table.find(task, other);
            pass(event, both.apply(event.requireValue(), row), out);
        });
        return next(joined.addGlobalLookup(table.name()));
    }

    @Override
    public <T, R> KeyedStream<K, R> join(
            String name,
            Serde<V> mine,
            KeyedStream<K, T> other,
            Serde<T> theirs,
            Duration within,
            BiFunction<V, T, R> both) {
        return joinStreams(
                name, new JoinStep.Inputs<>(this, mine, (StreamSteps<K, T>) other, theirs), within, false, both);
    }

    @Override
    public <T, R> KeyedStream<K, R> leftJoin(
            String name,
            Serde<V> mine,
            KeyedStream<K, T> other,
            Serde<T> theirs,
            Duration within,
            BiFunction<V, T, R> both) {
        return joinStreams(
                name, new JoinStep.Inputs<>(this, mine, (StreamSteps<K, T>) other, theirs), within, true, both);
    }

    private <T, R> KeyedStream<K, R> joinStreams(
            String name, JoinStep.Inputs<K, V, T> inputs, Duration within, boolean isLeft, BiFunction<V, T, R> both) {
        if (within.isNegative()) {
            throw new IllegalArgumentException("The time between two events cannot be negative.");
        }
        StreamSteps<K, V> stream = withLineage(inputs.right().lineage);
        JoinStep.Inputs<K, V, T> joined =
                new JoinStep.Inputs<>(stream, inputs.values(), inputs.right(), inputs.others());
        return JoinStep.add(name, joined, within.toMillis(), isLeft, both);
    }

    StepOutput<K, V> output() {
        return output;
    }
}
