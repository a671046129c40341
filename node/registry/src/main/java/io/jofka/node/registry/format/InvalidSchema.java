package io.jofka.node.registry.format;

/** A schema cannot be used. The message names the place and the rule. Has no stack trace. */
public final class InvalidSchema extends RuntimeException {
    public InvalidSchema(String message) {
        super(message, null, false, false);
    }
}
