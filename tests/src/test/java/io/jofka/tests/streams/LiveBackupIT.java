package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Transaction;
import io.jofka.sdk.Transactions;
import io.jofka.streams.KeyedStream;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.Window;
import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups with stream processing in them, restored into a new node. */
@Tag("extended")
class LiveBackupIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int KEYS = 20;
    private static final List<String> TOPICS = List.of("lines", "counts", "ledger", "prices");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    /** Counts words, and then their first letters, behind a second repartition topic. */
    private static Topology wordCount() {
        Topology topology = new Topology("words");
        KeyedStream<String, String> words = topology.stream(Topic.of("lines", Serde.text(), Serde.text()))
                .flatMap(line -> List.of(line.split(" ", -1)))
                .keyBy(Topic.own("by-word", Serde.text(), Serde.text()), word -> word);
        Topic<String, String> counts = Topic.of("counts", Serde.text(), Serde.text());
        words.count("count").map(String::valueOf).to(counts);
        words.keyBy(Topic.own("by-letter", Serde.text(), Serde.text()), word -> word.substring(0, 1))
                .count("letters")
                .map(String::valueOf)
                .to(counts);
        return topology;
    }

    private static List<String> records(TestNode node, String topic) {
        return Committed.all(node, topic, "");
    }

    @Test
    void aBackupUnderLoadHasEveryEarlierRecordAndTheWordCountEndsExact() throws Exception {
        Map<String, List<String>> before = new HashMap<>();
        try (TestNode node = TestNode.start(
                        NodeOptions.fresh("live-source").withProperty("jofka.log.compaction-interval", "100ms"));
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Background load = new Background()) {
            TOPICS.forEach(topic -> node.api()
                    .createTopic(
                            topic,
                            3,
                            topic.equals("prices")
                                    ? Map.of(
                                            "cleanup.policy",
                                            "compact",
                                            "segment.ms",
                                            "50",
                                            "min.cleanable.dirty.ratio",
                                            "0.01")
                                    : Map.of()));
            try (Streams _ = Streams.start(client, wordCount(), new StreamsConfig().dir(folder.resolve("first")))) {
                load.start("writer", () -> write(client, load));
                load.await(
                        DEADLINE,
                        () -> "words are counted",
                        () -> Committed.values(node, "counts").size() > 200);
                List.of("lines", "counts", "ledger").forEach(topic -> before.put(topic, records(node, topic)));
                new Shell(node, folder).run("jofka backup saved").orFail();
                load.finish();
            }
        }
        try (TestNode node = TestNode.start("live-target");
                JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            new Shell(node, folder).run("jofka restore saved").orFail();
            before.forEach((topic, records) ->
                    assertThat(topic, Set.copyOf(records(node, topic)).containsAll(records), is(true)));
            assertThat(Committed.values(node, "ledger"), everyItem(is("committed")));
            assertThat(Set.copyOf(Committed.all(node, "prices", "key")), hasSize(KEYS));
            countToTheEnd(
                    node,
                    client,
                    wordCount(),
                    Committed.values(node, "lines").stream()
                            .flatMap(line -> Stream.of(line.split(" ", -1)))
                            .flatMap(word -> Stream.of(word, word.substring(0, 1))));
        }
    }

    private static void write(JofkaClient client, Background load) {
        Random random = new Random(1);
        try (Transactions<String, String> transactions = client.transactions("writer")) {
            for (int turn = 0; load.running(); turn++) {
                Transaction<String, String> transaction = transactions.begin();
                boolean commits = turn % 4 != 3;
                for (int i = 0; i < KEYS; i++) {
                    transaction.send(
                            "lines",
                            "k" + i,
                            random.ints(3, 0, 30)
                                    .mapToObj(n -> (char) ('a' + n % 5) + "w" + n)
                                    .collect(Collectors.joining(" ")));
                    transaction.send("prices", "k" + i, "v" + turn);
                }
                CompletableFuture<Boolean> stored = new CompletableFuture<>();
                transaction.send(
                        new ProducerRecord<>("ledger", null, commits ? "committed" : "aborted"),
                        (_, _) -> stored.complete(true));
                stored.join();
                if (commits) {
                    transaction.commit();
                } else {
                    transaction.abort();
                }
            }
        }
    }

    /** Results are written once: the counts of each key rise strictly. */
    private void countToTheEnd(TestNode node, JofkaClient client, Topology topology, Stream<String> keys) {
        Map<String, String> expected = keys.collect(Collectors.groupingBy(
                key -> key, Collectors.collectingAndThen(Collectors.counting(), String::valueOf)));
        try (Streams _ = Streams.start(client, topology, new StreamsConfig().dir(folder.resolve("second")));
                Latest<String, String> counts =
                        new Latest<>(client, Topic.of("counts", Serde.text(), Serde.text()), "counts")) {
            Await.until(
                    DEADLINE,
                    () -> "the counts are " + counts.read() + " instead of " + expected,
                    () -> counts.read().equals(expected));
        }
        Map<String, Long> last = new HashMap<>();
        Iterator<String> values = Committed.values(node, "counts").iterator();
        for (String key : Committed.all(node, "counts", "key")) {
            long count = Long.parseLong(values.next());
            assertThat(key, count, greaterThan(last.getOrDefault(key, 0L)));
            last.put(key, count);
        }
    }

    /**
     * The library and the command line of version 0.1 have run {@link #wordCount} with a window and a join beside it, and
     * saved its topics. The lines were "aw1 bw2 aw1", three times, each in a transaction.
     */
    @Test
    void anApplicationOfTheFirstVersionContinuesWithItsState() throws IOException {
        Folders.unzip(Objects.requireNonNull(LiveBackupIT.class.getResourceAsStream("application-0.1.zip")), folder);
        Topology topology = wordCount();
        Topic<String, String> lines = Topic.of("lines", Serde.text(), Serde.text());
        topology.stream(lines).window(Window.tumbling(Duration.ofDays(36_500))).count("century");
        topology.stream(lines)
                .join(
                        "pairs",
                        Serde.text(),
                        topology.stream(lines),
                        Serde.text(),
                        Duration.ofDays(36_500),
                        (one, _) -> one)
                .count("matches")
                .map(String::valueOf)
                .to(Topic.of("matches", Serde.text(), Serde.text()));
        try (TestNode node = TestNode.start("earlier-application");
                JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            new Shell(node, folder).run("jofka restore saved").orFail();
            node.api()
                    .post("/topics/lines/records", "{\"records\":[{\"key\":\"k\",\"value\":\"aw1 bw2 aw1\"}]}")
                    .orFail();
            countToTheEnd(
                    node,
                    client,
                    topology,
                    Collections.nCopies(4, List.of("aw1", "bw2", "aw1", "a", "b", "a")).stream()
                            .flatMap(List::stream));
            assertThat(
                    "each of four lines with each",
                    Committed.values(node, "matches").getLast(),
                    is("16"));
        }
    }
}
