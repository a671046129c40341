package io.jofka.node.storage.snapshot;

import java.io.Serial;

/**
 * An image file is unreadable or does not match its name or checksums; the snapshot of the metadata log is used
 * instead.
 */
public final class DamagedImage extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    public DamagedImage(String message) {
        super(message);
    }

    public DamagedImage(String message, Throwable cause) {
        super(message, cause);
    }
}
