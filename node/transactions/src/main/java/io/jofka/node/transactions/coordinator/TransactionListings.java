package io.jofka.node.transactions.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Combines the transactional ids of several coordinators into one list. */
final class TransactionListings {
    private TransactionListings() {}

    /** Rejected if one of the answers is. */
    static CompletableFuture<Outcome<Listing>> merged(
            List<? extends CompletableFuture<? extends Outcome<?>>> responses, TransactionFilter filter) {
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenApply(_ -> {
                    List<Head> all = new ArrayList<>();
                    for (CompletableFuture<? extends Outcome<?>> response : responses) {
                        Outcome<?> outcome = response.resultNow();
                        if (outcome instanceof Outcome.Rejected<?>(Fault fault, String detail, String _)) {
                            return new Outcome.Rejected<>(fault, detail);
                        }
                        if (outcome instanceof Outcome.Ok<?>(Listing(List<Head> heads))) {
                            heads.stream().filter(filter::matches).forEach(all::add);
                        }
                    }
                    return new Outcome.Ok<>(new Listing(all));
                });
    }
}
