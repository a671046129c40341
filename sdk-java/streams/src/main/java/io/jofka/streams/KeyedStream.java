package io.jofka.streams;

import io.jofka.sdk.Serde;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Events with a key. Only {@link #keyBy} changes the key, so equal keys are always in one task. A step that returns
 * null drops the event.
 *
 * <p>States have names, because their rows outlive a release: a state with the same name continues with them.
 */
public interface KeyedStream<K, V> {
    <R> KeyedStream<K, R> map(Function<V, R> step);

    /** The key may be null if the records have none. */
    <R> KeyedStream<K, R> mapWithKey(BiFunction<K, V, R> step);

    <R> KeyedStream<K, R> flatMap(Function<V, Iterable<R>> step);

    /**
     * Like {@code map}, for functions that wait for something else, such as an HTTP or a database server. They run on
     * virtual threads, up to {@code atOnce} of a task at the same time, those for one key one after the other. Results keep
     * the order of the events. After a crash, calls since the last commit are repeated.
     */
    <R> KeyedStream<K, R> call(int atOnce, Function<V, R> blocking);

    KeyedStream<K, V> filter(Predicate<V> wanted);

    /** Gives the wanted events to {@code then}, and returns the stream of all others. */
    KeyedStream<K, V> branch(Predicate<V> wanted, Consumer<KeyedStream<K, V>> then);

    /** Returns the events of both streams. */
    KeyedStream<K, V> merge(KeyedStream<K, V> other);

    /** Says what becomes of records that the following steps cannot handle. */
    KeyedStream<K, V> onError(Errors policy);

    /** Sends all events through a topic, in which the new key decides about their partition. */
    <K2> KeyedStream<K2, V> keyBy(Topic<K2, V> through, Function<V, K2> key);

    /** Writes all events to a topic and continues with what is read from it. */
    KeyedStream<K, V> through(Topic<K, V> topic);

    /** Writes all events to a topic. */
    void to(Topic<K, V> topic);

    /** Writes all events to a topic, with another key. */
    <K2> void to(Topic<K2, V> topic, Function<V, K2> key);

    /** Counts the events of each key. */
    Table<K, Long> count(String name);

    /** Keeps the newest value of each key. */
    Table<K, V> latest(String name, Serde<V> rows);

    /** Puts all values of a key together. The first one is the first row. */
    Table<K, V> reduce(String name, Serde<V> rows, BinaryOperator<V> both);

    /** Adds all values of a key to a row, which begins as {@code first}. If {@code add} returns null, it is deleted. */
    <A> Table<K, A> aggregate(String name, Serde<A> rows, Supplier<A> first, BiFunction<A, V, A> add);

    /** Puts the events of each key into windows of time. */
    Windowed<K, V> window(Window window);

    /**
     * Lets only the first event of each id pass, of all that a key has within this time. Older events are late, since
     * their ids are forgotten.
     */
    KeyedStream<K, V> distinct(String name, Duration within, Function<V, String> id);

    /** Processes the events of each key with custom state and timers. */
    <S, R> KeyedStream<K, R> process(String name, Serde<S> state, Processor<K, V, S, R> processor);

    /**
     * Holds events back until the table has a row for their key, but no longer than this time. They continue in their order,
     * with the time at which they are let go. Follow it with {@code join}, or with {@code leftJoin} for those whose row
     * never came.
     */
    KeyedStream<K, V> await(String name, Serde<V> waiting, Table<K, ?> table, Duration longest);

    /** Joins each value with the row of its key. Values without a row are dropped. */
    <T, R> KeyedStream<K, R> join(Table<K, T> table, BiFunction<V, T, R> both);

    /** Like {@link #join}, but {@code both} gets null if there is no row. */
    <T, R> KeyedStream<K, R> leftJoin(Table<K, T> table, BiFunction<V, T, R> both);

    /**
     * Puts each event together with all of another stream that have its key and a time that differs by at most
     * {@code within}. Both streams may be late by as much.
     *
     * @param mine how the waiting values of this stream are written
     * @param theirs how those of the other one are written
     */
    <T, R> KeyedStream<K, R> join(
            String name,
            Serde<V> mine,
            KeyedStream<K, T> other,
            Serde<T> theirs,
            Duration within,
            BiFunction<V, T, R> both);

    /** Like {@code join}. Events of this stream that have found no other when the time is over continue with null. */
    <T, R> KeyedStream<K, R> leftJoin(
            String name,
            Serde<V> mine,
            KeyedStream<K, T> other,
            Serde<T> theirs,
            Duration within,
            BiFunction<V, T, R> both);

    /** Puts each value together with the row whose key {@code key} finds in it. Values without a row end here. */
    <G, T, R> KeyedStream<K, R> join(GlobalTable<G, T> table, Function<V, G> key, BiFunction<V, T, R> both);

    /** Like {@code join}, but {@code both} gets null if there is no row. */
    <G, T, R> KeyedStream<K, R> leftJoin(GlobalTable<G, T> table, Function<V, G> key, BiFunction<V, T, R> both);
}
