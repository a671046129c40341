package io.jofka.node.transactions.coordinator;

import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.coordinator.ShardRouter;
import io.jofka.node.coordinator.ShardedTopic;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends requests to the coordinator of their transactional id. Thread-safe. */
record RoutedTransactions(
        int self,
        ShardedTopic<TransactionRequest<?>, ?> shards,
        ShardRouter<TransactionRequest<?>> router,
        TransactionalProducers here,
        TransactionCalls calls,
        Clock clock)
        implements ClusterTransactions {
    /** A partition without a leader must not hold up a commit, which is final without its marker. */
    private static final int MARKERS_TIMEOUT_MS = 5_000;

    @Override
    @SuppressWarnings("unchecked") // a machine returns the answer type of the request
    public <A extends TransactionResponse> CompletableFuture<Outcome<A>> ask(
            TransactionRequest<A> request, int timeoutMs) {
        long began = clock.nanos();
        return router.ask(request, timeoutMs)
                .thenCompose(outcome -> request instanceof End end && end.commit() && outcome instanceof Outcome.Ok<?>
                        ? awaitMarkers(end, timeoutMs - TimeUnit.NANOSECONDS.toMillis(clock.nanos() - began))
                                .thenApply(_ -> (Outcome<A>) outcome)
                        : CompletableFuture.completedFuture((Outcome<A>) outcome));
    }

    /** Completes when readers see a committed transaction, or early enough for its caller to get the outcome. */
    private CompletableFuture<?> awaitMarkers(End end, long leftMs) {
        int timeoutMs = Math.clamp(leftMs / 2, 1, MARKERS_TIMEOUT_MS);
        return router.ask(new Describe(end.transactionalId(), true), timeoutMs);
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
    public CompletableFuture<TransactionAdmission.Response> admit(
            String group, TransactionAdmission.Producer producer) {
        return here.admit(group, producer);
    }

    @Override
    public OptionalInt coordinator(String transactionalId) {
        int node = shards.coordinator(transactionalId);
        return node < 0 ? OptionalInt.empty() : OptionalInt.of(node);
    }
}
