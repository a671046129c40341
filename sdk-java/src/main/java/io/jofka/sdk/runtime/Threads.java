package io.jofka.sdk.runtime;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Creates the threads of the SDK. All are daemons. */
public final class Threads {
    private static final ThreadFactory CHEAPEST = cheapest();

    private Threads() {}

    private static ThreadFactory cheapest() {
        try {
            return (ThreadFactory) Class.forName("java.lang.Thread$Builder")
                    .getMethod("factory")
                    .invoke(Thread.class.getMethod("ofVirtual").invoke(null));
        } catch (ReflectiveOperationException beforeJava21) {
            return task -> platform("", task);
        }
    }

    /**
     * Returns a virtual thread that is not started; before Java 21, a platform thread. It may have to wait for as long as the
     * application computes on virtual threads.
     */
    public static Thread virtual(String name, Runnable task) {
        Thread thread = CHEAPEST.newThread(task);
        thread.setName(name);
        return thread;
    }

    /** Returns a platform thread that is not started, for work that must be on time, such as heartbeats. */
    public static Thread platform(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Runs each task on a {@link #virtual} thread of its own. */
    public static Executor virtualExecutor(String name) {
        return task -> virtual(name, task).start();
    }

    /** Runs each task on a {@link #platform} thread of its own. */
    public static Executor platformExecutor(String name) {
        return task -> platform(name, task).start();
    }
}
