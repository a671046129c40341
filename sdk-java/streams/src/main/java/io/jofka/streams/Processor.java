package io.jofka.streams;

/**
 * A step with custom state and timers. One object serves all keys and is called by the threads of all tasks: keep
 * everything that belongs to a key in its state.
 *
 * @param <S> type of the state of a key
 * @param <R> type of what comes out
 */
@FunctionalInterface
public interface Processor<K, V, S, R> {
    /** Called with each event. */
    void process(V value, Scope<K, S, R> scope);

    /** Called when the time has come that was given to {@link Scope#wakeAt}. */
    default void wake(Scope<K, S, R> scope) {}
}
