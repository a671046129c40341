package io.jofka.api.batch;

import io.jofka.api.fault.Fault;

/**
 * Thrown by the readers if bytes violate the format or inflate beyond the limits. The message is a sentence for the
 * sender. There is no stack trace, so that rejecting hostile bytes stays cheap.
 */
public sealed class BadBatch extends RuntimeException permits MissingCodec {
    private static final long serialVersionUID = 1L;

    private final Fault fault;

    public BadBatch(Fault fault, String detail) {
        super(detail, null, false, false);
        this.fault = fault;
    }

    /**
     * The fault to report to the sender: {@code CORRUPT_BATCH}, {@code INVALID_RECORD}, {@code RECORD_LIST_TOO_LARGE}
     * and so on.
     */
    public Fault fault() {
        return fault;
    }

    /** Same as {@link #getMessage}, never null. */
    public String detail() {
        String message = getMessage();
        return message == null ? fault.title() : message;
    }

    static BadBatch corrupt(String detail) {
        return new BadBatch(Fault.CORRUPT_BATCH, detail);
    }

    static BadBatch invalid(String detail) {
        return new BadBatch(Fault.INVALID_RECORD, detail);
    }
}
