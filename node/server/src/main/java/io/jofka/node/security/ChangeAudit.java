package io.jofka.node.security;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.controller.ClientChange;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reports what a client changes, with the result. What nodes do by themselves is not reported. */
public record ChangeAudit(Consumer<ClientChange> log) {
    /** Call on the thread of the client's request. */
    public <O> CompletableFuture<O> report(
            String operation,
            String resource,
            String details,
            CompletableFuture<O> change,
            Function<O, Optional<Fault>> fault) {
        return ChangeAuthor.current()
                .map(author -> change.whenComplete((outcome, _) -> log.accept(new ClientChange(
                        author,
                        operation,
                        resource,
                        details,
                        outcome == null
                                ? Fault.INTERNAL.name()
                                : fault.apply(outcome).map(Fault::name).orElse(ClientChange.OK)))))
                .orElse(change);
    }

    public static Optional<Fault> fault(Outcome<?> outcome) {
        return outcome instanceof Outcome.Rejected<?> rejected ? Optional.of(rejected.fault()) : Optional.empty();
    }
}
