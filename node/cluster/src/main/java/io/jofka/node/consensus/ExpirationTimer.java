package io.jofka.node.consensus;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.raft.ExpirationService;

/**
 * Ends the engine's waits, such as fetches that find no new records, on a thread that sleeps until the next one is due.
 * The library's own service uses two threads, one of which wakes up at intervals. Thread-safe.
 */
final class ExpirationTimer implements ExpirationService, AutoCloseable {
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("jofka-metadata-expiry").daemon().factory());

    ExpirationTimer() {
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** The engine expects the exception of the Kafka protocol. */
    @Override
    public <T> CompletableFuture<T> failAfter(long timeoutMs) {
        CompletableFuture<T> wait = new CompletableFuture<>();
        Runnable end =
                () -> wait.completeExceptionally(new TimeoutException("the wait ended after " + timeoutMs + " ms"));
        try {
            Future<?> timeout = timer.schedule(end, timeoutMs, TimeUnit.MILLISECONDS);
            var _ = wait.whenComplete((_, _) -> timeout.cancel(false));
        } catch (RejectedExecutionException closed) {
            end.run();
        }
        return wait;
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
