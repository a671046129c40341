package io.jofka.sdk;

import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.runtime.Threads;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Extends the locks of a worker's jobs, and cancels those that lose their lock or take too long. It has a platform thread, which
 * no handler can keep from running. Thread-safe.
 */
final class LockKeeper {
    private static final int TICK_MS = 100;
    private static final int MAX_ACKS = 1_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private final QueueCalls calls;
    private final Duration maxJobTime;
    /** A lock is extended after a third of its time. A cancelled job may clean up for as long. */
    private final long stepNanos;

    private final Set<LockedJob> jobs = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean isAborted;
    private volatile boolean isClosing;

    LockKeeper(QueueCalls calls, Duration maxJobTime) {
        this.calls = calls;
        this.maxJobTime = maxJobTime;
        this.stepNanos = calls.lockTime().toNanos() / 3;
        Threads.platform("jofka-locks", this::run).start();
    }

    /** The acknowledgement of a job that has not failed by its own fault. */
    static Map<String, Object> uncountedRelease(String reason) {
        return Map.of("action", "release", "count", false, "reason", reason);
    }

    /** Keeps the lock of a record that has just been received. */
    LockedJob add(String receipt) {
        LockedJob job = new LockedJob(receipt, Timeouts.endNanos(calls.lockTime()));
        jobs.add(job);
        if (isAborted) {
            abort();
        }
        return job;
    }

    void remove(LockedJob job) {
        jobs.remove(job);
    }

    /** Cancels all jobs, and those that are added later. */
    void abort() {
        isAborted = true;
        jobs.forEach(job -> job.cancel(uncountedRelease("The worker was stopped.")));
    }

    boolean isInHandler() {
        return jobs.stream().anyMatch(LockedJob::isCurrentThread);
    }

    /**
     * Waits until all jobs have ended, or have been given up because they ignore their interrupt. A job that has called
     * {@code System.exit} is given up at once: it waits for the shutdown hook that closes the worker.
     */
    void awaitJobs(BooleanSupplier haveEnded) {
        isClosing = true;
        while (!haveEnded.getAsBoolean() || jobs.stream().anyMatch(LockedJob::isCancelled)) {
            jobs.stream()
                    .filter(LockedJob::isExiting)
                    .forEach(job ->
                            job.giveUp(Map.of("action", "release", "reason", "The job has called System.exit.")));
            if (jobs.isEmpty()) {
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MS) / 5);
        }
    }

    void close() {
        closed.countDown();
    }

    private void run() {
        try {
            while (!closed.await(TICK_MS, TimeUnit.MILLISECONDS)) {
                try {
                    check();
                } catch (OutOfMemoryError passing) {
                    // the next check tries again
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void check() {
        long now = System.nanoTime();
        List<LockedJob> due = new ArrayList<>();
        List<Map<String, Object>> acks = new ArrayList<>();
        for (LockedJob job : jobs) {
            long left = job.lockedUntilNanos() - now;
            if (job.runningNanos(now) > maxJobTime.toNanos()) {
                job.cancel(Map.of("action", "release", "reason", "The job took longer than " + maxJobTime + "."));
            } else if (left <= 0) {
                job.cancel(uncountedRelease("The lock could not be extended."));
            }
            Map<String, Object> ignored = job.cancelledBefore(now - stepNanos);
            if ((ignored != null || left <= 2 * stepNanos) && due.size() < MAX_ACKS) {
                due.add(job);
                acks.add(QueueCalls.ack(
                        job.receipt(),
                        ignored != null
                                ? ignored
                                : Map.of(
                                        "action",
                                        "extend",
                                        "lockMs",
                                        calls.lockTime().toMillis())));
            }
        }
        if (!due.isEmpty()) {
            send(due, acks, now);
        }
    }

    private void send(List<LockedJob> due, List<Map<String, Object>> acks, long sentNanos) {
        List<Boolean> results;
        try {
            results = calls.acknowledge(acks, Timeouts.min(Duration.ofNanos(stepNanos), REQUEST_TIMEOUT));
        } catch (JofkaException | IllegalStateException unconfirmed) {
            // the next check tries again, and cancels the jobs whose time is over
            jobs.removeIf(job -> isClosing && job.cancelledBefore(sentNanos - stepNanos) != null);
            return;
        }
        for (int i = 0; i < due.size(); i++) {
            LockedJob job = due.get(i);
            if (results.get(i) && "extend".equals(acks.get(i).get("action"))) {
                job.lockedUntil(sentNanos + calls.lockTime().toNanos());
            } else {
                job.cancel(uncountedRelease("The lock was lost."));
                // one that has just been cancelled gets its time to clean up and to send its result
                job.lockedUntil(sentNanos + calls.lockTime().toNanos());
                if (!"extend".equals(acks.get(i).get("action"))) {
                    jobs.remove(job);
                }
            }
        }
    }
}
