package io.jofka.sdk.error;

import org.jspecify.annotations.Nullable;

/** A key or value could not be converted to or from bytes, or a response does not follow the REST contract. */
public sealed class DataException extends JofkaException permits UnreadableRecordException {
    private static final long serialVersionUID = 1;

    public DataException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    public boolean isRetriable() {
        return false;
    }
}
