package io.jofka.streams.engine;

import org.jspecify.annotations.Nullable;

/** Runs blocking functions outside of the task, which polls for completed ones. */
public interface Workers {
    /** Runs the work elsewhere. */
    void submit(Runnable work);

    /** Returns a work that has ended since the last call, null if there is none. */
    @Nullable
    Runnable pollCompleted();

    /** Makes the calling thread sleep. */
    void pause(long ms);
}
