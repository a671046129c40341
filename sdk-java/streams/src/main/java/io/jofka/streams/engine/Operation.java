package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.streams.state.Bytes;
import java.util.function.Consumer;

/**
 * What a step does. The events that it gives to {@code out} continue after it has returned; if it throws, none does, and
 * the record is an error.
 */
@FunctionalInterface
public interface Operation<K, V, R> {
    void apply(Event<K, V> event, Task task, Consumer<Event<K, R>> out);

    /** Called when a row's time has come, which is {@code timeMs}. */
    default void wake(Bytes row, long timeMs, Task task, Consumer<Event<K, R>> out) {
        throw new IllegalStateException("this step has no times");
    }

    /** Emits an event again that the step had held, and that has become a dead letter; see {@link HeldRecords}. */
    default void resend(ConsumerRecord<byte[], byte[]> held, Task task, Consumer<Event<K, R>> out) {
        throw new IllegalArgumentException("The step holds no events.");
    }
}
