package io.jofka.node.transactions.kafka;

import static io.jofka.node.access.AclOperation.DESCRIBE;
import static io.jofka.node.access.ResourceType.TOPIC;
import static io.jofka.node.access.ResourceType.TRANSACTIONAL_ID;
import static io.jofka.node.kafka.ApiRights.needs;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.kafka.GroupService;
import io.jofka.node.groups.machine.TopicPattern;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.kafka.handler.GroupErrors;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionResponse.Description;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import io.jofka.node.transactions.machine.TransactionState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** DescribeTransactions and ListTransactions (KIP-664): each node answers for the transactional ids it coordinates. */
record TransactionAdminHandlers(TransactionalProducers transactions, MetadataImages images, Clock clock) {
    private static final Map<TransactionState, String> NAMES = Map.of(
            TransactionState.EMPTY, "Empty",
            TransactionState.ONGOING, "Ongoing",
            TransactionState.PREPARE_COMMIT, "PrepareCommit",
            TransactionState.PREPARE_ABORT, "PrepareAbort",
            TransactionState.COMPLETE_COMMIT, "CompleteCommit",
            TransactionState.COMPLETE_ABORT, "CompleteAbort");

    /** Valid state filters in lower case, including the states that only Kafka has. */
    private static final Set<String> KNOWN = Stream.concat(
                    NAMES.values().stream(), Stream.of("Dead", "PrepareEpochFence"))
            .map(TransactionAdminHandlers::lowerCase)
            .collect(Collectors.toUnmodifiableSet());

    List<ServedApi<?>> all() {
        return List.of(
                new ServedApi<DescribeTransactionsRequestData>(
                        ApiKeys.DESCRIBE_TRANSACTIONS,
                        needs(TRANSACTIONAL_ID, DESCRIBE).and(TOPIC, DESCRIBE),
                        DescribeTransactionsRequestData::new,
                        this::describe,
                        ""),
                new ServedApi<ListTransactionsRequestData>(
                        ApiKeys.LIST_TRANSACTIONS,
                        needs(TRANSACTIONAL_ID, DESCRIBE),
                        ListTransactionsRequestData::new,
                        this::list,
                        ""));
    }

    private static String lowerCase(String state) {
        return state.toLowerCase(Locale.ROOT);
    }

    private HandlerReply describe(DescribeTransactionsRequestData request, RequestContext call) {
        return HandlerReply.combine(
                request.transactionalIds().stream()
                        .map(id -> describe(id, call))
                        .toList(),
                states -> new DescribeTransactionsResponseData().setTransactionStates(states));
    }

    private CompletableFuture<DescribeTransactionsResponseData.TransactionState> describe(
            String id, RequestContext call) {
        var state = new DescribeTransactionsResponseData.TransactionState().setTransactionalId(id);
        if (!call.permits(ResourceType.TRANSACTIONAL_ID, id)) {
            return CompletableFuture.completedFuture(
                    state.setErrorCode(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code()));
        }
        return transactions.ask(new Describe(id), GroupService.TIMEOUT_MS).thenApply(outcome -> switch (outcome) {
            case Outcome.Ok<Description>(Description found) -> fillDescription(state, found, call);
            case Outcome.Rejected<Description>(Fault fault, String _, String _) ->
                state.setErrorCode(GroupErrors.of(fault).code());
        });
    }

    private DescribeTransactionsResponseData.TransactionState fillDescription(
            DescribeTransactionsResponseData.TransactionState state, Description found, RequestContext call) {
        Head head = found.head();
        state.setTransactionState(NAMES.get(head.state()))
                .setTransactionTimeoutMs(head.timeoutMs())
                .setTransactionStartTimeMs(startTimeMs(head))
                .setProducerId(head.owner().id())
                .setProducerEpoch(head.owner().epoch());
        if (head.state().isOpen()) {
            for (TopicPartition partition : found.partitions()) {
                images.current()
                        .topic(partition.topicId())
                        .filter(topic -> call.isVisible(ResourceType.TOPIC, topic.name()))
                        .ifPresent(topic -> add(state, topic.name(), partition.partition()));
            }
            images.current()
                    .topic(CoordinatorConfig.TOPIC)
                    .filter(topic -> call.isVisible(ResourceType.TOPIC, topic.name()))
                    .ifPresent(topic -> found.groups().stream()
                            .map(group -> CoordinatorConfig.partitionOf(
                                    group, topic.partitions().size()))
                            .distinct()
                            .forEach(partition -> add(state, topic.name(), partition)));
        }
        return state;
    }

    /** When the newest transaction of the producer began, or -1. An abort without partitions begins when it ends. */
    private static long startTimeMs(Head head) {
        if (head.state() == TransactionState.EMPTY) {
            return -1;
        }
        return head.number() == 0 ? head.changedMs() : head.startedMs();
    }

    private static void add(DescribeTransactionsResponseData.TransactionState state, String topic, int partition) {
        TopicData data = state.topics().find(topic);
        if (data == null) {
            data = new TopicData().setTopic(topic);
            state.topics().add(data);
        }
        data.partitions().add(partition);
    }

    private HandlerReply list(ListTransactionsRequestData request, RequestContext call) {
        String expression = request.transactionalIdPattern() == null ? "" : request.transactionalIdPattern();
        Pattern pattern;
        try {
            pattern = TopicPattern.compile(expression);
        } catch (PatternSyntaxException invalid) {
            return new HandlerReply.Now(
                    new ListTransactionsResponseData().setErrorCode(Errors.INVALID_REGULAR_EXPRESSION.code()));
        }
        Set<String> states = request.stateFilters().stream()
                .map(TransactionAdminHandlers::lowerCase)
                .collect(Collectors.toSet());
        Set<Long> producers = Set.copyOf(request.producerIdFilters());
        long latestStart = request.durationFilter() < 0 ? Long.MAX_VALUE : clock.wallMs() - request.durationFilter();
        ListTransactionsResponseData response = new ListTransactionsResponseData()
                .setUnknownStateFilters(request.stateFilters().stream()
                        .filter(state -> !KNOWN.contains(lowerCase(state)))
                        .toList());
        return new HandlerReply.Later(transactions
                .listHere(TransactionFilter.ALL, GroupService.TIMEOUT_MS)
                .thenApply(outcome -> new HandlerReply.Now(
                        switch (outcome) {
                            case Outcome.Ok<Listing>(Listing listing) ->
                                response.setTransactionStates(listing.heads().stream()
                                        .filter(head -> states.isEmpty() || states.contains(lowerCase(name(head))))
                                        .filter(head -> producers.isEmpty()
                                                || producers.contains(
                                                        head.owner().id()))
                                        .filter(head ->
                                                request.durationFilter() < 0 || startTimeMs(head) <= latestStart)
                                        .filter(head -> expression.isEmpty() || pattern.matches(head.transactionalId()))
                                        .filter(head ->
                                                call.isVisible(ResourceType.TRANSACTIONAL_ID, head.transactionalId()))
                                        .map(TransactionAdminHandlers::toListEntry)
                                        .toList());
                            case Outcome.Rejected<Listing>(Fault fault, String _, String _) ->
                                response.setErrorCode(GroupErrors.of(fault).code());
                        })));
    }

    private static String name(Head head) {
        return NAMES.getOrDefault(head.state(), "");
    }

    private static ListTransactionsResponseData.TransactionState toListEntry(Head head) {
        return new ListTransactionsResponseData.TransactionState()
                .setTransactionalId(head.transactionalId())
                .setProducerId(head.owner().id())
                .setTransactionState(name(head));
    }
}
