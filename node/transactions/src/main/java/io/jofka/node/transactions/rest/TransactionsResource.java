package io.jofka.node.transactions.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.model.TransactionPage;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Clock;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.rest.ApiNames;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import io.jofka.node.transactions.coordinator.ClusterTransactions;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionState;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The transactional ids of all producers. */
@Singleton
@Path("/transactions")
@Produces(MediaType.APPLICATION_JSON)
public final class TransactionsResource {
    static final int MAX_ID = 1_000;

    private final ClusterTransactions transactions;
    private final TransactionViews views;
    private final Clock clock;

    @Inject
    TransactionsResource(Platform platform, ClusterTransactions transactions) {
        this.transactions = transactions;
        this.views = new TransactionViews(transactions, platform.images());
        this.clock = platform.clock();
    }

    @GET
    public TransactionPage list(
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken,
            @QueryParam("state") @DefaultValue("") String state,
            @QueryParam("idPrefix") @DefaultValue("") String idPrefix,
            @QueryParam("olderThanMs") @Nullable Long olderThanMs) {
        Paging paging = Paging.of(limit, pageToken);
        TransactionFilter filter = new TransactionFilter(
                states(state), idPrefix, olderThanMs == null ? Long.MAX_VALUE : clock.wallMs() - olderThanMs);
        CallerAccess access = CallerAccess.current();
        access.requireLoginForList(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID);
        List<Head> all =
                valueOrThrow(GroupCalls.await(transactions.list(filter, GroupCalls.RETRY_TIMEOUT_MS), 0))
                        .heads()
                        .stream()
                        .filter(head -> access.isVisible(
                                AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, head.transactionalId()))
                        .sorted(Comparator.comparing(Head::transactionalId))
                        .toList();
        Paging.Slice<Head> slice = paging.byText(all, Head::transactionalId);
        return new TransactionPage(
                slice.map(views::summary), slice.nextPageToken().orElse(null), slice.total());
    }

    private static Set<TransactionState> states(String words) {
        Set<TransactionState> states = EnumSet.noneOf(TransactionState.class);
        for (String word : words.isEmpty() ? new String[0] : words.split(",", -1)) {
            states.add(EnumSet.allOf(TransactionState.class).stream()
                    .filter(state -> ApiNames.of(state).equals(word))
                    .findFirst()
                    .orElseThrow(() -> ProblemException.parameter(
                            "state",
                            "'state' must be one of "
                                    + EnumSet.allOf(TransactionState.class).stream()
                                            .map(ApiNames::of)
                                            .collect(Collectors.joining(", "))
                                    + ".")));
        }
        return states;
    }
}
