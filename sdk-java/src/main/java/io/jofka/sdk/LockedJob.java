package io.jofka.sdk;

import io.jofka.sdk.runtime.Timeouts;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A record from its receipt to its acknowledgement. Decides between the end of its handler and an interrupt. Thread-safe. */
final class LockedJob {
    private final String receipt;
    private long lockedUntilNanos;
    private @Nullable Thread thread;
    private long startedNanos;
    private boolean hasEnded;
    private @Nullable Map<String, Object> cancellation;
    private long cancelledNanos;

    LockedJob(String receipt, long lockedUntilNanos) {
        this.receipt = receipt;
        this.lockedUntilNanos = lockedUntilNanos;
    }

    String receipt() {
        return receipt;
    }

    synchronized long lockedUntilNanos() {
        return lockedUntilNanos;
    }

    synchronized void lockedUntil(long nanos) {
        lockedUntilNanos = nanos;
    }

    /** Called by the thread of the handler. Returns false if the job was cancelled before. */
    synchronized boolean begin() {
        thread = Thread.currentThread();
        startedNanos = System.nanoTime();
        return cancellation == null;
    }

    /** Called by the same thread, whose interrupt it clears. Returns the acknowledgement if the job was cancelled. */
    synchronized @Nullable Map<String, Object> end() {
        thread = null;
        hasEnded = true;
        Thread.interrupted();
        return cancellation;
    }

    /** Interrupts the handler, unless it has ended: then its result stands. */
    synchronized void cancel(Map<String, Object> acknowledgement) {
        if (!hasEnded && cancellation == null) {
            cancellation = acknowledgement;
            cancelledNanos = System.nanoTime();
            if (thread != null) {
                thread.interrupt();
            }
        }
    }

    /** Cancels the job, and gives it no time to clean up. */
    synchronized void giveUp(Map<String, Object> acknowledgement) {
        cancel(acknowledgement);
        cancelledNanos = System.nanoTime() - Timeouts.FOREVER.toNanos();
    }

    synchronized boolean isCancelled() {
        return cancellation != null;
    }

    synchronized boolean isCurrentThread() {
        return Thread.currentThread().equals(thread);
    }

    synchronized boolean isExiting() {
        return thread != null
                && thread.getState() != Thread.State.RUNNABLE
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"));
    }

    /** How long the handler has been running; 0 if it is not. */
    synchronized long runningNanos(long nowNanos) {
        return thread == null ? 0 : nowNanos - startedNanos;
    }

    /** The acknowledgement of a job that was cancelled before this time and still runs; otherwise null. */
    synchronized @Nullable Map<String, Object> cancelledBefore(long nanos) {
        return !hasEnded && cancelledNanos - nanos <= 0 ? cancellation : null;
    }
}
