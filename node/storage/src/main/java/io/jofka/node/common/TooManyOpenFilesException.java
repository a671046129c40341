package io.jofka.node.common;

import java.io.Serial;

/**
 * The process or the system has no file descriptors left. Nothing was done. Callers treat it like a full disk: they
 * reject requests, and continue once files have been closed.
 */
public final class TooManyOpenFilesException extends DiskFullException {
    @Serial
    private static final long serialVersionUID = 1L;

    public TooManyOpenFilesException(String message) {
        super(message);
    }

    public TooManyOpenFilesException(String message, Throwable cause) {
        super(message, cause);
    }
}
