package io.jofka.node.transactions.coordinator;

import io.jofka.node.common.Timeouts;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats an asynchronous check, with a pause before each round, until it is closed. Thread-safe. */
final class PeriodicCheck implements AutoCloseable {
    private final int pauseSeconds;
    private final Executor threads;
    private final Supplier<CompletableFuture<Void>> check;
    private @Nullable Future<?> next;
    private boolean closed;

    PeriodicCheck(int pauseSeconds, Executor threads, Supplier<CompletableFuture<Void>> check) {
        this.pauseSeconds = pauseSeconds;
        this.threads = threads;
        this.check = check;
    }

    synchronized void start() {
        if (!closed) {
            next = Timeouts.after(TimeUnit.SECONDS.toNanos(pauseSeconds), () -> threads.execute(this::round));
        }
    }

    private void round() {
        var _ = check.get().whenComplete((_, _) -> start());
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (next != null) {
            next.cancel(false);
        }
    }
}
