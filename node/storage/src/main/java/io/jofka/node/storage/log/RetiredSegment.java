package io.jofka.node.storage.log;

import java.io.Serial;

/** Thrown to a reader whose segment was deleted or replaced; the reader gets the log's list of segments again. */
final class RetiredSegment extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    RetiredSegment() {
        super("retired", null, false, false);
    }
}
