package io.jofka.tests.hostile;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row of the two hostile tables is answered clearly or cut off, and the node is well after it. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HostileIT {
    private static final Duration SLOW = Duration.ofSeconds(25);
    private static final long HEAP_GROWTH_KIB = 40_000;
    private static final Pattern USED = Pattern.compile("used (\\d+)K");

    @SuppressWarnings("NullAway.Init")
    private static NodeProcess node;

    @SuppressWarnings("NullAway.Init")
    private static RestTable rest;

    @SuppressWarnings("NullAway.Init")
    private static KafkaTable kafka;

    @BeforeAll
    static void start() {
        node = NodeProcess.start(NodeOptions.fresh("hostile")
                .withProperty("jofka.rest.read-timeout", "4s")
                .withProperty("jofka.rest.idle", "6s")
                .withProperty("jofka.kafka.read-timeout", "4s")
                .withProperty("jofka.kafka.idle", "6s"));
        rest = new RestTable(node.rest(), SLOW);
        kafka = new KafkaTable(node.kafka(), SLOW);
        node.api().createTopic("box", 4, Map.of());
        node.api().createTopic("dot.ted", 1, Map.of());
        node.api().createTopic("small", 1, Map.of("max.message.bytes", "2000"));
        node.api().createTopic("compacted", 1, Map.of("cleanup.policy", "compact"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void theTablesHaveAtLeastAHundredAndFiftyRows() {
        assertThat(RestTable.rows("rest.jsonl").size(), greaterThanOrEqualTo(150));
        assertThat(RestTable.rows("kafka.jsonl").size(), greaterThanOrEqualTo(100));
    }

    /** The client fails where an answer stops in the middle. */
    @Test
    @Order(2)
    void linesThatAreRefusedBeforeTheyAreReadAreAnsweredToTheEnd() {
        Map<String, String> headers =
                Map.of("Content-Type", "application/x-ndjson", "Jofka-Min-Metadata-Index", "no number");
        for (int i = 0; i < 10; i++) {
            assertThat(
                    node.api()
                            .post("/topics/box/records", "{\"value\":1}".getBytes(StandardCharsets.UTF_8), headers)
                            .problem(),
                    is("invalid-parameter"));
        }
    }

    @Test
    @Order(2)
    void recordsForAPartitionThatDoesNotExistAreRefused() {
        String record = "{\"records\":[{\"value\":1}]}";
        assertThat(
                node.api().post("/topics/small/partitions/99/records", record).status(), is(404));
        assertThat(
                node.api()
                        .post("/topics/small/records", "{\"records\":[{\"value\":1,\"partition\":99}]}")
                        .status(),
                is(422));
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.kafka(), "max.block.ms", 1_000),
                new StringSerializer(),
                new StringSerializer())) {
            ExecutionException refused = assertThrows(
                    ExecutionException.class,
                    () -> producer.send(new ProducerRecord<>("small", 99, "k", "v"))
                            .get());
            assertThat(refused.getCause(), instanceOf(TimeoutException.class));
        }
        node.api().post("/topics/small/partitions/0/records", record).orFail();
        assertWell();
    }

    @ParameterizedTest
    @Order(2)
    @CsvSource({"1, 0", "1, -2", "1, 999", "0, 1", "-2, 1", "1000000000, 1"})
    void absurdNumbersOfPartitionsAndReplicasAreRefusedOnBothPorts(int partitions, short replicas) {
        Rest.Answer answer = node.api()
                .post(
                        "/topics",
                        "{\"name\":\"absurd\",\"partitions\":" + partitions + ",\"replicationFactor\":" + replicas
                                + "}");
        assertThat(answer.text(), answer.status(), is(422));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            NewTopic topic = new NewTopic("absurd", Optional.of(partitions), Optional.of(replicas));
            ExecutionException refused = assertThrows(
                    ExecutionException.class,
                    () -> admin.createTopics(List.of(topic)).all().get());
            Class<?> expected =
                    partitions == 1 ? InvalidReplicationFactorException.class : InvalidPartitionsException.class;
            assertThat(refused.getCause(), anyOf(instanceOf(expected), instanceOf(PolicyViolationException.class)));
        }
        assertThat(node.api().get("/topics/absurd").status(), is(404));
        node.api().createTopic("sound-" + partitions + "-" + replicas, 2, Map.of());
    }

    @Test
    @Order(2)
    void badTopicNamesAreRefusedAndCreateNoFiles() {
        // other programs have files in the temporary directory too
        String escaped = UUID.randomUUID().toString();
        for (String name :
                List.of("../../" + escaped, "", "x".repeat(300), ".", "..", "a\u0001b", "a/b", "a b", "\u00e9")) {
            var body = Rest.JSON.createObjectNode().put("name", name).put("partitions", 1);
            Rest.Answer answer = node.api().post("/topics", Rest.text(body));
            assertThat(name + " " + answer.text(), answer.status(), is(422));
        }
        Rest.Answer clash = node.api().post("/topics", "{\"name\":\"dot_ted\",\"partitions\":1}");
        assertThat(clash.text(), clash.status() / 100, is(4));
        node.api()
                .post("/topics/dot.ted/records", "{\"records\":[{\"value\":1}]}")
                .orFail();
        for (String place : List.of("log", ".", "..", "../..")) {
            assertThat(place, Files.exists(node.options().data().resolve(place).resolve(escaped)), is(false));
        }
    }

    @TestFactory
    @Order(2)
    List<DynamicTest> everyHostileRequestIsRefusedClearly() {
        return RestTable.rows("rest.jsonl").stream()
                .filter(row -> !RestTable.slow(row))
                .map(row -> test(row, () -> rest.violation(row)))
                .toList();
    }

    @TestFactory
    @Order(3)
    List<DynamicTest> everyHostileFrameIsRefusedClearly() {
        return RestTable.rows("kafka.jsonl").stream()
                .filter(row -> !RestTable.slow(row))
                .map(row -> test(row, () -> kafka.violation(row)))
                .toList();
    }

    @Test
    @Order(4)
    void slowSendersAndSilentConnectionsAreCutOff() throws Exception {
        assertThat(violationsOfSlowRows(), empty());
        assertWell();
    }

    @Test
    @Order(5)
    void theHeapIsSteadyOverAnotherRoundOfAll() throws Exception {
        long before = usedHeapKiB();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<List<String>> slow = threads.submit(HostileIT::violationsOfSlowRows);
            for (JsonNode row : RestTable.rows("rest.jsonl")) {
                if (!RestTable.slow(row)) {
                    rest.violation(row);
                }
            }
            for (JsonNode row : RestTable.rows("kafka.jsonl")) {
                if (!RestTable.slow(row)) {
                    kafka.violation(row);
                }
            }
            slow.get();
        }
        assertThat(usedHeapKiB() - before, lessThan(HEAP_GROWTH_KIB));
    }

    /** Sends all slow rows at the same time, since they wait for the time limits of the node. */
    private static List<String> violationsOfSlowRows() throws Exception {
        List<String> wrong = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Optional<String>>> results = new ArrayList<>();
            RestTable.rows("rest.jsonl").stream()
                    .filter(RestTable::slow)
                    .forEach(row ->
                            results.add(threads.submit(() -> rest.violation(row).map(text -> name(row) + text))));
            RestTable.rows("kafka.jsonl").stream()
                    .filter(RestTable::slow)
                    .forEach(row -> results.add(
                            threads.submit(() -> kafka.violation(row).map(text -> name(row) + text))));
            for (Future<Optional<String>> result : results) {
                result.get().ifPresent(wrong::add);
            }
        }
        return wrong;
    }

    private static String name(JsonNode row) {
        return row.get("name").asText() + ": ";
    }

    private static DynamicTest test(JsonNode row, java.util.function.Supplier<Optional<String>> violation) {
        return DynamicTest.dynamicTest(row.get("name").asText(), () -> {
            Optional<String> wrong = violation.get();
            assertThat(wrong.orElse("as expected"), is("as expected"));
            assertWell();
        });
    }

    private static void assertWell() {
        assertThat(node.alive(), is(true));
        // over a new connection
        assertThat(new Rest(node.rest()).get("/topics/box").status(), is(200));
        assertThat(node.api().get("//health/ready").status(), is(200));
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers", node.kafka(), "request.timeout.ms", 8_000, "default.api.timeout.ms", 10_000))) {
            admin.describeCluster().nodes().get();
        } catch (Exception e) {
            throw new AssertionError("the Kafka port is not well: " + e, e);
        }
    }

    private static long usedHeapKiB() {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String pid = Long.toString(node.pid());
        Commands.run(Duration.ofSeconds(30), List.of(jcmd, pid, "GC.run")).orFail();
        Matcher used = USED.matcher(Commands.run(Duration.ofSeconds(30), List.of(jcmd, pid, "GC.heap_info"))
                .orFail());
        long sum = 0;
        while (used.find()) {
            sum += Long.parseLong(used.group(1));
        }
        assertThat(sum > 0, is(true));
        return sum;
    }
}
