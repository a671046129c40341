package io.jofka.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs a step for each node of a cluster at the same time, since the nodes wait for each other. */
final class ParallelSteps {
    private ParallelSteps() {}

    /** Returns when all steps have ended. The first failure, or an interrupt, interrupts the others and is thrown. */
    static void run(List<Runnable> steps) {
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        List<Thread> threads = new ArrayList<>();
        Thread.Builder builder = Thread.ofPlatform()
                .name("jofka-cluster-step")
                .daemon()
                .uncaughtExceptionHandler((thread, failure) -> {
                    failures.add(failure);
                    threads.forEach(Thread::interrupt);
                });
        steps.forEach(step -> threads.add(builder.unstarted(step)));
        threads.forEach(Thread::start);
        awaitAll(threads);
        Throwable first = failures.poll();
        if (first != null) {
            IllegalStateException thrown = new IllegalStateException(first.getMessage(), first);
            failures.forEach(thrown::addSuppressed);
            throw thrown;
        }
    }

    private static void awaitAll(List<Thread> threads) {
        boolean interrupted = false;
        for (Thread thread : threads) {
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    interrupted = true;
                    threads.forEach(Thread::interrupt);
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
