package io.jofka.node.storage;

import java.io.Serial;

/**
 * A failure of the disk or of a file on it. {@link Scope#PARTITION}: this partition goes offline, because its file is
 * damaged. {@link Scope#DIRECTORY}: the whole log directory goes offline permanently, because a write or flush failed.
 * {@link Scope#FULL}: the disk is full; the write is undone, the partition stays readable, and writes may be retried
 * when there is space again.
 */
public sealed class StorageFailure extends RuntimeException permits DamagedRecords {
    @Serial
    private static final long serialVersionUID = 1L;

    /** What the failure affects. */
    public enum Scope {
        PARTITION,
        DIRECTORY,
        FULL
    }

    private final Scope scope;

    public StorageFailure(Scope scope, String message, Throwable cause) {
        super(message, cause);
        this.scope = scope;
    }

    public StorageFailure(Scope scope, String message) {
        super(message);
        this.scope = scope;
    }

    public Scope scope() {
        return scope;
    }
}
