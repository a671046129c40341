package io.jofka.sdk.runtime;

import java.util.concurrent.Executor;

/** Creates the threads of the SDK. All are daemons. */
public final class Threads {
    private Threads() {}

    /** Returns a virtual thread that is not started. It may have to wait for as long as the application computes on virtual threads. */
    public static Thread virtual(String name, Runnable task) {
        return Thread.ofVirtual().name(name).unstarted(task);
    }

    /** Returns a platform thread that is not started, for work that must be on time, such as heartbeats. */
    public static Thread platform(String name, Runnable task) {
        return Thread.ofPlatform().name(name).daemon().unstarted(task);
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
