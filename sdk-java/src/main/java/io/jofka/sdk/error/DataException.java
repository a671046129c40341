package io.jofka.sdk.error;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A key or value could not be converted to or from bytes, or a response does not follow the REST contract. */
public final class DataException extends JofkaException {
    private static final long serialVersionUID = 1;

    private final transient @Nullable UnreadableRecord record;

    public DataException(String message, @Nullable Throwable cause) {
        this(message, null, cause);
    }

    public DataException(String message, @Nullable UnreadableRecord record, @Nullable Throwable cause) {
        super(message, cause);
        this.record = record;
    }

    /** The stored record that cannot be deserialized, if that is the failure. */
    public Optional<UnreadableRecord> unreadableRecord() {
        return Optional.ofNullable(record);
    }

    @Override
    public boolean isRetriable() {
        return false;
    }
}
