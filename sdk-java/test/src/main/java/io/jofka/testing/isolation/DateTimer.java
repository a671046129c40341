package io.jofka.testing.isolation;

import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Stands for the static timer that updates the Date header of all web servers, which would never end. This one has a
 * thread only while a node runs. Thread-safe.
 */
public final class DateTimer extends Timer {
    private static volatile Runnable update = () -> {};
    private static int nodes;
    private static @Nullable ScheduledExecutorService thread;

    public DateTimer(String name, boolean isDaemon) {
        super(name, isDaemon);
        super.cancel();
    }

    @Override
    public void schedule(TimerTask task, long delayMs, long periodMs) {
        updateBy(task);
    }

    private static void updateBy(Runnable task) {
        update = task;
    }

    /** Call before a node starts. */
    public static synchronized void acquire() {
        if (nodes++ == 0) {
            update.run();
            thread = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("jofka-http-date").daemon().factory());
            var _ = thread.scheduleAtFixedRate(() -> update.run(), 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Call after a node has stopped. */
    public static synchronized void release() {
        if (--nodes == 0 && thread != null) {
            thread.shutdown();
            thread = null;
        }
    }
}
