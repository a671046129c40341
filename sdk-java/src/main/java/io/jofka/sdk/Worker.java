package io.jofka.sdk;

import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Works on the records of a queue until it is closed. It receives only as many as it can start, and goes on while nodes
 * fail. A record can be delivered more than once. Thread-safe.
 */
public final class Worker implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Worker.class.getName());
    private static final int PAUSE_MS = 1_000;
    private static final int ABORT_TIMEOUT_S = 10;

    private final QueueCalls calls;
    private final int concurrency;
    private final JobRunner<?, ?> jobs;
    private final Semaphore slots;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Runnable onClientClose = this::abort;

    Worker(QueueCalls calls, int concurrency, JobRunner<?, ?> jobs) {
        this.calls = calls;
        this.concurrency = concurrency;
        this.jobs = jobs;
        this.slots = new Semaphore(concurrency);
        calls.nodes().closeActions().add(onClientClose);
        // not a daemon: a program that has started a worker goes on running
        Thread.ofPlatform().name("jofka-worker").daemon(false).start(this::run);
    }

    private void run() {
        RuntimeException failure = null;
        try {
            while (closing.getCount() > 0) {
                if (slots.tryAcquire(PAUSE_MS, TimeUnit.MILLISECONDS)) {
                    receive(1 + slots.drainPermits());
                }
            }
        } catch (RuntimeException fatal) {
            // a client that is closed while no node responds ends the last request
            if (closing.getCount() > 0 || !calls.nodes().isClosed()) {
                LOG.log(
                        System.Logger.Level.ERROR,
                        "The worker of queue " + calls.queue() + " stops: " + fatal.getMessage());
                failure = fatal;
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        slots.acquireUninterruptibly(concurrency);
        calls.nodes().closeActions().remove(onClientClose);
        if (failure == null) {
            ended.complete(true);
        } else {
            ended.completeExceptionally(failure);
        }
    }

    private void receive(int free) throws InterruptedException {
        int unused = free;
        try {
            for (Map<String, @Nullable Object> record :
                    closing.getCount() > 0 ? calls.receive(free) : List.<Map<String, @Nullable Object>>of()) {
                if (Boolean.TRUE.equals(record.get("runAlone"))) {
                    runAlone(record, concurrency - unused);
                } else {
                    Thread.startVirtualThread(() -> runJob(record));
                    unused--;
                }
            }
        } catch (JofkaException failure) {
            if (calls.nodes().isClosed()
                    || (failure instanceof ProblemException refusal
                            && refusal.problem().status() / 100 == 4
                            && !refusal.isRetriable())) {
                throw failure;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot receive from queue " + calls.queue() + "; retrying: " + failure.getMessage());
            closing.await(PAUSE_MS, TimeUnit.MILLISECONDS);
        } finally {
            slots.release(unused);
        }
    }

    /** Waits for the other jobs first, and receives nothing meanwhile: the record may crash this process. */
    private void runAlone(Map<String, @Nullable Object> record, int otherJobs) throws InterruptedException {
        Duration step = calls.lockTime().dividedBy(3);
        while (!slots.tryAcquire(otherJobs, step.toNanos(), TimeUnit.NANOSECONDS)) {
            if (!jobs.extend(String.valueOf(record.get("receipt")), step.multipliedBy(2))) {
                return;
            }
        }
        try {
            jobs.run(record);
        } finally {
            slots.release(otherJobs);
        }
    }

    private void runJob(Map<String, @Nullable Object> record) {
        try {
            jobs.run(record);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            slots.release();
        }
    }

    /**
     * Waits until the worker has ended; returns false if the time has passed before.
     *
     * @throws JofkaException if it has stopped by itself, for example because the queue does not exist
     */
    public boolean await(Duration longest) throws InterruptedException {
        try {
            return ended.get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException running) {
            return false;
        } catch (ExecutionException failed) {
            throw (RuntimeException) Objects.requireNonNull(failed.getCause());
        }
    }

    /**
     * Stops receiving, and waits until the running jobs have ended and are acknowledged. If the calling thread is interrupted,
     * the jobs are interrupted and their records are released. Do not call it from a handler.
     */
    @Override
    public void close() {
        closing.countDown();
        try {
            ended.get();
        } catch (ExecutionException logged) {
            // the worker had stopped by itself
        } catch (InterruptedException e) {
            abort();
            Thread.currentThread().interrupt();
        }
    }

    /** Interrupts the running jobs, and waits some seconds until their records are released. */
    private void abort() {
        closing.countDown();
        jobs.running().abort();
        boolean hasEnded = ended.exceptionally(failure -> true)
                .completeOnTimeout(false, ABORT_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
        if (!hasEnded) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The worker of queue " + calls.queue() + " has not stopped within " + ABORT_TIMEOUT_S
                            + " s: a job ignores its interrupt, or no node responds");
        }
    }
}
