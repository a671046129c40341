package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import java.util.concurrent.CompletableFuture;

/** A request that waits for its answer. */
public record PendingRequest<Q>(Q request, CompletableFuture<Outcome<?>> response) {
    void reject(Fault fault, String detail) {
        response.complete(new Outcome.Rejected<>(fault, detail));
    }
}
