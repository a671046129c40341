package io.jofka.node.controller;

import io.jofka.node.access.Caller;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The client on whose behalf a thread changes the metadata. Changes without an author are those of nodes.
 *
 * @param protocol the protocol that the client uses
 */
public record ChangeAuthor(Caller caller, String protocol) {
    private static final ScopedValue<ChangeAuthor> CURRENT = ScopedValue.newInstance();

    /** Returns the author of the request that the calling thread handles. */
    public static Optional<ChangeAuthor> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** Handles a request of this client on the calling thread. */
    public <T> T call(Supplier<T> request) {
        return ScopedValue.where(CURRENT, this).call(request::get);
    }
}
