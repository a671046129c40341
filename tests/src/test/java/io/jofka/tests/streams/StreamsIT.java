package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.model.TopicPatch;
import io.jofka.api.model.TopicSpec;
import io.jofka.examples.streams.EnrichOrders;
import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import io.jofka.streams.Errors;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.StreamsException;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Applications in the process of the test, on one node. */
class StreamsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static JofkaClient client;

    @SuppressWarnings("NullAway.Init")
    private static Producer<String, String> producer;

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @BeforeAll
    static void start() {
        scratch = Folders.temporary("streams");
        node = TestNode.start("streams");
        client = JofkaClient.connect(node.rest().toString());
        producer = client.producer(Serde.text(), Serde.text());
    }

    @AfterAll
    static void stop() {
        producer.close();
        client.close();
        node.close();
        Folders.delete(scratch);
    }

    private static Topic<String, String> topic(String name, int partitions) {
        client.admin().topics().create(name, partitions);
        return Topic.of(name, Serde.text(), Serde.text());
    }

    private static Topology counting(String application, Topic<String, String> from, String to) {
        client.admin().topics().createIfAbsent(to, 1);
        Topology topology = new Topology(application);
        topology.stream(from).count("count").to(Topic.of(to, Serde.text(), Serde.int64()));
        return topology;
    }

    private static StreamsConfig folder(String name) {
        return new StreamsConfig().dir(scratch.resolve(name));
    }

    private static <V> void awaitLatest(String topic, Serde<V> values, Map<String, V> expected) {
        try (Latest<String, V> latest = new Latest<>(client, Topic.of(topic, Serde.text(), values), topic)) {
            Await.until(
                    DEADLINE,
                    () -> topic + " has " + latest.read(),
                    () -> latest.read().equals(expected));
        }
    }

    @Test
    void anOrderFindsItsCustomer() {
        topic("orders", 3);
        topic("customers", 3);
        topic("rich-orders", 1);
        producer.send("customers", "17", "Ada").join();
        try (Streams app = Streams.start(client, EnrichOrders.topology(), folder("rich"))) {
            assertThat(app.awaitReady(DEADLINE), is(true));
            producer.send("orders", "17,9.50").join();
            producer.send("orders", "18,1.00").join();
            awaitLatest("rich-orders", Serde.text(), Map.of("17", "17,9.50,Ada", "18", "18,1.00,unknown"));
        }
    }

    @Test
    void aStateGoesOnWithAndWithoutItsFiles() {
        Topic<String, String> in = topic("visits", 2);
        for (int start = 1; start <= 3; start++) {
            producer.send("visits", "a", "x").join();
            producer.send("visits", "b", "x").join();
            // the third start has other files, as on a new machine
            try (Streams app =
                    Streams.start(client, counting("visits-app", in, "visit-counts"), folder("v" + start / 3))) {
                awaitLatest("visit-counts", Serde.int64(), Map.of("a", (long) start, "b", (long) start));
                assertThat(app.awaitReady(DEADLINE), is(true));
            }
        }
    }

    @Test
    void aMemberWithItsFilesReadsNoRowAgain() {
        Topic<String, String> in = topic("stays", 1);
        Topology topology = counting("stays-app", in, "stay-counts");
        Map<String, Long> expected = new HashMap<>();
        try (Streams app = Streams.start(client, topology, folder("stays"))) {
            for (int i = 0; i < 500; i++) {
                producer.send("stays", "k" + i, "x").join();
                expected.put("k" + i, 1L);
            }
            awaitLatest("stay-counts", Serde.int64(), expected);
            assertThat(app.awaitReady(DEADLINE), is(true));
        }
        Map<Meter, Long> counts = new ConcurrentHashMap<>();
        ClientMetrics metrics = new ClientMetrics() {
            @Override
            public void count(Meter counter, long amount) {
                counts.merge(counter, amount, Long::sum);
            }

            @Override
            public void time(Meter timer, long nanos) {
                counts.merge(timer, 1L, Long::sum);
            }
        };
        try (JofkaClient counted =
                        new JofkaClient(ClientConfig.of(node.rest().toString()).metrics(metrics));
                Streams app = Streams.start(counted, topology, folder("stays"))) {
            assertThat(app.awaitReady(DEADLINE), is(true));
            assertThat("records read: " + counts, counts.getOrDefault(Meter.RECORDS_READ, 0L), lessThan(10L));
            producer.send("stays", "k0", "x").join();
            expected.put("k0", 2L);
            awaitLatest("stay-counts", Serde.int64(), expected);
        }
        assertThat(counts, hasEntry(Meter.STREAMS_MOVES, 1L));
        assertThat(counts, hasEntry(Meter.STREAMS_RESTORE, 1L));
        assertThat(counts.getOrDefault(Meter.STREAMS_COMMIT, 0L), greaterThan(0L));
    }

    /** Such as by hand, or by a retention that somebody has set for the state topic. */
    @Test
    void aMemberThatLacksDeletedRowsDoesNotCountWithoutThem() {
        Topic<String, String> in = topic("votes", 1);
        Topology topology = counting("votes-app", in, "vote-counts");
        for (long start = 1; start <= 2; start++) {
            producer.send("votes", "a", "x").join();
            try (Streams app = Streams.start(client, topology, folder("votes"))) {
                awaitLatest("vote-counts", Serde.int64(), Map.of("a", start));
                assertThat(app.awaitReady(DEADLINE), is(true));
            }
            // the files of the member have what is deleted here, which a topic that is only compacted would refuse
            TopicPatch alsoDeleted = new TopicPatch(null, Map.of("cleanup.policy", List.of("compact", "delete")));
            client.admin().topics().update("votes-app.state", alsoDeleted);
            client.admin().topics().truncate("votes-app.state", 0, 1);
        }
        for (int attempt = 1; attempt <= 2; attempt++) {
            try (Streams app =
                    Streams.start(client, topology, folder("no-votes").standby(1))) {
                StreamsException why = assertThrows(StreamsException.class, app::join);
                assertThat(
                        why.getMessage(),
                        containsString("The records of votes-app.state-0 before offset 1 were deleted"));
            }
        }
        producer.send("votes", "a", "x").join();
        try (Streams app = Streams.start(client, topology, folder("votes"))) {
            awaitLatest("vote-counts", Serde.int64(), Map.of("a", 3L));
            assertThat(app.awaitReady(DEADLINE), is(true));
        }
    }

    @Test
    void theTopicsOfAnApplicationAreAsSafeAsThoseThatItReads() {
        client.admin()
                .topics()
                .create(new TopicSpec("safe", 1, 1, null, Map.of("durability", "forced", "retention.ms", 1_000_000)));
        Topology topology = counting("safe-app", Topic.of("safe", Serde.text(), Serde.text()), "safe-counts");
        try (Streams app = Streams.start(client, topology, folder("safe"))) {
            assertThat(app.awaitReady(DEADLINE), is(true));
            Map<String, String> configs =
                    client.admin().topics().get("safe-app.state").configs();
            assertThat(configs, hasEntry("durability", "forced"));
            assertThat(configs, not(hasKey("retention.ms")));
            assertThat(
                    client.admin().topics().get("safe-app.errors").configs(), hasEntry("retention.ms", "2592000000"));
        }
    }

    /** Sizes of the rows of each task in the folder of a member. */
    private static List<Long> rows(String folder) {
        try (Stream<Path> files = Files.walk(scratch.resolve(folder))) {
            return files.filter(file -> file.endsWith("1.rows"))
                    .map(file -> file.toFile().length())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    @Test
    void aMemberHasCopiesOfWhatItWouldInherit() {
        Topic<String, String> in = topic("steps", 4);
        Topology topology = counting("steps-app", in, "step-counts");
        Map<String, Long> expected = new HashMap<>();
        Streams first = Streams.start(client, topology, folder("one").standby(1));
        try {
            for (int i = 0; i < 400; i++) {
                producer.send("steps", "k" + i, "x").join();
                expected.put("k" + i, 1L);
            }
            awaitLatest("step-counts", Serde.int64(), expected);
            assertThat(first.awaitReady(DEADLINE), is(true));
            try (Streams second = Streams.start(client, topology, folder("two").standby(1))) {
                assertThat(second.awaitReady(DEADLINE), is(true));
                producer.send("steps", "k0", "x").join();
                expected.put("k0", 2L);
                awaitLatest("step-counts", Serde.int64(), expected);
                Await.until(
                        DEADLINE,
                        () -> "rows of all tasks at the second member: " + rows("two"),
                        () -> rows("two").stream().filter(size -> size > 1000).count() == 4);
                first.close();
                for (int i = 0; i < 400; i += 40) {
                    producer.send("steps", "k" + i, "x").join();
                    expected.merge("k" + i, 1L, Long::sum);
                }
                awaitLatest("step-counts", Serde.int64(), expected);
            }
        } finally {
            first.close();
        }
    }

    @Test
    void aMemberThatIsClosedHandsItsTasksOver() {
        Topic<String, String> in = topic("clicks", 4);
        Topology topology = counting("clicks-app", in, "click-counts");
        try (Streams stays = Streams.start(client, topology, folder("shared"))) {
            assertThat(stays.awaitReady(DEADLINE), is(true));
            try (Streams leaves =
                    Streams.start(client, topology, folder("shared").sessionTimeout(Duration.ofMinutes(20)))) {
                assertThat(leaves.awaitReady(DEADLINE), is(true));
                producer.send("clicks", "a", "x").join();
                awaitLatest("click-counts", Serde.int64(), Map.of("a", 1L));
            }
            // unless it has told the group, the other member waits for the end of its session
            for (String key : List.of("a", "b", "c", "d", "e", "f", "g", "h")) {
                producer.send("clicks", key, "x").join();
            }
            awaitLatest(
                    "click-counts",
                    Serde.int64(),
                    Map.of("a", 2L, "b", 1L, "c", 1L, "d", 1L, "e", 1L, "f", 1L, "g", 1L, "h", 1L));
        }
    }

    /** A task without a state commits one row, which must not be taken for the one with which its owner began. */
    @Test
    void aRestartRepeatsNoResultExactlyOnce() {
        Topic<String, String> in = topic("sent", 1);
        Topology topology = new Topology("copier");
        topology.stream(in).to(topic("copied", 1));
        List<String> copied = new ArrayList<>();
        try (Consumer<String, String> reader = client.consumer(new ConsumerConfig(), Serde.text(), Serde.text())) {
            reader.assign(List.of(new TopicPartition("copied", 0)));
            for (int start = 1; start <= 4; start++) {
                producer.send("sent", "k", String.valueOf(start)).join();
                String newest = String.valueOf(start);
                try (Streams app =
                        Streams.start(client, topology, folder("copier" + start).exactlyOnce(true))) {
                    Await.until(DEADLINE, () -> newest + " in " + copied, () -> {
                        reader.poll(Duration.ofMillis(100)).forEach(record -> copied.add(record.value()));
                        return copied.contains(newest);
                    });
                    assertThat(app.awaitReady(DEADLINE), is(true));
                }
            }
        }
        assertThat(copied, contains("1", "2", "3", "4"));
    }

    @Test
    void topicsThatDoNotSuitAreRefusedWithTheCure() {
        Topic<String, String> wide = topic("wide", 4);
        Topic<String, String> narrow = topic("narrow", 2);
        Topology unequal = new Topology("unequal");
        unequal.stream(wide).join(unequal.table(narrow), String::concat).to(wide);
        StreamsException refused = assertThrows(StreamsException.class, () -> Streams.start(client, unequal));
        assertThat(
                refused.getMessage(),
                containsString("narrow has 2 partitions and wide has 4 partitions: equal keys would not meet"));
        Topology missing = new Topology("missing");
        missing.stream(Topic.of("nowhere", Serde.text(), Serde.text())).to(wide);
        refused = assertThrows(StreamsException.class, () -> Streams.start(client, missing));
        assertThat(refused.getMessage(), containsString("Topic 'nowhere' does not exist. Create"));
    }

    @Test
    void anApplicationThatStopsSaysWhy() {
        Topic<String, String> in = topic("numbers", 1);
        Topology topology = new Topology("strict");
        topology.stream(in)
                .onError(Errors.stop())
                .map(Integer::parseInt)
                .map(String::valueOf)
                .to(in);
        producer.send("numbers", "k", "one").join();
        try (Streams app = Streams.start(client, topology, folder("strict"))) {
            StreamsException why = assertThrows(StreamsException.class, app::join);
            assertThat(
                    why.getMessage(), containsString("Step 'map' failed for offset 0 of numbers-0: For input string"));
        }
    }
}
