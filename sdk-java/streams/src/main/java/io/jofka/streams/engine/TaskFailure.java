package io.jofka.streams.engine;

import org.jspecify.annotations.Nullable;

/** The application cannot continue; the message says why and what to do. */
public final class TaskFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public TaskFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** A topic whose keys have rows in a state has another number of partitions. */
    public static TaskFailure keysHaveMoved(String what, int partitions, int before) {
        return new TaskFailure(
                what + " now has " + partitions + " partitions, but the state is partitioned for " + before
                        + ", so keys would not find their rows. Start the application under another name, which reads all input again.",
                null);
    }
}
