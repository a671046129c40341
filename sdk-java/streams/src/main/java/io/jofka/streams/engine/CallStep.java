package io.jofka.streams.engine;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Has a function called by {@link Workers} for each event. What it returns comes out of the output.
 *
 * @param number differs from that of other calls of the topology
 */
record CallStep<K, V, R>(
        int number,
        int concurrency,
        ErrorPolicy errors,
        Function<V, R> function,
        StepOutput<K, CallStep.CallResult<R>> output)
        implements Step<K, V> {
    /** What a function returned, or why it did not. */
    record CallResult<R>(@Nullable R value, @Nullable RuntimeException failure) {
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
        SourceRecord cause = task.sourceRecord();
        task.calls()
                .submit(
                        this,
                        event,
                        cause == null ? null : new SourceRecord(cause.record(), 31 * cause.path() + number + 1));
    }
}
