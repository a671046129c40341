package io.jofka.node.records.files;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Problem;
import java.io.Serial;

/** The content of a file cannot be read. The message is a sentence for the user. Has no stack trace. */
final class InvalidFile extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String[] suggestions;

    /** @param suggestions see {@link Problem#suggest} */
    InvalidFile(String message, String... suggestions) {
        super(message, null, false, false);
        this.suggestions = suggestions;
    }

    static void throwIf(boolean isInvalid, String message, String... suggestions) {
        if (isInvalid) {
            throw new InvalidFile(message, suggestions);
        }
    }

    Problem problem() {
        return Problem.of(Fault.INVALID_BODY, String.valueOf(getMessage())).suggest(suggestions);
    }
}
