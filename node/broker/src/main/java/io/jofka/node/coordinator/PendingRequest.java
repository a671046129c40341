package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import java.util.concurrent.CompletableFuture;

/** A request that waits for its answer. */
public record PendingRequest<Q>(Q request, CompletableFuture<Outcome<?>> answer) {
    void refuse(Fault fault, String detail) {
        answer.complete(new Outcome.Refused<>(fault, detail));
    }
}
