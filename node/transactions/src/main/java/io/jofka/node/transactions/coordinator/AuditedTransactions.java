package io.jofka.node.transactions.coordinator;

import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reports who aborts transactions of others. */
public final class AuditedTransactions implements ClusterTransactions {
    private final ClusterTransactions service;
    private final ChangeAudit audit;

    public AuditedTransactions(ClusterTransactions service, Consumer<ClientChange> audit) {
        this.service = service;
        this.audit = new ChangeAudit(audit);
    }

    @Override
    public <A extends TransactionResponse> CompletableFuture<Outcome<A>> ask(
            TransactionRequest<A> request, int timeoutMs) {
        CompletableFuture<Outcome<A>> response = service.ask(request, timeoutMs);
        return request instanceof TransactionRequest.Abort abort && !abort.dryRun()
                ? audit.report(
                        "abortTransaction",
                        "transactional id " + abort.transactionalId(),
                        "",
                        response,
                        ChangeAudit::fault)
                : response;
    }

    @Override
    public CompletableFuture<Outcome<Listing>> list(TransactionFilter filter, int timeoutMs) {
        return service.list(filter, timeoutMs);
    }

    @Override
    public CompletableFuture<TransactionAdmission.Response> admit(
            String group, TransactionAdmission.Producer producer) {
        return service.admit(group, producer);
    }

    @Override
    public OptionalInt coordinator(String transactionalId) {
        return service.coordinator(transactionalId);
    }
}
