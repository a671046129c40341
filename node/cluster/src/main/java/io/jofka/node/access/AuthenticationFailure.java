package io.jofka.node.access;

import io.jofka.api.VisibleText;

/**
 * A login that was rejected. The message is for the log of the node: clients learn only that they are not
 * authenticated.
 */
public final class AuthenticationFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int MAX_REASON = 500;

    private final Kind kind;

    /** Whether another attempt can succeed. */
    public enum Kind {
        /** The credentials are wrong. */
        REJECTED,
        /** There were too many attempts. */
        THROTTLED,
        /** The credentials cannot be checked at the moment. */
        UNAVAILABLE
    }

    public AuthenticationFailure(String reason) {
        this(reason, Kind.REJECTED);
    }

    public AuthenticationFailure(String reason, Kind kind) {
        super(VisibleText.of(VisibleText.shortened(reason, MAX_REASON)), null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
