package io.jofka.sdk;

import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The end of a listener or worker, and the first reason why it has stopped by itself. Thread-safe. */
final class Completion {
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Returns whether this is the first failure. Needs no memory, of which there may be none. */
    boolean fail(Throwable why) {
        return failure.compareAndSet(null, why);
    }

    /** Why a listener or worker that no longer runs has stopped. */
    String reason() {
        Throwable why = failure.get();
        return why == null ? "It is closed." : "It has stopped: " + why;
    }

    void end() {
        ended.countDown();
    }

    /** Returns false after a timeout, and throws the failure if there was one. */
    boolean await(Duration longest) throws InterruptedException {
        if (!ended.await(Timeouts.bounded(longest).toNanos(), TimeUnit.NANOSECONDS)) {
            return false;
        }
        Throwable why = failure.get();
        if (why != null) {
            throw why instanceof RuntimeException known ? known : new IllegalStateException("Stopped by " + why, why);
        }
        return true;
    }

    /** Waits for the end. If the thread is interrupted, runs {@code abort} instead, and keeps the interrupt. */
    void awaitOr(Runnable abort) {
        try {
            ended.await();
        } catch (InterruptedException e) {
            abort.run();
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false after a timeout or an interrupt. */
    boolean hasEndedWithin(Duration longest) {
        try {
            return ended.await(longest.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
