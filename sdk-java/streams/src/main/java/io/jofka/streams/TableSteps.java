package io.jofka.streams;

import io.jofka.sdk.Serde;
import io.jofka.streams.engine.ErrorPolicy;
import io.jofka.streams.engine.Event;
import io.jofka.streams.engine.Lineage;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.StepOutput;
import io.jofka.streams.engine.Task;
import io.jofka.streams.state.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Represents a table as a lookup function and a stream of row changes. */
final class TableSteps<K, V> implements Table<K, V> {
    private final Plan plan;
    private final Serde<K> keys;
    private final StepOutput<K, Change<V>> changes;
    private final Derivation<K, V> derivation;
    private final ErrorPolicy errors;
    private final Lineage lineage;

    /** Finds the row of a key; null if there is none. */
    @FunctionalInterface
    interface Lookup<V> {
        @Nullable
        V find(Task task, Bytes key);
    }

    /** A stored table with the row that it had before the change that is being processed. */
    private record Previous(
            StepOutput<?, ?> table, @Nullable Object row) {}

    /** Finds the current row of a key, or the one that follows from a previous row. */
    @FunctionalInterface
    private interface VersionedLookup<V> {
        @Nullable
        V find(Task task, Bytes key, @Nullable Previous previous);
    }

    /** How the rows follow from stored tables, which are given as their changes. */
    private record Derivation<K, V>(List<StepOutput<K, ? extends Change<?>>> stored, VersionedLookup<V> lookup) {}

    private TableSteps(
            Plan plan,
            Serde<K> keys,
            StepOutput<K, Change<V>> changes,
            Derivation<K, V> derivation,
            ErrorPolicy errors,
            Lineage lineage) {
        this.plan = plan;
        this.keys = keys;
        this.changes = changes;
        this.derivation = derivation;
        this.errors = errors;
        this.lineage = lineage;
    }

    /** A table whose rows are in a state. */
    @SuppressWarnings("unchecked")
    static <K, V> TableSteps<K, V> stored(
            Plan plan,
            Serde<K> keys,
            StepOutput<K, Change<V>> changes,
            Lookup<V> lookup,
            ErrorPolicy errors,
            Lineage lineage) {
        VersionedLookup<V> versioned = (task, key, previous) ->
                previous != null && previous.table().equals(changes) ? (V) previous.row() : lookup.find(task, key);
        return new TableSteps<>(plan, keys, changes, new Derivation<>(List.of(changes), versioned), errors, lineage);
    }

    @Nullable
    V find(Task task, Bytes key) {
        return derivation.lookup().find(task, key, null);
    }

    /** A row that cannot be computed is absent; its own step has reported the error. */
    private @Nullable V findQuietly(Task task, Bytes key, @Nullable Previous previous) {
        return Task.orNull(() -> derivation.lookup().find(task, key, previous));
    }

    StepOutput<K, Change<V>> output() {
        return changes;
    }

    Serde<K> keys() {
        return keys;
    }

    Lineage lineage() {
        return lineage;
    }

    @Override
    public <R> Table<K, R> map(Function<V, R> step) {
        return view("map", row -> row == null ? null : step.apply(row));
    }

    @Override
    public Table<K, V> filter(Predicate<V> wanted) {
        return view("filter", row -> row == null || !wanted.test(row) ? null : row);
    }

    private <R> Table<K, R> view(String name, Function<V, R> step) {
        StepOutput<K, Change<R>> after = changes.then(
                name,
                errors,
                (event, task, out) -> emit(
                        event,
                        task,
                        () -> step.apply(event.requireValue().before()),
                        () -> step.apply(event.requireValue().after()),
                        out));
        VersionedLookup<R> lookup =
                (task, key, previous) -> step.apply(derivation.lookup().find(task, key, previous));
        return new TableSteps<>(plan, keys, after, new Derivation<>(derivation.stored(), lookup), errors, lineage);
    }

    /** A row for which a function throws is absent, so that the next change of its key is processed as usual. */
    private static <K, R> void emit(
            Event<K, ?> event,
            Task task,
            Supplier<@Nullable R> before,
            Supplier<@Nullable R> after,
            Consumer<Event<K, Change<R>>> out) {
        R old = Task.orNull(before);
        boolean isComputed = task.attempt(event.origin(), () -> {
            R row = after.get();
            if (old != null || row != null) {
                out.accept(event.with(new Change<>(old, row)));
            }
        });
        if (!isComputed && old != null) {
            out.accept(event.with(new Change<>(old, null)));
        }
    }

