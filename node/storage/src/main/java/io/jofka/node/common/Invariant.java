package io.jofka.node.common;

import com.google.errorprone.annotations.FormatMethod;

/**
 * Checks of the node's own state, which are always enabled. A failure is an internal error: the owner of the state reports it
 * and does not carry out the step. What a client, another cluster or a store sends is never checked here; it gets an error of its own.
 */
public final class Invariant {
    private Invariant() {}

    @FormatMethod
    public static void check(boolean holds, String message, Object... arguments) {
        if (!holds) {
            throw new IllegalStateException(String.format(message, arguments));
        }
    }
}
