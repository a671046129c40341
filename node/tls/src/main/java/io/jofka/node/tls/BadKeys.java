package io.jofka.node.tls;

import java.io.Serial;

/** Why keys or certificates cannot be used, as a message for the operator that names the file. */
public final class BadKeys extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    BadKeys(String message) {
        super(message);
    }
}
