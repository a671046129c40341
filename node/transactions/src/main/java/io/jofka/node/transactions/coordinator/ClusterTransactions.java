package io.jofka.node.transactions.coordinator;

import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.common.Outcome;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * All transactional ids of the cluster, for every edge on every node: requests go to the coordinator, wherever it is, and
 * are repeated while it moves or ends the previous transaction. Futures never fail: errors are refusals, and every
 * request can be repeated after them. Thread-safe; never blocks.
 */
public interface ClusterTransactions {
    /** The answer to a commit waits until readers see the transaction, unless its markers take several seconds. */
    <A extends TransactionResponse> CompletableFuture<Outcome<A>> ask(TransactionRequest<A> request, int timeoutMs);

    /** Lists the transactional ids of all coordinators; rejected if one of them does not answer in time. */
    CompletableFuture<Outcome<Listing>> list(TransactionFilter filter, int timeoutMs);

    /** Adds a group to the open transaction, or asks whether it is part of it. */
    CompletableFuture<TransactionAdmission.Response> admit(String group, TransactionAdmission.Producer producer);

    /** The node that currently coordinates the transactional id, as far as this node knows. */
    OptionalInt coordinator(String transactionalId);
}
