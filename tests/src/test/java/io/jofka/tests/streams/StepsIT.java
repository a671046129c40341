package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.streams.KeyedStream;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Steps that use threads or topics of their own, on a real node. */
class StepsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int ORDERS = 200;
    private static final long CALL_NANOS = Duration.ofMillis(50).toNanos();

    private static Topic<String, String> topic(JofkaClient client, String name, int partitions) {
        client.admin().topics().create(name, partitions);
        return Topic.of(name, Serde.text(), Serde.text());
    }

    private static void await(JofkaClient client, Topic<String, String> topic, String name, Map<String, String> all) {
        try (Latest<String, String> latest = new Latest<>(client, topic, name)) {
            Await.until(
                    DEADLINE,
                    () -> name + " has " + latest.read(),
                    () -> latest.read().equals(all));
        }
    }

    @Test
    void callsGlobalTablesAndJoinsOfStreams() {
        Path scratch = Folders.temporary("steps");
        try (TestNode node = TestNode.start("steps");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            Topic<String, String> orders = topic(client, "orders", 2);
            Topic<String, String> payments = topic(client, "payments", 2);
            Topic<String, String> countries = topic(client, "countries", 3);
            Topic<String, String> out = topic(client, "paid", 1);
            producer.send("countries", "de", "Germany").join();
            producer.send("countries", "fr", "France").join();
            Map<String, String> expected = new TreeMap<>();
            for (int i = 0; i < ORDERS; i++) {
                String country = i % 2 == 0 ? "de" : "fr";
                var _ = producer.send("orders", "o" + i, country);
                var _ = producer.send("payments", "o" + i, "paid");
                expected.put("o" + i, country + " paid " + (i % 2 == 0 ? "Germany" : "France"));
            }
            producer.flush();
            Topology topology = new Topology("steps");
            KeyedStream<String, String> paid = topology.stream(payments);
            AtomicInteger running = new AtomicInteger();
            AtomicInteger most = new AtomicInteger();
            topology.stream(orders)
                    .call(50, order -> {
                        most.accumulateAndGet(running.incrementAndGet(), Math::max);
                        LockSupport.parkNanos(CALL_NANOS);
                        running.decrementAndGet();
                        return order;
                    })
                    .join("pairs", Serde.text(), paid, Serde.text(), Duration.ofMinutes(5), (a, b) -> a + " " + b)
                    .join(
                            topology.globalTable(countries),
                            pair -> pair.substring(0, 2),
                            (pair, country) -> pair + " " + country)
                    .to(out);
            try (Streams app = Streams.start(client, topology, new StreamsConfig().dir(scratch))) {
                assertThat(app.awaitReady(DEADLINE), is(true));
                await(client, out, "paid", expected);
                assertThat("calls at the same time", most.get(), greaterThan(5));
                producer.send("countries", "de", "Deutschland").join();
                expected.put("o0", "de paid Deutschland");
                try (Latest<String, String> latest = new Latest<>(client, out, "paid")) {
                    // changes of a global table are not ordered with the records of a stream
                    Await.until(DEADLINE, () -> "paid has " + latest.read(), () -> {
                        producer.send("orders", "o0", "de").join();
                        return latest.read().equals(expected);
                    });
                }
            }
        } finally {
            Folders.delete(scratch);
        }
    }

    @Test
    void rowsFindThoseThatTheyName() {
        Path scratch = Folders.temporary("foreign");
        try (TestNode node = TestNode.start("foreign");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            Topic<String, String> orders = topic(client, "orders", 3);
            Topic<String, String> customers = topic(client, "customers", 3);
            Topic<String, String> out = topic(client, "rich", 1);
            Topology topology = new Topology("rich-orders");
            topology.table(orders)
                    .join(
                            "customer-of-order",
                            topology.table(customers),
                            order -> order.substring(0, 1),
                            Serde.text(),
                            (order, customer) -> order + " " + customer)
                    .to(out);
            try (Streams app = Streams.start(client, topology, new StreamsConfig().dir(scratch))) {
                assertThat(app.awaitReady(DEADLINE), is(true));
                producer.send("orders", "1", "a1").join();
                producer.send("orders", "2", "b2").join();
                producer.send("customers", "a", "Ann").join();
                await(client, out, "rich", Map.of("1", "a1 Ann"));
                producer.send("customers", "b", "Bob").join();
                producer.send("orders", "1", "b3").join();
                await(client, out, "rich", Map.of("1", "b3 Bob", "2", "b2 Bob"));
            }
        } finally {
            Folders.delete(scratch);
        }
    }
}
