package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Transaction;
import io.jofka.sdk.Transactions;
import io.jofka.sdk.error.ProblemException;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Transactions of the SDK, alone and in a loop that copies a topic while nodes are killed. */
class SdkTransactionsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int RECORDS = 6_000;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final AtomicInteger copied = new AtomicInteger();

    private static Consumer<String, String> reader(JofkaClient client, String group) {
        return client.consumer(new ConsumerConfig(group).autoCommit(false), Serde.text(), Serde.text());
    }

    /** The values that committed readers see, and how often. */
    private static Map<String, Integer> read(JofkaClient client, String topic, int expected) {
        Map<String, Integer> seen = new HashMap<>();
        try (Consumer<String, String> consumer = reader(client, "check-" + System.nanoTime())) {
            consumer.subscribe(topic);
            Await.until(DEADLINE, () -> "all are read; " + seen.size() + " were", () -> {
                consumer.poll(Duration.ofMillis(500)).forEach(one -> seen.merge(one.value(), 1, Integer::sum));
                return seen.size() >= expected;
            });
            // what is there twice may come last
            consumer.poll(Duration.ofSeconds(1)).forEach(one -> seen.merge(one.value(), 1, Integer::sum));
        }
        return seen;
    }

    @Test
    void aTransactionIsVisibleAsAWholeOrNotAtAll() {
        try (NodeProcess node = NodeProcess.start("sdk-transactions");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Transactions<String, String> transactions = client.transactions("billing")) {
            client.admin().topics().create("a", 2);
            client.admin().topics().create("b", 2);
            Transaction<String, String> aborted = transactions.begin();
            aborted.send("a", "k", "aborted");
            aborted.abort();
            IllegalStateException own = assertThrows(
                    IllegalStateException.class,
                    () -> transactions.run(transaction -> {
                        transaction.send("a", "k", "failed");
                        throw new IllegalStateException("the work fails");
                    }));
            assertThat(own.getMessage(), is("the work fails"));
            assertThat(transactions.run(_ -> {}), is(true));
            assertThat(
                    transactions.run(transaction -> {
                        transaction.send("a", "k", "committed");
                        transaction.send("b", "k", "committed");
                    }),
                    is(true));
            assertThat(read(client, "a", 1), is(Map.of("committed", 1)));
            assertThat(read(client, "b", 1), is(Map.of("committed", 1)));

            try (Transactions<String, String> successor = client.transactions("billing")) {
                ProblemException fenced = assertThrows(
                        ProblemException.class,
                        () -> transactions.run(transaction -> transaction.send("a", "k", "fenced")));
                assertThat(fenced.is(Fault.FENCED_TRANSACTIONAL_ID), is(true));
                assertThat(successor.run(transaction -> transaction.send("a", "k", "next")), is(true));
            }
            assertThat(read(client, "a", 2), is(Map.of("committed", 1, "next", 1)));
        }
    }

    @Test
    void afterAFailureTheConsumerReturnsTheSameRecords() {
        try (NodeProcess node = NodeProcess.start("sdk-rewind");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Transactions<String, String> transactions = client.transactions("copy");
                Consumer<String, String> consumer = reader(client, "copiers")) {
            client.admin().topics().create("in", 1);
            client.admin().topics().create("out", 1);
            try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
                producer.send("in", "1").join();
                producer.send("in", "2").join();
            }
            consumer.subscribe("in");
            List<String> first = poll(consumer);
            Transaction<String, String> transaction = transactions.begin();
            transaction.offsets(consumer);
            first.forEach(value -> transaction.send("out", value));
            transaction.abort();
            assertThat(poll(consumer).subList(0, first.size()), is(first));
            try (Transactions<String, String> successor = client.transactions("copy")) {
                assertThrows(
                        ProblemException.class,
                        () -> transactions.run(fenced -> {
                            fenced.offsets(consumer);
                            fenced.send("out", "fenced");
                        }));
                List<String> again = poll(consumer);
                assertThat("also after another process took over", again.subList(0, first.size()), is(first));
                successor.run(next -> {
                    next.offsets(consumer);
                    again.forEach(value -> next.send("out", value));
                });
                assertThat(read(client, "out", again.size()).values(), everyItem(is(1)));
                Await.until(
                        DEADLINE,
                        "the offset is committed",
                        () -> consumer.committed().values().stream().anyMatch(offset -> offset == again.size()));
            }
        }
    }

    private static List<String> poll(Consumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        Await.until(DEADLINE, "records", () -> {
            consumer.poll(Duration.ofSeconds(1)).stream()
                    .map(ConsumerRecord::value)
                    .forEach(values::add);
            return !values.isEmpty();
        });
        return values;
    }

    /** The SDK overcomes the loss of a node by itself, so any exception is a failure. */
    private void copy(JofkaClient client, String id, Background copiers) {
        try (Transactions<String, String> transactions = client.transactions(id);
                Consumer<String, String> consumer = reader(client, "copiers")) {
            consumer.subscribe("source");
            while (copiers.running()) {
                List<ConsumerRecord<String, String>> records = consumer.poll(Duration.ofMillis(200));
                if (!records.isEmpty()
                        && transactions.run(transaction -> {
                            transaction.offsets(consumer);
                            records.forEach(one -> transaction.send("copy", one.key(), one.value()));
                        })) {
                    copied.addAndGet(records.size());
                }
            }
        }
    }

    @Test
    @Tag("cluster")
    void eachRecordIsCopiedOnceWhileNodesAreKilled() throws Exception {
        TestCluster cluster = SHARED.get();
        try (JofkaClient client = JofkaClient.connect(
                        cluster.rest().stream().map(URI::toString).toArray(String[]::new));
                Background copiers = new Background()) {
            cluster.createTopic("source", 6, 3, Map.of("min.insync.replicas", "2"));
            cluster.createTopic("copy", 6, 3, Map.of("min.insync.replicas", "2"));

            for (String id : List.of("copier-1", "copier-2")) {
                copiers.start(id, () -> copy(client, id, copiers));
            }
            try (Producer<String, String> producer =
                    client.producer(new ProducerConfig().linger(Duration.ofMillis(50)), Serde.text(), Serde.text())) {
                int sent = 0;
                for (int node : cluster.ids()) {
                    int before = copied.get();
                    for (int i = 0; i < RECORDS / 3; i++, sent++) {
                        var _ = producer.send("source", "k" + sent % 100, Integer.toString(sent));
                    }
                    copiers.await(DEADLINE, () -> "copying goes on", () -> copied.get() > before);
                    cluster.node(node).kill();
                    producer.flush();
                    int during = sent;
                    copiers.await(
                            DEADLINE,
                            () -> copied.get() + " of " + during + " are copied without node " + node,
                            () -> copied.get() >= during);
                    cluster.start(node);
                    cluster.awaitInSync("copy", 3);
                    cluster.awaitInSync("__transaction_state", 3);
                }
            }
            Map<String, Integer> seen = read(client, "copy", RECORDS);
            copiers.finish();
            assertThat(seen.size(), is(RECORDS));
            assertThat("each once", seen.values(), everyItem(is(1)));
        }
    }
}