    @Override
    public <T, R> Table<K, R> join(Table<K, T> other, BiFunction<V, T, R> both) {
        return join("join", other, (mine, theirs) -> mine == null || theirs == null ? null : both.apply(mine, theirs));
    }

    @Override
    public <T, R> Table<K, R> leftJoin(Table<K, T> other, BiFunction<V, T, R> both) {
        return join("leftJoin", other, (mine, theirs) -> mine == null ? null : both.apply(mine, theirs));
    }

    @Override
    public <F, T, R> Table<K, R> join(
            String name, Table<F, T> other, Function<V, F> foreignKey, Serde<T> theirs, BiFunction<V, T, R> both) {
        ForeignJoin<K, V, F, T> foreign =
                new ForeignJoin<>(plan, name, this, (TableSteps<F, T>) other, foreignKey, theirs);
        return join(name, foreign.responses(errors), (row, responses) -> {
            T found = row == null || responses == null ? null : foreign.findForeignRow(row, responses);
            return found == null ? null : both.apply(row, found);
        });
    }

    private <T, R> Table<K, R> join(String name, Table<K, T> other, BiFunction<V, T, R> both) {
        TableSteps<K, T> second = (TableSteps<K, T>) other;
        Lineage all = lineage.and(second.lineage);
        plan.copartition(name, all.topics());
        List<StepOutput<K, ? extends Change<?>>> stored = Stream.concat(
                        derivation.stored().stream(), second.derivation.stored().stream())
                .distinct()
                .toList();
        StepOutput<K, Change<R>> joined = new StepOutput<>();
        if (Collections.disjoint(derivation.stored(), second.derivation.stored())) {
            this.<V, R>side(
                    name, changes, joined, (row, task, key) -> both.apply(row, second.findQuietly(task, key, null)));
            this.<T, R>side(
                    name, second.changes, joined, (row, task, key) -> both.apply(findQuietly(task, key, null), row));
        } else {
            // one change reaches both sides, each of which would see the other's new row
            VersionedLookup<R> quiet = (task, key, previous) ->
                    both.apply(findQuietly(task, key, previous), second.findQuietly(task, key, previous));
            stored.forEach(table -> follow(name, table, joined, quiet));
        }
        VersionedLookup<R> lookup = (task, key, previous) -> both.apply(
                derivation.lookup().find(task, key, previous),
                second.derivation.lookup().find(task, key, previous));
        return new TableSteps<>(plan, keys, joined, new Derivation<>(stored, lookup), errors, all);
    }

    private <C extends Change<?>, R> void follow(
            String name, StepOutput<K, C> table, StepOutput<K, Change<R>> joined, VersionedLookup<R> lookup) {
        table.<Change<R>>then(
                        name,
                        errors,
                        (event, task, out) -> emit(
                                event,
                                task,
                                () -> lookup.find(
                                        task,
                                        event.requireKey(),
                                        new Previous(table, event.requireValue().before())),
                                () -> lookup.find(task, event.requireKey(), null),
                                out))
                .into(joined);
    }

    /** Joins a row of one side with that of the other. */
    @FunctionalInterface
    private interface Match<S, R> {
        @Nullable
        R of(@Nullable S row, Task task, Bytes key);
    }

    private <S, R> void side(
            String name, StepOutput<K, Change<S>> changed, StepOutput<K, Change<R>> joined, Match<S, R> match) {
        changed.<Change<R>>then(
                        name,
                        errors,
                        (event, task, out) -> emit(
                                event,
                                task,
                                () -> match.of(event.requireValue().before(), task, event.requireKey()),
                                () -> match.of(event.requireValue().after(), task, event.requireKey()),
                                out))
                .into(joined);
    }

    @Override
    public KeyedStream<K, Change<V>> changes() {
        return new StreamSteps<>(plan, keys, changes, errors, lineage);
    }

    @Override
    public void to(Topic<K, V> topic) {
        String name = topic.name(plan.application());
        plan.addOutput(name, topic.isOwn(), lineage);
        changes.atCommit()
                .then("to " + topic, errors, (event, task, out) -> {
                    K key = event.key();
                    V row = event.requireValue().after();
                    task.send(
                            name,
                            key == null ? null : topic.keys().toBytes(key),
                            row == null ? null : topic.values().toBytes(row),
                            event);
                })
                .setOutputTopic(name);
    }
}
