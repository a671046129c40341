package io.jofka.streams.watch;

import io.jofka.streams.engine.StepCounters;
import io.jofka.streams.engine.Task;
import io.jofka.streams.state.RowStore;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What a task has done since it began here.
 *
 * @param lags records that each topic still has for the task
 * @param eventTime the time that the events have reached, in milliseconds
 * @param in events that each point of the {@link io.jofka.streams.engine.Diagram} has taken; {@code out} and {@code
 *     errors} are alike
 */
record TaskStats(
        boolean isLoaded,
        Map<String, Long> lags,
        int rows,
        long stateBytes,
        OptionalLong eventTime,
        long late,
        long[] in,
        long[] out,
        long[] errors) {
    static TaskStats of(Task task, RowStore store, Map<String, Long> lags) {
        return new TaskStats(
                task.isLoaded(),
                Map.copyOf(lags),
                task.rows(),
                store.sizeBytes(),
                task.eventTime(),
                task.errors().lateCount(),
                task.counts().in(),
                task.counts().out(),
                task.counts().errors());
    }

    TaskStats with(StepCounters counts) {
        return new TaskStats(
                isLoaded, lags, rows, stateBytes, eventTime, late, counts.in(), counts.out(), counts.errors());
    }
}
