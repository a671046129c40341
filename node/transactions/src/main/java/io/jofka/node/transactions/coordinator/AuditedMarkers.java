package io.jofka.node.transactions.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.security.AuditedOffsets;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reports who ends hanging transactions. */
public final class AuditedMarkers implements TransactionalProducers {
    private final TransactionalProducers service;
    private final MetadataImages images;
    private final ChangeAudit audit;

    public AuditedMarkers(TransactionalProducers service, MetadataImages images, Consumer<ClientChange> audit) {
        this.service = service;
        this.images = images;
        this.audit = new ChangeAudit(audit);
    }

    @Override
    public CompletableFuture<ProduceOutcome> endHanging(TopicPartition partition, Marker marker, int timeoutMs) {
        return audit.report(
                "writeTransactionMarker",
                "partition " + AuditedOffsets.name(partition, images),
                "producerId=" + marker.producerId() + ",commit=" + marker.commit(),
                service.endHanging(partition, marker, timeoutMs),
                AuditedMarkers::fault);
    }

    private static Optional<Fault> fault(ProduceOutcome outcome) {
        return switch (outcome) {
            case ProduceOutcome.Appended _ -> Optional.empty();
            case ProduceOutcome.Rejected rejected -> Optional.of(rejected.fault());
            case ProduceOutcome.Unknown unknown -> Optional.of(unknown.fault());
        };
    }

    @Override
    public <A extends TransactionResponse> CompletableFuture<Outcome<A>> ask(
            TransactionRequest<A> request, int timeoutMs) {
        return service.ask(request, timeoutMs);
    }

    @Override
    public CompletableFuture<TransactionAdmission.Response> admit(
            String group, TransactionAdmission.Producer producer) {
        return service.admit(group, producer);
    }

    @Override
    public CompletableFuture<Outcome<Listing>> listHere(TransactionFilter filter, int timeoutMs) {
        return service.listHere(filter, timeoutMs);
    }

    @Override
    public CompletableFuture<ShardLocation> coordinator(String transactionalId, int timeoutMs) {
        return service.coordinator(transactionalId, timeoutMs);
    }
}
