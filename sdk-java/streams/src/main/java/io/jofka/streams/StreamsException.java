package io.jofka.streams;

import org.jspecify.annotations.Nullable;

/** An application cannot start or continue. The message says why and what to do. */
public final class StreamsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    StreamsException(@Nullable String message, Throwable cause) {
        super(message, cause);
    }
}
