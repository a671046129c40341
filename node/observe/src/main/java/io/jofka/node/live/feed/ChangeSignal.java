package io.jofka.node.live.feed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Timeouts;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Wakes all threads that wait for changes of any kind. Thread-safe. */
public final class ChangeSignal {
    @GuardedBy("this")
    private long count;

    @GuardedBy("this")
    private CompletableFuture<@Nullable Void> next = new CompletableFuture<>();

    public void signal() {
        CompletableFuture<@Nullable Void> signalled;
        synchronized (this) {
            count++;
            signalled = next;
            next = new CompletableFuture<>();
        }
        signalled.complete(null);
    }

    /** Number of signals so far; to be read before checking for changes. */
    public synchronized long count() {
        return count;
    }

    /** Waits for a signal after the first {@code seen} ones, or until the timeout. */
    public void await(long seen, long timeoutMs) throws InterruptedException {
        CompletableFuture<@Nullable Void> awaited;
        synchronized (this) {
            if (count != seen) {
                return;
            }
            awaited = next;
        }
        Timeouts.await(awaited, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }
}
