package io.jofka.sdk.error;

import org.jspecify.annotations.Nullable;

/**
 * Superclass of all exceptions that the SDK throws, except for programming errors: invalid arguments ({@link
 * IllegalArgumentException}) and calls after {@code close} ({@link IllegalStateException}). Sealed, so that a {@code
 * switch} can handle every kind.
 */
public abstract sealed class JofkaException extends RuntimeException
        permits ProblemException, UnreachableException, UnknownOutcomeException, LimitException, DataException {
    JofkaException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Whether the same call may succeed later. */
    public abstract boolean isRetriable();

    /** Whether the request may have taken effect. If false, nothing was changed, and a retry creates no duplicate. */
    public boolean isOutcomeUnknown() {
        return false;
    }

    /** Whether repeating the call may succeed, provided that it does no harm if it takes effect twice. */
    public final boolean isTransient() {
        return isRetriable() || isOutcomeUnknown();
    }
}
