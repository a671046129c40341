package io.jofka.node.shard;

import java.io.Serial;

/** Thrown if a stored record, a request or an answer is damaged or was written by a newer version. */
public final class UnreadableData extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public UnreadableData(String message) {
        super(message);
    }
}
