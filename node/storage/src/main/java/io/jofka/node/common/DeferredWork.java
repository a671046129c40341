package io.jofka.node.common;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * Lets a thread that serves many requests in one pass do their common work once, at the end of the pass. For example, four
 * appends to a partition then share one write, and all partitions share one wake-up of the journal. Thread-safe.
 */
public final class DeferredWork {
    private static final System.Logger LOG = System.getLogger(DeferredWork.class.getName());
    private static final ScopedValue<Executor> TASKS = ScopedValue.newInstance();

    private DeferredWork() {}

    /** Runs the pass, and then the tasks that it has deferred, in their order. Neither may wait for a deferred task. */
    public static void collect(Runnable pass) {
        ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        runDeferringTo(tasks::addLast, () -> {
            try {
                pass.run();
            } finally {
                runAll(tasks);
            }
        });
    }

    /** Runs passes of a caller that has its own queue for the deferred tasks. */
    public static void runDeferringTo(Executor queue, Runnable passes) {
        ScopedValue.where(TASKS, queue).run(passes);
    }

    /** Whether this thread is in a pass. */
    public static boolean isCollecting() {
        return TASKS.isBound();
    }

    /** Runs the task at the end of this thread's pass, or immediately if the thread is in none. */
    public static void submit(Runnable task) {
        if (isCollecting()) {
            TASKS.get().execute(task);
        } else {
            task.run();
        }
    }

    private static void runAll(ArrayDeque<Runnable> tasks) {
        for (Runnable task = tasks.pollFirst(); task != null; task = tasks.pollFirst()) {
            runLogged(task);
        }
    }

    /** Runs a task now, and logs its failure: other requests wait for the tasks that follow. */
    public static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error bug) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "A task of " + Thread.currentThread().getName() + " failed",
                    bug);
        }
    }
}
