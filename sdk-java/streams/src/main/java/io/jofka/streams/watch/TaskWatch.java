package io.jofka.streams.watch;

import io.jofka.streams.engine.StepCounters;
import io.jofka.streams.engine.Task;
import io.jofka.streams.state.RowStore;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of a task, as others see it. Thread-safe, except for {@link #update} and {@link #close}. */
public final class TaskWatch implements AutoCloseable {
    private static final long STATS_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();
    private static final int MAX_QUESTIONS = 100;

    private final int number;
    private final Consumer<TaskWatch> atEnd;
    private final Queue<Question<?>> questions = new ArrayBlockingQueue<>(MAX_QUESTIONS);
    private volatile DoubleSupplier restored = () -> 0;
    private volatile Runnable wakeUp = () -> {};
    private volatile @Nullable TaskStats stats;
    private volatile boolean isClosed;
    private @Nullable StepCounters counts;
    private long lastStatsNanos = System.nanoTime() - STATS_INTERVAL_NANOS;

    private record Question<T>(Function<RowStore, T> question, CompletableFuture<T> response) {
        void response(RowStore rows) {
            try {
                response.complete(question.apply(rows));
            } catch (RuntimeException e) {
                response.completeExceptionally(e);
            }
        }
    }

    TaskWatch(int number, Consumer<TaskWatch> atEnd) {
        this.number = number;
        this.atEnd = atEnd;
    }

    public int number() {
        return number;
    }

    /** The task reads its rows; {@code done} tells the part from 0 to 1. */
    public void markRestoring(DoubleSupplier done) {
        restored = done;
    }

    /** The task has its rows. {@code waker} ends its wait for records, so that it answers questions at once. */
    public void markRunning(Runnable waker) {
        restored = () -> 1;
        wakeUp = waker;
    }

    /** Serves queries and updates the statistics. Called often, by the thread of the task. */
    public void update(Task task, RowStore rows, Supplier<Map<String, Long>> lags) {
        for (Question<?> next = questions.poll(); next != null; next = questions.poll()) {
            next.response(rows);
        }
        long now = System.nanoTime();
        if (now - lastStatsNanos >= STATS_INTERVAL_NANOS) {
            lastStatsNanos = now;
            counts = task.counts();
            stats = TaskStats.of(task, rows, lags.get());
        }
    }

    /** Whether the task has read all its rows, and can answer. */
    boolean hasRows() {
        return stats != null;
    }

    /** The part of its rows that the task has read. */
    double restoreProgress() {
        return restored.getAsDouble();
    }

    /** Null until the task runs. */
    @Nullable
    TaskStats stats() {
        return stats;
    }

    /** Asks the committed rows. The future is cancelled if the task ends or has too many questions. */
    <T> CompletableFuture<T> query(Function<RowStore, T> question) {
        CompletableFuture<T> response = new CompletableFuture<>();
        if (!questions.offer(new Question<>(question, response)) || isClosed) {
            response.cancel(false);
        }
        wakeUp.run();
        return response;
    }

    @Override
    public void close() {
        isClosed = true;
        wakeUp = () -> {};
        TaskStats last = stats;
        if (last != null && counts != null) {
            // the member keeps the counts, and the task may have handled events since the last snapshot
            stats = last.with(counts);
        }
        atEnd.accept(this);
        for (Question<?> next = questions.poll(); next != null; next = questions.poll()) {
            next.response().completeExceptionally(new CancellationException());
        }
    }
}
