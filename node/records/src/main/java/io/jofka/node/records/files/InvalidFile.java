package io.jofka.node.records.files;

import java.io.Serial;

/** The content of a file cannot be read. The message is a sentence for the user. Has no stack trace. */
final class InvalidFile extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    InvalidFile(String message) {
        super(message, null, false, false);
    }

    static void throwIf(boolean isInvalid, String message) {
        if (isInvalid) {
            throw new InvalidFile(message);
        }
    }
}
