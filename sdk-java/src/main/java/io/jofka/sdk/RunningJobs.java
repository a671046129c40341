package io.jofka.sdk;

import java.util.HashSet;
import java.util.Set;

/** The threads of a worker's handlers, which are interrupted if the worker is aborted. Thread-safe. */
final class RunningJobs {
    private final Set<Thread> threads = new HashSet<>();
    private boolean isAborted;

    /** Starts a job, unless the worker is aborted. Returns whether it was started. */
    synchronized boolean start(Thread job) {
        if (!isAborted) {
            threads.add(job);
            job.start();
        }
        return !isAborted;
    }

    /** Called by a job at its end. Returns false if the worker was aborted first, so that the job may be incomplete. */
    synchronized boolean complete() {
        threads.remove(Thread.currentThread());
        return !isAborted;
    }

    synchronized void abort() {
        isAborted = true;
        threads.forEach(Thread::interrupt);
    }
}
