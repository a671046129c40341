package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.tools.ConnectWorker;
import io.jofka.tests.tools.KafkaProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Apache Kafka's own programs on three nodes: Connect, Streams, the verifiable consumer, the groups command; kcat beside
 * them. Half way the node that coordinates their group is killed and comes back.
 */
@Tag("cluster")
@Tag("extended")
class KafkaProgramsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final int PARTITIONS = 6;
    private static final int LINES = 5_000;
    private static final Pattern PARTITION = Pattern.compile("\"partition\":(\\d+)");
    private static final Pattern OFFSET = Pattern.compile("\"offset\":(\\d+)");

    private static final List<String> PROTOCOLS = List.of("classic", "consumer");

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final TestCluster cluster = SHARED.get();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path scratch;

    @BeforeAll
    static void needKafkasPrograms() {
        assumeTrue(KafkaProgram.isThere(), "Kafka's programs are not there (tests/bench/prepare): they are not run");
    }

    /** Line i has the words i mod 7 and i mod 11. */
    private void lines(String topic, int from, int end) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            NumberedRecords.await(IntStream.range(from, end)
                    .mapToObj(i -> producer.send(new ProducerRecord<>(topic, "a" + i % 7 + " b" + i % 11)))
                    .toList());
        }
    }

    private void killCoordinator(String... groups) {
        cluster.start(cluster.killCoordinator(List.of(groups)));
    }

    /** Two applications read the same lines. Each has the name of the topic to which it writes. */
    @Test
    void streamsCountsWordsWithBothGuarantees() throws Exception {
        String atLeastOnce = SharedCluster.colocated("at-least-once");
        String exactlyOnce = SharedCluster.colocated("exactly-once");
        for (String topic : List.of("lines", atLeastOnce, exactlyOnce)) {
            cluster.createTopic(topic, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        }
        try (KafkaProgram lenient = wordCount("at_least_once", atLeastOnce);
                KafkaProgram exact = wordCount("exactly_once_v2", exactlyOnce)) {
            lines("lines", 0, LINES);
            assertThat("exact while nothing fails", counts(lenient, atLeastOnce, LINES), is(expected(LINES)));
            assertThat("exact while nothing fails", counts(exact, exactlyOnce, LINES), is(expected(LINES)));
            killCoordinator(atLeastOnce, exactlyOnce);
            lines("lines", LINES, 2 * LINES);
            System.out.println("at least once: word count after a node was killed is exact: "
                    + counts(lenient, atLeastOnce, 2 * LINES).equals(expected(2 * LINES)));
            assertThat("exact after a kill", counts(exact, exactlyOnce, 2 * LINES), is(expected(2 * LINES)));
            lines("lines", 2 * LINES, 3 * LINES);
            exact.kill();
        }
        // without its files, it restores the counts from its changelog
        Folders.delete(scratch.resolve(exactlyOnce));
        try (KafkaProgram exact = wordCount("exactly_once_v2", exactlyOnce)) {
            lines("lines", 3 * LINES, 4 * LINES);
            assertThat("exact after a restore", counts(exact, exactlyOnce, 4 * LINES), is(expected(4 * LINES)));
        }
    }

    private KafkaProgram wordCount(String guarantee, String name) throws IOException {
        String source = Folders.root().resolve("tests/data/WordCount.java").toString();
        String state = scratch.resolve(name).toString();
        return KafkaProgram.start(guarantee, source, cluster.bootstrap(), state, guarantee, "lines", name);
    }

    private static Map<String, Long> expected(int lines) {
        Map<String, Long> words = new HashMap<>();
        IntStream.range(0, lines).forEach(i -> {
            words.merge("a" + i % 7, 1L, Long::sum);
            words.merge("b" + i % 11, 1L, Long::sum);
        });
        return words;
    }

    /** The newest counts, when each word has been counted so often at least. */
    private Map<String, Long> counts(KafkaProgram streams, String topic, int lines) {
        Map<String, Long> words = new HashMap<>();
        List<TopicPartition> all = IntStream.range(0, PARTITIONS)
                .mapToObj(i -> new TopicPartition(topic, i))
                .toList();
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "isolation.level", "read_committed"),
                new StringDeserializer(),
                new LongDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<String, Long> wanted = expected(lines);
            Await.until(DEADLINE, () -> "counts are " + words + ", " + streams, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(one -> words.put(one.key(), one.value()));
                return wanted.entrySet().stream()
                        .allMatch(one -> words.getOrDefault(one.getKey(), 0L) >= one.getValue());
            });
        }
        return words;
    }

    @Test
    void kcatGoesOnWhenItsCoordinatorIsKilled() throws Exception {
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is not installed: its test is skipped");
        cluster.createTopic("others", PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        try (KcatMember kcat = new KcatMember(cluster.bootstrap(), "kcats", "others")) {
            lines("others", 0, LINES);
            Await.until(DEADLINE, "the first half", () -> new HashSet<>(kcat.seen()).size() == LINES);
            killCoordinator("kcats");
            lines("others", LINES, 2 * LINES);
            Await.until(DEADLINE, "the second half", () -> new HashSet<>(kcat.seen()).size() == 2 * LINES);
        }
    }

    @Test
    void connectCopiesAFile() throws Exception {
        Path in = Files.createFile(scratch.resolve("in"));
        Path out = scratch.resolve("out");
        try (ConnectWorker connect = ConnectWorker.start("connect", cluster.bootstrap(), scratch)) {
            connect.connector("from", Map.of("connector.class", "FileStreamSource", "file", in, "topic", "files"));
            connect.connector("to", Map.of("connector.class", "FileStreamSink", "file", out, "topics", "files"));
            write(in, 0, LINES);
            awaitCopied(connect, out, LINES);
            killCoordinator("connect");
            write(in, LINES, 2 * LINES);
            awaitCopied(connect, out, 2 * LINES);
        }
    }

    private static void write(Path file, int from, int end) throws IOException {
        Files.write(file, IntStream.range(from, end).mapToObj(i -> "line " + i).toList(), StandardOpenOption.APPEND);
    }

    private static void awaitCopied(ConnectWorker connect, Path out, int lines) {
        Await.until(DEADLINE, () -> lines + " lines in " + out + ", " + connect, () -> {
            try {
                return Files.exists(out) && new HashSet<>(Files.readAllLines(out)).size() == lines;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void theVerifiableConsumerCountsAllAndTheGroupsCommandResetsThem() throws Exception {
        cluster.createTopic("verified", PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        lines("verified", 0, LINES);
        Background.forEach(PROTOCOLS, protocol -> {
            String out = KafkaProgram.run(
                    DEADLINE,
                    "org.apache.kafka.tools.VerifiableConsumer",
                    "--bootstrap-server=" + cluster.bootstrap(),
                    "--topic=verified",
                    "--group-id=verifiers-" + protocol,
                    "--group-protocol=" + protocol,
                    "--max-messages=" + LINES);
            int count = 0;
            for (String line : out.lines().filter(one -> one.startsWith("{")).toList()) {
                JsonNode event = Rest.JSON.readTree(line);
                count += event.path("name").asText().equals("records_consumed")
                        ? event.path("count").asInt()
                        : 0;
            }
            assertThat(protocol, count, is(LINES));
        });
        assertThat(groups("--list"), containsString("verifiers-classic"));
        killCoordinator("verifiers-classic");
        assertThat(groups("--describe", "--group", "verifiers-classic"), containsString("verified"));
        String[] reset = {"--group", "verifiers-classic", "--reset-offsets", "--to-earliest", "--topic", "verified"};
        groups(append(reset, "--execute"));
        JsonNode lag = completeLag("verifiers-classic");
        assertThat(lag.toString(), lag.path("lagRecords").asInt(), is(LINES));
    }

    /** A partition has no end offset while its leadership returns to a restarted node. */
    private JsonNode completeLag(String group) {
        JsonNode[] lag = {Rest.JSON.missingNode()};
        Await.until(DEADLINE, () -> "all end offsets in " + lag[0], () -> {
            lag[0] = cluster.node(1)
                    .api()
                    .get("/groups/" + group + "/lag")
                    .orFail()
                    .json();
            return lag[0].findValues("endOffset").size()
                    == lag[0].path("partitions").size();
        });
        return lag[0];
    }

    @Test
    void theVerifiableConsumerGoesOnWhenANodeIsKilledInTheMiddle() throws Exception {
        cluster.createTopic("interrupted", PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        String classicGroup = SharedCluster.colocated("interrupted-classic");
        String consumerGroup = SharedCluster.colocated("interrupted-consumer");
        lines("interrupted", 0, LINES);
        try (KafkaProgram classic = verifier(classicGroup, "classic");
                KafkaProgram consumer = verifier(consumerGroup, "consumer")) {
            awaitConsumed(classic, LINES);
            awaitConsumed(consumer, LINES);
            killCoordinator(classicGroup, consumerGroup);
            lines("interrupted", 0, LINES);
            awaitConsumed(classic, 2 * LINES);
            awaitConsumed(consumer, 2 * LINES);
        }
    }

    private KafkaProgram verifier(String group, String protocol) throws IOException {
        return KafkaProgram.start(
                group,
                "org.apache.kafka.tools.VerifiableConsumer",
                "--bootstrap-server=" + cluster.bootstrap(),
                "--topic=interrupted",
                "--group-id=" + group,
                "--group-protocol=" + protocol,
                "--verbose");
    }

    /** Waits until it says that it has read so many different records. */
    private static void awaitConsumed(KafkaProgram verifier, int records) {
        Set<String> seen = new HashSet<>();
        Set<String> parsed = new HashSet<>();
        Await.until(DEADLINE, () -> records + " records, not " + seen.size() + ": " + verifier.tail(), () -> {
            for (String line : verifier.lines()) {
                if (line.contains("record_data") && line.endsWith("}") && parsed.add(line)) {
                    Matcher partition = PARTITION.matcher(line);
                    Matcher offset = OFFSET.matcher(line);
                    assertThat(line, partition.find() && offset.find());
                    seen.add(partition.group(1) + ":" + offset.group(1));
                }
            }
            return seen.size() >= records;
        });
    }

    private static String[] append(String[] all, String last) {
        List<String> more = new ArrayList<>(List.of(all));
        more.add(last);
        return more.toArray(String[]::new);
    }

    private String groups(String... options) {
        List<String> program = new ArrayList<>(List.of(
                "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
                "--bootstrap-server",
                cluster.bootstrap()));
        program.addAll(List.of(options));
        return KafkaProgram.run(DEADLINE, program.toArray(String[]::new));
    }
}
