package io.jofka.node.groups.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.Listing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Combines the groups of several coordinators into one list. */
final class GroupListings {
    private GroupListings() {}

    static CompletableFuture<Outcome<Listing>> merged(List<CompletableFuture<Outcome<?>>> responses) {
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenApply(_ -> merge(responses));
    }

    private static Outcome<Listing> merge(List<CompletableFuture<Outcome<?>>> responses) {
        // while a coordinator moves, the old and the new node can both list its groups
        Map<String, Listed> all = new LinkedHashMap<>();
        for (CompletableFuture<Outcome<?>> response : responses) {
            switch (response.resultNow()) {
                case Outcome.Ok<?>(Listing listing) -> listing.groups().forEach(one -> all.put(one.group(), one));
                case Outcome.Ok<?> other -> throw new IllegalStateException("expected a listing, not " + other);
                case Outcome.Rejected<?>(Fault fault, String detail, String _) -> {
                    return new Outcome.Rejected<>(fault, detail);
                }
            }
        }
        return new Outcome.Ok<>(new Listing(List.copyOf(all.values())));
    }
}
