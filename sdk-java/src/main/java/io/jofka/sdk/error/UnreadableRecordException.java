package io.jofka.sdk.error;

import org.jspecify.annotations.Nullable;

/** The key or value of a record cannot be deserialized. Reading it again would fail in the same way. */
public final class UnreadableRecordException extends DataException {
    private static final long serialVersionUID = 1;

    private final String topic;
    private final int partition;
    private final long offset;
    private final byte @Nullable [] key;
    private final byte @Nullable [] value;

    public UnreadableRecordException(
            String message,
            String topic,
            int partition,
            long offset,
            byte @Nullable [] key,
            byte @Nullable [] value,
            @Nullable Throwable cause) {
        super(message, cause);
        this.topic = topic;
        this.partition = partition;
        this.offset = offset;
        this.key = key;
        this.value = value;
    }

    public String topic() {
        return topic;
    }

    public int partition() {
        return partition;
    }

    public long offset() {
        return offset;
    }

    /** The key as it is stored. */
    public byte @Nullable [] key() {
        return key;
    }

    /** The value as it is stored. */
    public byte @Nullable [] value() {
        return value;
    }
}
