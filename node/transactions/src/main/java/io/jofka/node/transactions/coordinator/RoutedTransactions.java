package io.jofka.node.transactions.coordinator;

import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.common.Outcome;
import io.jofka.node.coordinator.ShardRouter;
import io.jofka.node.coordinator.ShardedTopic;
import io.jofka.node.transactions.machine.TransactionAnswer;
import io.jofka.node.transactions.machine.TransactionAnswer.Listing;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** Sends requests to the coordinator of their transactional id. Thread-safe. */
record RoutedTransactions(
        int self,
        ShardedTopic<TransactionRequest<?>, ?> shards,
        ShardRouter<TransactionRequest<?>> router,
        TransactionalProducers here,
        TransactionCalls calls)
        implements ClusterTransactions {
    @Override
    @SuppressWarnings("unchecked") // a machine returns the answer type of the request
    public <A extends TransactionAnswer> CompletableFuture<Outcome<A>> ask(
            TransactionRequest<A> request, int timeoutMs) {
        return router.ask(request, timeoutMs).thenApply(outcome -> (Outcome<A>) outcome);
    }

    @Override
    public CompletableFuture<Outcome<Listing>> list(TransactionFilter filter, int timeoutMs) {
        return TransactionListings.merged(
                shards.askCoordinators((leader, _) -> (leader == self
                                ? here.listHere(filter, timeoutMs)
                                : calls.list(leader, filter, timeoutMs))
                        .thenApply(listing -> listing)),
                filter);
    }

    @Override
    public CompletableFuture<TransactionAdmission.Answer> admit(String group, TransactionAdmission.Producer producer) {
        return here.admit(group, producer);
    }

    @Override
    public OptionalInt coordinator(String transactionalId) {
        int node = shards.coordinator(transactionalId);
        return node < 0 ? OptionalInt.empty() : OptionalInt.of(node);
    }
}
