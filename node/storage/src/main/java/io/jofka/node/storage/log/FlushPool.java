package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The threads that flush the logs of a directory: platform threads, because a flush pins its carrier thread. Group
 * commit: requests that arrive while their log is being flushed share the next flush. A log that was flushed moves to
 * the end of the queue, so that a busy log does not starve the others. Background work (sealing rolled segments) runs
 * when the queue is empty, and every 16th turn. Thread-safe. The queue holds each log at most once.
 */
final class FlushPool implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(FlushPool.class.getName());
    private static final int BACKGROUND_TURN = 16;
    private static final long RETRY_DELAY_MS = 100;
    private static final long STOP_WAIT_MS = 60_000;

    /** The queue entry of one log. Guarded by the pool. */
    static final class QueueEntry {
        private final SegmentLog log;
        private @Nullable CompletableFuture<Long> waiting;
        private boolean running;

        QueueEntry(SegmentLog log) {
            this.log = log;
        }
    }

    private final List<Thread> threads = new ArrayList<>();

    @GuardedBy("this")
    private final ArrayDeque<QueueEntry> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private final ArrayDeque<Runnable> background = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean stopping;

    @GuardedBy("this")
    private int turns;

    private volatile boolean retriesEnded;

    @GuardedBy("this")
    private Consumer<Runnable> backgroundExecutor = FlushPool::runQuietly;

    private volatile Consumer<Runnable> flushExecutor = Runnable::run;

    /** @param threadCount 0 to flush in the caller's thread */
    FlushPool(int threadCount, String name) {
        for (int i = 0; i < threadCount; i++) {
            threads.add(
                    Thread.ofPlatform().name(name + "-force-" + i).daemon(true).unstarted(this::serve));
        }
        threads.forEach(Thread::start);
    }

    /**
     * Completes when everything appended to the log before the call is durable, with the offset below which all records
     * are durable, or fails with a {@link StorageFailure}. Callers share the future: do not complete it. Dependent
     * stages run on a flush thread and must be short.
     */
    CompletableFuture<Long> flushAsync(SegmentLog log) {
        if (threads.isEmpty()) {
            CompletableFuture<Long> done = new CompletableFuture<>();
            flushExecutor.accept(() -> run(log, done));
            return done;
        }
        synchronized (this) {
            if (stopping) {
                return CompletableFuture.failedFuture(new IllegalStateException("the log directory is closing"));
            }
            QueueEntry entry = log.flushEntry;
            CompletableFuture<Long> next = entry.waiting;
            if (next == null) {
                next = new CompletableFuture<>();
                entry.waiting = next;
                if (!entry.running) {
                    queue.addLast(entry);
                    notify();
                }
            }
            return next;
        }
    }

    /** Sets the executor of background work for a pool without threads. */
    synchronized void setBackgroundExecutor(Consumer<Runnable> executor) {
        backgroundExecutor = executor;
    }

    /** Sets the executor of flushes for a pool without threads. */
    void setFlushExecutor(Consumer<Runnable> executor) {
        flushExecutor = executor;
    }

    /** Runs the work in the background, or immediately in the caller's thread if the pool is stopping. */
    void runInBackground(Runnable work) {
        Consumer<Runnable> executor = FlushPool::runQuietly;
        synchronized (this) {
            if (!threads.isEmpty() && !stopping) {
                background.addLast(work);
                notify();
                return;
            }
            if (!stopping) {
                executor = backgroundExecutor;
            }
        }
        executor.accept(work);
    }

    private void serve() {
        while (true) {
            QueueEntry entry = null;
            Runnable work = null;
            CompletableFuture<Long> waiting = null;
            synchronized (this) {
                while (queue.isEmpty() && background.isEmpty() && !stopping) {
                    try {
                        wait();
                    } catch (InterruptedException ignored) {
                        // only close() ends these threads
                    }
                }
                boolean gap = queue.isEmpty() || ++turns % BACKGROUND_TURN == 0;
                if (gap && !background.isEmpty()) {
                    work = background.removeFirst();
                } else if (!queue.isEmpty()) {
                    entry = queue.removeFirst();
                    waiting = entry.waiting;
                    entry.waiting = null;
                    entry.running = true;
                } else {
                    return;
                }
            }
            if (work != null) {
                runQuietly(work);
            }
            if (entry != null && waiting != null) {
                flushOrRetryLater(entry, waiting);
            }
        }
    }

    private static void run(SegmentLog log, CompletableFuture<Long> waiting) {
        try {
            waiting.complete(log.flush());
        } catch (RuntimeException failure) {
            waiting.completeExceptionally(failure);
        }
    }

    /**
     * A flush that failed for lack of a file descriptor or disk space has changed nothing: it is retried, and its
     * callers keep waiting.
     */
    private void flushOrRetryLater(QueueEntry entry, CompletableFuture<Long> waiting) {
        try {
            waiting.complete(entry.log.flush());
        } catch (StorageFailure failure) {
            if (failure.scope() == StorageFailure.Scope.FULL && !retriesEnded) {
                CompletableFuture.delayedExecutor(RETRY_DELAY_MS, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> requeue(entry, waiting));
                return;
            }
            waiting.completeExceptionally(failure);
        } catch (RuntimeException failure) {
            waiting.completeExceptionally(failure);
        }
        requeue(entry, null);
    }

    /** @param unserved the future of a flush to retry */
    private synchronized void requeue(QueueEntry entry, @Nullable CompletableFuture<Long> unserved) {
        entry.running = false;
        CompletableFuture<Long> newer = entry.waiting;
        if (unserved != null) {
            entry.waiting = unserved;
            if (newer != null) {
                var _ = unserved.whenComplete((offset, failure) -> {
                    if (failure == null) {
                        newer.complete(offset);
                    } else {
                        newer.completeExceptionally(failure);
                    }
                });
            }
        }
        if (entry.waiting != null) {
            queue.addLast(entry);
            notify();
        }
    }

    /**
     * Stops retrying: from now on, a flush that is not possible fails immediately, because the directory is closing.
     */
    void stopRetrying() {
        retriesEnded = true;
    }

    private static void runQuietly(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException failure) {
            // a failed write has already taken the directory offline; anything else is retried later
            LOG.log(System.Logger.Level.WARNING, "a background task of a log directory failed", failure);
        }
    }

    /** Finishes the queued work, then stops the threads. */
    @Override
    public void close() {
        synchronized (this) {
            stopping = true;
            notifyAll();
        }
        boolean interrupted = false;
        for (Thread thread : threads) {
            try {
                thread.join(STOP_WAIT_MS);
            } catch (InterruptedException stop) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
