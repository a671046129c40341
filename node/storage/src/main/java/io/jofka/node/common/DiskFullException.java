package io.jofka.node.common;

import java.io.IOException;
import java.io.Serial;

/**
 * No space or quota is left. Part of the write may be in the file. This is temporary: once there is space again, the
 * same operation works.
 */
public sealed class DiskFullException extends IOException permits TooManyOpenFilesException {
    @Serial
    private static final long serialVersionUID = 1L;

    public DiskFullException(String message) {
        super(message);
    }

    public DiskFullException(String message, Throwable cause) {
        super(message, cause);
    }
}
