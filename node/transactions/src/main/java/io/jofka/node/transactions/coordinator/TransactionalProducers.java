package io.jofka.node.transactions.coordinator;

import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import java.util.concurrent.CompletableFuture;

/**
 * Transactional ids, for the Kafka protocol: its clients connect to the coordinator. Futures never fail: errors are
 * refusals. Thread-safe; never blocks.
 */
public interface TransactionalProducers {
    /** Asks the coordinator, if it is this node; {@code NOT_COORDINATOR} otherwise. */
    <A extends TransactionResponse> CompletableFuture<Outcome<A>> ask(TransactionRequest<A> request, int timeoutMs);

    /**
     * Asks the coordinator, wherever it is, whether the open transaction includes a group.
     *
     * @param producer whether the group is to be added, see {@link TransactionAdmission.Producer#adds}
     */
    CompletableFuture<TransactionAdmission.Response> admit(String group, TransactionAdmission.Producer producer);

    /** The transactional ids that this node coordinates: Kafka's tools ask every node. */
    CompletableFuture<Outcome<Listing>> listHere(TransactionFilter filter, int timeoutMs);

    /**
     * Ends a transaction that is open in a partition which this node leads, although no coordinator knows it. Rejected
     * with {@code INVALID_TXN_STATE} if one does.
     */
    CompletableFuture<ProduceOutcome> endHanging(TopicPartition partition, Marker marker, int timeoutMs);

    /** Finds the current coordinator of the transactional id. Creates its topic on first use. */
    CompletableFuture<ShardLocation> coordinator(String transactionalId, int timeoutMs);
}
