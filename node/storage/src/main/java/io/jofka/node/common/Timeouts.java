package io.jofka.node.common;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Timeouts of waits that nearly always end before. Setting and cancelling them wakes no thread, unlike {@link
 * LockSupport#parkNanos} on a virtual thread, {@link CompletableFuture#orTimeout} and timed waits for a queue or a
 * future: these wake a timer thread of the JDK twice, which costs more than the work between two waits. Thread-safe.
 */
public final class Timeouts {
    /**
     * The timer thread is woken when a timeout is due before all others. While timeouts are set, an empty task keeps that from happening to
     * timeouts that are not shorter than this, such as those of consumers that wait for records.
     */
    private static final int PERIOD_MS = 500;

    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("jofka-timeouts").daemon().factory());

    private static final AtomicBoolean TICKING = new AtomicBoolean();

    static {
        TIMER.setRemoveOnCancelPolicy(true);
        // the thread ends when no node needs it
        TIMER.setKeepAliveTime(2L * PERIOD_MS, TimeUnit.MILLISECONDS);
        TIMER.allowCoreThreadTimeOut(true);
    }

    private Timeouts() {}

    /**
     * Runs a task after the given time, unless the returned future is cancelled before. All tasks share a thread, so
     * they must only wake others. Setting and cancelling a timeout may wait for a lock, which uses up the permit that
     * {@link LockSupport#unpark} has given to the caller.
     */
    public static Future<?> after(long nanos, Runnable task) {
        if (!TICKING.get() && TICKING.compareAndSet(false, true)) {
            scheduleTick();
        }
        return TIMER.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    private static void scheduleTick() {
        var _ = TIMER.schedule(Timeouts::tick, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    private static void tick() {
        if (TIMER.getQueue().isEmpty()) {
            TICKING.set(false);
        } else {
            scheduleTick();
        }
    }

    /** Like {@link Future#get(long, TimeUnit)}: a timeout leaves the future as it is. */
    public static <T extends @Nullable Object> T get(CompletableFuture<T> future, long timeoutMs)
            throws InterruptedException, ExecutionException, TimeoutException {
        await(future, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        if (!future.isDone()) {
            throw new TimeoutException();
        }
        return future.get();
    }

    /** Waits until the future has completed, normally or not, or the time is over. */
    public static void await(CompletableFuture<?> future, long nanos) throws InterruptedException {
        if (future.isDone()) {
            return;
        }
        CompletableFuture<@Nullable Void> over = new CompletableFuture<>();
        Future<?> timeout = after(nanos, () -> over.complete(null));
        try {
            CompletableFuture.anyOf(future, over).get();
        } catch (ExecutionException e) {
            // the future has failed: callers look at it themselves
        } finally {
            timeout.cancel(false);
        }
    }
}
