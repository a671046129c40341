package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.Transaction;
import io.jofka.sdk.Transactions;
import io.jofka.sdk.error.ProblemException;
import io.jofka.tests.Killable;
import io.jofka.tests.PageCode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.ReplayingProxy;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Transactions of the SDK, alone and in a loop that copies a topic while nodes are killed. */
class SdkTransactionsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String TOO_OLD = "message.timestamp.before.max.ms";
    private static final int RECORDS = 6_000;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.ofClass(() -> Killable.cluster(
            "sdk-transactions", 3, options -> options.withLongSessions().withProperty("jofka.groups.partitions", "6")));

    private final AtomicInteger failures = new AtomicInteger();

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
        try (TestNode node = TestNode.start("sdk-transactions");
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
    void readersSeeATransactionWhenItsCommitReturns() {
        TestCluster cluster = SHARED.get();
        cluster.createTopic("balances", 3, 3, Map.of());
        cluster.awaitInSync("balances", 3);
        // the coordinator is the client's node for at most one of them
        for (URI node : cluster.rest()) {
            try (JofkaClient client = JofkaClient.connect(node.toString());
                    Transactions<String, String> transactions = client.transactions("balances")) {
                for (int i = 0; i < 15; i++) {
                    String key = "account-" + i;
                    String value = node + " " + i;
                    assertThat(transactions.run(transaction -> transaction.send("balances", key, value)), is(true));
                    assertThat(client.latest("balances", key).map(ConsumerRecord::value), is(Optional.of(value)));
                }
            }
        }
    }

    @Test
    void aCommitSucceedsWhileAPartitionOfItsTransactionHasNoLeader() {
        try (TestCluster cluster = TestCluster.embedded("no-marker", 3);
                JofkaClient client = JofkaClient.connect(cluster.node(1).rest().toString());
                Transactions<String, String> transactions = client.transactions("orders")) {
            cluster.createTopicOn("single", List.of(3), Map.of());
            Transaction<String, String> transaction = transactions.begin();
            AtomicBoolean isStored = new AtomicBoolean();
            transaction.send(
                    new ProducerRecord<>("single", "k", "committed"), (stored, _) -> isStored.set(stored != null));
            Await.until(DEADLINE, "the record is stored", isStored::get);
            cluster.node(3).stop();
            transaction.commit();
            cluster.start(3);
            assertThat(read(client, "single", 1), is(Map.of("committed", 1)));
        }
    }

    @Test
    void afterAFailureTheConsumerReturnsTheSameRecords() {
        try (TestNode node = TestNode.start("sdk-rewind");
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

    /** The loop of docs/use/sdk.md as it is printed, but for the transactional id. The class has the variables that it uses. */
    private static Class<?> printedLoop(Path folder, String id) throws IOException, ClassNotFoundException {
        String loop = PageCode.after("docs/use/sdk.md", "## Transactions").replace("copier-1", id);
        return PageCode.compile(
                folder.resolve(id),
                "Loop",
                "import io.jofka.sdk.*; import java.time.*; import java.util.*; public class Loop { public static volatile boolean running = true; static String enrich(String value) { return value; } public static void run(JofkaClient client) {"
                        + loop + "}}");
    }

    /** Starts the loop again when its output has rejected a record, as a supervisor would. Any other exception is a failure. */
    private void supervise(Class<?> loop, String server, Background copiers) throws ReflectiveOperationException {
        while (copiers.running() && loop.getField("running").getBoolean(null)) {
            try (JofkaClient client = JofkaClient.connect(server)) {
                loop.getMethod("run", JofkaClient.class).invoke(null, client);
            } catch (InvocationTargetException e) {
                if (!(e.getCause() instanceof ProblemException problem && problem.is(Fault.INVALID_TIMESTAMP))) {
                    throw e;
                }
                failures.incrementAndGet();
            }
        }
    }

    @Test
    @Tag("cluster")
    void thePrintedLoopCopiesEachRecordOnceWhateverFails(@TempDir Path folder) throws Exception {
        TestCluster cluster = SHARED.get();
        List<Class<?>> loops = new ArrayList<>();
        try (JofkaClient client = JofkaClient.connect(
                        cluster.rest().stream().map(URI::toString).toArray(String[]::new));
                ReplayingProxy proxy = new ReplayingProxy(cluster.rest());
                Background copiers = new Background();
                Producer<String, String> producer = client.producer(
                        new ProducerConfig().linger(Duration.ofMillis(50)), Serde.text(), Serde.text());
                Consumer<String, String> output = reader(client, "check")) {
            cluster.createTopic("orders", 6, 3, Map.of("min.insync.replicas", "2"));
            cluster.createTopic("copy", 6, 3, Map.of("min.insync.replicas", "2", TOO_OLD, "0"));
            output.subscribe("copy");
            List<String> seen = new ArrayList<>();
            IntSupplier copied = () -> {
                output.poll(Duration.ofMillis(200)).forEach(one -> seen.add(one.value()));
                return seen.size();
            };
            int sent = 0;
            try {
                for (int node : cluster.ids()) {
                    Class<?> loop = printedLoop(folder, "copier-" + node);
                    loops.add(loop);
                    copiers.start("copier-" + node, () -> supervise(loop, proxy.address(), copiers));
                    int before = seen.size();
                    for (int i = 0; i < RECORDS / 3; i++, sent++) {
                        var _ = producer.send("orders", "k" + sent % 100, Integer.toString(sent));
                    }
                    copiers.await(DEADLINE, () -> "the work has failed", () -> failures.get() > 0);
                    client.admin().topics().updateConfigs("copy", Map.of(TOO_OLD, Long.MAX_VALUE));
                    copiers.await(DEADLINE, () -> "copying continues", () -> copied.getAsInt() > before);
                    cluster.kill(node);
                    producer.flush();
                    int during = sent;
                    copiers.await(
                            DEADLINE,
                            () -> seen.size() + " of " + during + " are copied without node " + node,
                            () -> copied.getAsInt() >= during);
                    cluster.start(node);
                    cluster.awaitInSync("copy", 3);
                    cluster.awaitInSync("__transaction_state", 3);
                }
            } finally {
                for (Class<?> loop : loops) {
                    loop.getField("running").setBoolean(null, false);
                }
            }
            copiers.finish();
            Map<String, Integer> all = read(client, "copy", RECORDS);
            assertThat(all.size(), is(RECORDS));
            assertThat("each once", all.values(), everyItem(is(1)));
        }
    }

    /** Gives a consumer that has returned the records "0" and "1", one of each partition. */
    private static Consumer<String, String> withTwoRecords(JofkaClient client, String name) {
        client.admin().topics().create(name, 2);
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            for (int i = 0; i < 2; i++) {
                producer.send(new ProducerRecord<>(name, i, null, null, "" + i, List.of()))
                        .join();
            }
        }
        Consumer<String, String> consumer = reader(client, name);
        consumer.subscribe(name);
        for (int count = 0; count < 2; ) {
            count += poll(consumer).size();
        }
        return consumer;
    }

    @Test
    void noOrderOfCallsLosesOrRepeatsRecords() {
        try (TestNode node = TestNode.start("sdk-orders");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Transactions<String, String> transactions = client.transactions("copy")) {
            client.admin().topics().create("out", 1);
            try (Consumer<String, String> consumer = withTwoRecords(client, "unnamed")) {
                transactions.run(Transaction::abort);
                assertThat(consumer.poll(Duration.ZERO), empty());
                assertThat(
                        "the records may have been dropped",
                        transactions.run(transaction -> transaction.offsets(consumer)),
                        is(false));
                assertThrows(
                        IllegalStateException.class,
                        () -> transactions.run(consumer, transaction -> transaction.send("out", "twice")));
                assertThat(poll(consumer), not(empty()));
            }
            try (Consumer<String, String> consumer = withTwoRecords(client, "repeated")) {
                transactions.run(Transaction::abort);
                assertThat(
                        "the same records, without a poll",
                        transactions.run(transaction -> transaction.offsets(consumer)),
                        is(true));
            }
            try (Consumer<String, String> consumer = withTwoRecords(client, "shared");
                    Consumer<String, String> second = reader(client, "shared")) {
                Transaction<String, String> open = transactions.begin(consumer);
                second.subscribe("shared");
                Await.until(
                        DEADLINE,
                        "a partition has moved",
                        () -> consumer.poll(Duration.ofMillis(50)).isEmpty()
                                && !second.poll(Duration.ofMillis(50)).isEmpty());
                assertThat(
                        assertThrows(ProblemException.class, open::commit).is(Fault.REBALANCE_IN_PROGRESS), is(true));
                open.abort();
                assertThat(poll(consumer), hasSize(1));
            }
        }
    }

    @Test
    void consumersThatStartWaitForPendingOffsets() {
        try (TestNode node = TestNode.start("sdk-pending");
                JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            withTwoRecords(client, "in").close();
            String cursor = "{\"cursor\":\""
                    + node.api()
                            .send("PUT", "/transactions/slow", BodyPublishers.noBody(), Map.of())
                            .json()
                            .get("cursor")
                            .asText()
                    + "\"";
            node.api()
                    .post(
                            "/transactions/slow/offsets",
                            cursor + ",\"group\":\"g\",\"offsets\":[{\"topic\":\"in\",\"partition\":0,\"offset\":1}]}")
                    .orFail();
            TopicPartition first = new TopicPartition("in", 0);
            try (Consumer<String, String> member = reader(client, "g");
                    Consumer<String, String> manual = reader(client, "g")) {
                member.subscribe("in");
                manual.assign(List.of(first, new TopicPartition("in", 1)));
                for (Consumer<String, String> consumer : List.of(member, manual)) {
                    assertThat(poll(consumer), contains("1"));
                }
                node.api().post("/transactions/slow/commit", cursor + "}").orFail();
                node.api()
                        .post("/topics/in/partitions/0/records", "{\"records\":[{\"value\":\"next\"}]}")
                        .orFail();
                for (Consumer<String, String> consumer : List.of(member, manual)) {
                    assertThat(poll(consumer), contains("next"));
                }
            }
        }
    }
}
