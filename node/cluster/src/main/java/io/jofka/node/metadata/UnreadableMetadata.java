package io.jofka.node.metadata;

import java.io.Serial;

/**
 * Thrown if a metadata record is damaged or was written by a newer version. The node must stop, because skipping the
 * record would make its image differ from the cluster's.
 */
public final class UnreadableMetadata extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public UnreadableMetadata(String message) {
        super(message);
    }

    public UnreadableMetadata(String message, Throwable cause) {
        super(message, cause);
    }
}
