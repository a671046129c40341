package io.jofka.sdk.error;

import org.jspecify.annotations.Nullable;

/** The request was sent, but no response arrived. It may have taken effect, or may still do so. */
public final class UnknownOutcomeException extends JofkaException {
    private static final long serialVersionUID = 1;

    private final boolean isOfRead;

    public UnknownOutcomeException(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    public UnknownOutcomeException(String message, @Nullable Throwable cause, boolean isOfRead) {
        super(message, cause);
        this.isOfRead = isOfRead;
    }

    /** Whether the request was a GET, which changes nothing. */
    public boolean isOfRead() {
        return isOfRead;
    }

    @Override
    public boolean isRetriable() {
        return true;
    }

    @Override
    public boolean isOutcomeUnknown() {
        return true;
    }
}
