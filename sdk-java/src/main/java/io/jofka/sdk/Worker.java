package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.CloseActions;
import io.jofka.sdk.runtime.Threads;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Works on the records of a queue until it is closed. It receives only as many as it can start, and goes on while nodes
 * fail. A record can be delivered more than once. Thread-safe.
 */
public final class Worker implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Worker.class.getName());
    private static final int PAUSE_MS = 1_000;
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(10);
    /** Platform threads share the processors fairly even if all jobs compute, but many of them take much memory. */
    private static final int MAX_PLATFORM_THREADS = 256;

    private final QueueCalls calls;
    private final int concurrency;
    private final JobRunner<?, ?> jobs;
    private final LockKeeper locks;
    private final ExecutorService threads;
    private final Semaphore slots;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Completion completion = new Completion();
    private final Runnable onClientClose = this::abort;

    /** Null if the last request for jobs has succeeded. */
    private volatile @Nullable String receiveFailure;

    Worker(QueueCalls calls, int concurrency, Duration maxJobTime, JobRunner<?, ?> jobs) {
        this.calls = calls;
        this.concurrency = concurrency;
        this.jobs = jobs;
        this.locks = new LockKeeper(calls, maxJobTime);
        this.threads = Executors.newCachedThreadPool(task -> concurrency <= MAX_PLATFORM_THREADS
                ? Threads.platform("jofka-job", task)
                : Threads.virtual("jofka-job", task));
        this.slots = new Semaphore(concurrency);
        calls.nodes().closeActions().add(CloseActions.Stage.HANDLERS, onClientClose);
        Thread receiving = Threads.platform("jofka-worker", this::run);
        // a program that has started a worker goes on running
        receiving.setDaemon(false);
        receiving.start();
    }

    private void run() {
        try {
            while (isRunning()) {
                if (slots.tryAcquire(PAUSE_MS, TimeUnit.MILLISECONDS)) {
                    receive(1 + slots.drainPermits());
                }
            }
        } catch (RuntimeException | Error fatal) {
            // a client that is closed while no node responds ends the last request
            if (isRunning() || !calls.nodes().isClosed()) {
                completion.fail(fatal);
                LOG.log(System.Logger.Level.ERROR, "The worker of queue " + calls.queue() + " stops: " + fatal);
            }
        } catch (InterruptedException stopped) {
            completion.fail(stopped);
        } finally {
            closing.countDown();
            end();
        }
    }

    private void end() {
        try {
            locks.awaitJobs(() -> slots.availablePermits() == concurrency);
            threads.shutdown();
        } finally {
            locks.close();
            calls.nodes().closeActions().remove(onClientClose);
            completion.end();
        }
    }

    private void receive(int free) throws InterruptedException {
        int unused = free;
        try {
            List<Map<String, @Nullable Object>> records =
                    isRunning() ? calls.receive(free, this::isRunning) : List.of();
            receiveFailure = null;
            for (Map<String, @Nullable Object> record : records) {
                LockedJob job = locks.add(String.valueOf(record.get("receipt")));
                // the record may crash this process, so the other jobs end first, and it takes all slots
                boolean runsAlone = Boolean.TRUE.equals(record.get("runAlone"));
                if (runsAlone) {
                    while (!slots.tryAcquire(concurrency - unused, PAUSE_MS, TimeUnit.MILLISECONDS)) {
                        if (!isRunning()) {
                            job.giveUp(LockKeeper.uncountedRelease("The worker was stopped."));
                            return;
                        }
                    }
                    unused = concurrency;
                }
                int taken = runsAlone ? concurrency : 1;
                threads.execute(() -> run(record, job, taken));
                unused -= taken;
            }
        } catch (JofkaException failure) {
            if (calls.nodes().isClosed()
                    || (failure instanceof ProblemException rejection
                            && rejection.problem().status() / 100 == 4
                            && !rejection.isRetriable()
                            && !rejection.is(Fault.UNAUTHENTICATED)
                            && calls.nodes().outage().isEmpty())) {
                throw failure;
            }
            receiveFailure = failure.getMessage();
            jobs.outages().warn("Cannot receive from queue " + calls.queue() + "; retrying: " + failure.getMessage());
            closing.await(PAUSE_MS, TimeUnit.MILLISECONDS);
        } finally {
            slots.release(unused);
        }
    }

    private void run(Map<String, @Nullable Object> record, LockedJob job, int takenSlots) {
        try {
            jobs.run(record, job, () -> !isRunning());
        } finally {
            locks.remove(job);
            slots.release(takenSlots);
        }
    }

    /** False once the worker has been closed or has stopped by itself. */
    public boolean isRunning() {
        return closing.getCount() > 0;
    }

    /** Why the worker cannot get jobs at the moment, for a health check; empty if nothing is known to be wrong. */
    public Optional<String> problem() {
        return isRunning()
                ? calls.nodes().outage().or(() -> Optional.ofNullable(receiveFailure))
                : Optional.of(completion.reason());
    }

    /** Like {@link #await(Duration)}, without a time limit. */
    public void await() throws InterruptedException {
        await(Timeouts.FOREVER);
    }

    /**
     * Waits until the worker has ended; returns false if the time has passed before.
     *
     * @throws JofkaException if it has stopped by itself, for example because the queue does not exist
     */
    public boolean await(Duration longest) throws InterruptedException {
        return completion.await(longest);
    }

    /**
     * Stops receiving, and waits until the running jobs have ended and are acknowledged. If the calling thread is interrupted,
     * the jobs are interrupted and their records are given back. In a handler, it returns without waiting.
     */
    @Override
    public void close() {
        closing.countDown();
        if (!locks.isInHandler()) {
            completion.awaitOr(this::abort);
        }
    }

    /** Interrupts the running jobs, and waits some seconds until their records are given back. */
    private void abort() {
        closing.countDown();
        locks.abort();
        if (!completion.hasEndedWithin(ABORT_TIMEOUT)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The worker of queue " + calls.queue() + " has not stopped within " + ABORT_TIMEOUT.toSeconds()
                            + " s: a job ignores its interrupt, or no node responds");
        }
    }
}
