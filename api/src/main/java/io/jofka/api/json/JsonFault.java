package io.jofka.api.json;

import java.io.Serial;

/** The input is not valid JSON (RFC 8259) or exceeds a limit. Thrown only by the scanner; has no stack trace. */
public final class JsonFault extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final int position;

    /**
     * @param message may be shown to clients
     * @param position byte offset from the start of the scanned range
     */
    public JsonFault(String message, int position) {
        super(message, null, false, false);
        this.position = position;
    }

    /** Byte offset of the fault from the start of the scanned range. */
    public int position() {
        return position;
    }
}
