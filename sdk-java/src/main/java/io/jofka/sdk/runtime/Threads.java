package io.jofka.sdk.runtime;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Creates the threads of the SDK. All are daemons. */
public final class Threads {
    private static final ThreadFactory VIRTUAL = virtualFactory();

    /** Before this version, virtual threads that wait in {@code synchronized} can keep all others from running. */
    private static final int FIRST_JAVA_WITHOUT_PINNING = 24;

    private Threads() {}

    private static ThreadFactory virtualFactory() {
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
        Thread thread = VIRTUAL.newThread(task);
        thread.setName(name);
        return thread;
    }

    /** Returns a thread that is not started, for work that the application may wait for: a virtual one where that cannot deadlock. */
    public static Thread cheap(String name, Runnable task) {
        return Runtime.version().feature() >= FIRST_JAVA_WITHOUT_PINNING ? virtual(name, task) : platform(name, task);
    }

    /** Returns a platform thread that is not started, for work that must be on time, such as heartbeats. */
    public static Thread platform(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Runs each task on a {@link #cheap} thread of its own. */
    public static Executor cheapExecutor(String name) {
        return task -> cheap(name, task).start();
    }

    /** Runs each task on a {@link #platform} thread of its own. */
    public static Executor platformExecutor(String name) {
        return task -> platform(name, task).start();
    }
}
