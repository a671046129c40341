package io.jofka.node.peer;

import java.util.concurrent.CompletableFuture;

/** A handler fails with this if its caller must get no response until {@link #end} completes or the call times out. */
final class NoResponseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<Void> end = new CompletableFuture<>();

    NoResponseException() {
        super("the response is dropped on purpose", null, false, false);
    }

    /** Completes when the fault ends or the call times out, whichever is first. */
    CompletableFuture<Void> end() {
        return end;
    }
}
