package io.jofka.cli;

import org.jspecify.annotations.Nullable;

/** The input could not be read or sent completely. The message says why, and how much of it is stored. */
final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ExitCode code;

    StoppedException(ExitCode code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    ExitCode code() {
        return code;
    }
}
