package io.jofka.node.controller.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the active controller for the index up to which metadata is committed. Concurrent callers share requests: there
 * is one at a time, and a caller gets the response to a request that was sent after its call. Thread-safe.
 */
final class CommittedIndexReader {
    private final Supplier<CompletableFuture<Long>> request;

    @GuardedBy("this")
    private boolean running;

    /** For callers that arrived while a request was running; its response may be older than their calls. */
    @GuardedBy("this")
    private @Nullable CompletableFuture<Long> next;

    CommittedIndexReader(Supplier<CompletableFuture<Long>> request) {
        this.request = request;
    }

    CompletableFuture<Long> read() {
        CompletableFuture<Long> result;
        synchronized (this) {
            if (running) {
                next = next == null ? new CompletableFuture<>() : next;
                return next;
            }
            running = true;
            result = new CompletableFuture<>();
        }
        send(result);
        return result;
    }

    private void send(CompletableFuture<Long> result) {
        var _ = request.get().whenComplete((index, failure) -> {
            CompletableFuture<Long> following;
            synchronized (this) {
                following = next;
                next = null;
                running = following != null;
            }
            if (failure == null) {
                result.complete(index);
            } else {
                result.completeExceptionally(failure);
            }
            if (following != null) {
                send(following);
            }
        });
    }
}
