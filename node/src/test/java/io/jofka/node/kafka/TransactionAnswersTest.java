package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;

import io.jofka.node.common.Outcome;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.transactions.coordinator.TransactionSim;
import io.jofka.node.transactions.machine.TransactionHistories;
import io.jofka.node.transactions.machine.TransactionResponse;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

/**
 * Every answer of the transaction machine can be sent in every announced version: a field that a version lacks would close
 * the connection. {@code -Dseeds=} sets the number of simulated histories.
 */
final class TransactionAnswersTest {
    private static final int SEEDS = Integer.getInteger("seeds", 5);
    /** The other answers go to nodes only. */
    private static final Map<Class<?>, List<ApiKeys>> APIS = Map.of(
            TransactionResponse.Owner.class, List.of(ApiKeys.INIT_PRODUCER_ID, ApiKeys.END_TXN),
            TransactionResponse.Open.class, List.of(ApiKeys.ADD_PARTITIONS_TO_TXN, ApiKeys.ADD_OFFSETS_TO_TXN),
            TransactionResponse.Description.class, List.of(ApiKeys.DESCRIBE_TRANSACTIONS),
            TransactionResponse.Listing.class, List.of(ApiKeys.LIST_TRANSACTIONS));

    @Test
    void everyAnswerIsEncodedInEveryVersion() throws IOException {
        Set<Class<?>> seen = new HashSet<>();
        try (WholeKafkaNode node = new WholeKafkaNode()) {
            node.cluster.add("t", new UUID(1, 1), 200, Map.of());
            node.cluster.add(CoordinatorConfig.TOPIC, 3, Map.of());
            for (Outcome<?> outcome : outcomes()) {
                if (outcome instanceof Outcome.Ok<?>(Object response)) {
                    seen.add(response.getClass());
                    try (Wire wire = node.connect()) {
                        APIS.getOrDefault(response.getClass(), List.of())
                                .forEach(key ->
                                        versions(key).forEach(version -> send(node, wire, outcome, key, version)));
                    }
                } else {
                    seen.add(Outcome.Rejected.class);
                    sendRejection(node, outcome);
                }
            }
            assertThat("no handler failed", node.counter("jofka.kafka.faults"), is(0.0));
        }
        assertThat(seen, hasItems(APIS.keySet().toArray(Class<?>[]::new)));
        assertThat("some requests were refused", seen.contains(Outcome.Rejected.class), is(true));
    }

    /** Without repetitions; of refusals, only the fault is kept. */
    private static Set<Outcome<?>> outcomes() {
        Set<Outcome<?>> outcomes = new LinkedHashSet<>();
        Stream.concat(TransactionHistories.outcomes(SEEDS).stream(), TransactionSim.outcomes(SEEDS).stream())
                .forEach(outcome -> outcomes.add(
                        outcome instanceof Outcome.Rejected<?> rejected
                                ? new Outcome.Rejected<>(rejected.fault(), "refused")
                                : outcome));
        return outcomes;
    }

    /** Uses a connection for each request, because some refusals close it. */
    private static void sendRejection(WholeKafkaNode node, Outcome<?> rejection) throws IOException {
        for (ApiKeys key : APIS.values().stream().flatMap(List::stream).toList()) {
            for (short version : versions(key)) {
                try (Wire wire = node.connect()) {
                    send(node, wire, rejection, key, version);
                }
            }
        }
    }

    private static List<Short> versions(ApiKeys key) {
        return key.allVersions().stream()
                .filter(version -> version <= key.latestVersion(false))
                .toList();
    }

    private static void send(WholeKafkaNode node, Wire wire, Outcome<?> outcome, ApiKeys key, short version) {
        node.transactions.next.set(outcome);
        try {
            wire.call(key, version, request(key, version));
        } catch (IOException | RuntimeException e) {
            throw new AssertionError(key + " " + version + " cannot send " + outcome, e);
        }
        assertThat(key + " " + version + " asked the coordinator", node.transactions.next.get(), nullValue());
    }

    /** A valid request that makes one call to the coordinator. */
    private static ApiMessage request(ApiKeys key, short version) {
        return switch (key) {
            case INIT_PRODUCER_ID -> new InitProducerIdRequestData().setTransactionalId("x");
            case END_TXN -> new EndTxnRequestData().setTransactionalId("x");
            case ADD_OFFSETS_TO_TXN -> new AddOffsetsToTxnRequestData().setTransactionalId("x");
            case ADD_PARTITIONS_TO_TXN -> addPartitions(version);
            case DESCRIBE_TRANSACTIONS -> new DescribeTransactionsRequestData().setTransactionalIds(List.of("x"));
            default -> new ListTransactionsRequestData();
        };
    }

    private static ApiMessage addPartitions(short version) {
        var topic = new AddPartitionsToTxnTopic().setName("t").setPartitions(List.of(0));
        var request = new AddPartitionsToTxnRequestData();
        if (version < 4) {
            request.setV3AndBelowTransactionalId("x").v3AndBelowTopics().add(topic);
        } else {
            var transaction = new AddPartitionsToTxnTransaction().setTransactionalId("x");
            transaction.topics().add(topic);
            request.transactions().add(transaction);
        }
        return request;
    }
}
