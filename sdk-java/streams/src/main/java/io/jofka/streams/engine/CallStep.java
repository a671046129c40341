package io.jofka.streams.engine;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Has a function called by {@link Workers} for each event. What it returns comes out of the output.
 *
 * @param number differs from that of other calls of the topology
 */
record CallStep<K, V, R>(
        int number, int atOnce, ErrorPolicy errors, Function<V, R> function, StepOutput<K, CallStep.Answer<R>> output)
        implements Step<K, V> {
    /** What a function returned, or why it did not. */
    record Answer<R>(@Nullable R value, @Nullable RuntimeException failure) {
        @Nullable
        R get() {
            if (failure != null) {
                throw failure;
            }
            return value;
        }
    }

    @Override
    public void accept(Event<K, V> event, Task task) {
        Cause cause = task.cause();
        task.calls().ask(this, event, cause == null ? null : new Cause(cause.record(), 31 * cause.path() + number + 1));
    }
}
