package io.jofka.streams.engine;

import org.jspecify.annotations.Nullable;

/** The application cannot continue; the message says why and what to do. */
public final class TaskFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public TaskFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
