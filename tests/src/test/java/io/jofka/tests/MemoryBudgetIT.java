package io.jofka.tests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.oneOf;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.queues.TestQueue;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills the parts of the memory budget at the same time, on a node with 256 MiB of heap. */
class MemoryBudgetIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final int MIB = 1 << 20;
    private static final String LARGE = "{\"value\":\"" + "x".repeat(900_000) + "\"}";

    private final List<Socket> clients = new ArrayList<>();

    @AfterEach
    void closeClients() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void theNodeRejectsWorkAndStaysUp(@TempDir Path store) throws Exception {
        try (NodeProcess node = NodeProcess.start(NodeOptions.fresh("memory")
                .withHeap(256)
                .withProperty("jofka.tier.url", "file:" + store)
                .withProperty("jofka.tier.interval", "100ms")
                .withProperty("jofka.backup.interval", "0s")
                .withProperty("jofka.log.retention-interval", "100ms"))) {
            Rest api = node.api();
            fillRemoteCache(api);
            fillSchemaCache(api);
            fillQueue(api);
            assertThat(
                    "the caches have made room",
                    used(api, "remote_cache") + used(api, "schema_cache"),
                    lessThan(45.0 * MIB));
            api.post("/topics/local/records", records(10, LARGE)).orFail();
            sendCompressedBatches(node);
            List<CompletableFuture<Void>> frames = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                Socket client = connect(URI.create("kafka://" + node.kafka()));
                frames.add(CompletableFuture.runAsync(
                        () -> sendPartOfAProduceRequest(client), Thread::startVirtualThread));
            }
            Set<String> statuses = new HashSet<>();
            for (int i = 0; i < 20; i++) {
                statuses.add(readOnlyTheStatus(node, "/topics/old/partitions/0/records?maxBytes=8000000&offset=" + i));
                statuses.add(readOnlyTheStatus(node, "/topics/local/records?maxBytes=8000000"));
                statuses.add(readOnlyTheStatus(node, "/topics/local/records?maxBytes=8000000&where=true"));
                sendPartOfABody(node);
            }
            assertThat(statuses, hasItems("HTTP/1.1 200", "HTTP/1.1 503"));
            assertThat(statuses, everyItem(oneOf("HTTP/1.1 200", "HTTP/1.1 429", "HTTP/1.1 503")));
            api.get("//health/ready").orFail();
            api.post("/topics/local/records", records(1, "{\"value\":1}")).orFail();
            try (var producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", node.kafka()), new ByteArraySerializer(), new ByteArraySerializer())) {
                producer.send(new ProducerRecord<>("local", new byte[20_000])).get();
            }

            closeClients();
            frames.forEach(CompletableFuture::join);
            Await.until(
                    DEADLINE,
                    "requests have released their memory",
                    () -> used(api, "rest_requests") + used(api, "remote_responses") == 0);
            api.post("/topics/local/records", records(1, LARGE)).orFail();
            api.delete("/queues/jobs").orFail();
            Await.until(DEADLINE, "the queue has released its memory", () -> used(api, "queues") == 0);
            api.post("/topics/local/records", records(10, LARGE)).orFail();
        }
    }

    private static String records(int count, String record) {
        return "{\"records\":" + Collections.nCopies(count, record) + "}";
    }

    private static double used(Rest api, String part) {
        return api.get("//metrics")
                .orFail()
                .text()
                .lines()
                .filter(line -> line.startsWith("jofka_memory_used_bytes") && line.contains("\"" + part + "\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private static void fillRemoteCache(Rest api) {
        api.createTopic("local", 1, Map.of());
        api.post("/topics/local/records", records(10, LARGE)).orFail();
        api.createTopic(
                "old",
                1,
                Map.of("remote.storage.enable", "true", "local.retention.ms", "1", "segment.bytes", "10000000"));
        for (int i = 0; i < 5; i++) {
            api.post("/topics/old/records", records(10, LARGE)).orFail();
        }
        Await.until(DEADLINE, "the cache has remote records", () -> {
            for (int offset = 0; offset < 40; offset++) {
                var _ = api.get("/topics/old/partitions/0/records?maxRecords=1&maxValueBytes=1&offset=" + offset);
            }
            return used(api, "remote_cache") > 20 * MIB;
        });
    }

    private static void fillSchemaCache(Rest api) {
        String fields = IntStream.range(0, 2_000)
                .mapToObj(i -> "{'name':'field" + i + "','type':'int','default':0}")
                .toList()
                .toString();
        for (int i = 0; i < 10; i++) {
            String schema = "{'type':'record','name':'R" + i + "','fields':" + fields + "}";
            api.post("//subjects/typed" + i + "-value/versions", "{\"schema\":\"" + schema.replace("'", "\\\"") + "\"}")
                    .orFail();
            api.createTopic("typed" + i, 1, Map.of("schema.value", "full"));
            api.post("/topics/typed" + i + "/records", records(1, "{\"value\":{}}"))
                    .orFail();
        }
        assertThat(used(api, "schema_cache"), greaterThan(20.0 * MIB));
    }

    private static void fillQueue(Rest api) {
        TestQueue queue = TestQueue.create(api, "jobs", 1, "");
        for (int i = 0; i < 32; i++) {
            queue.produce(20_000, number -> "{'value':1,'delayMs':" + (3_600_000 + number) + "}");
        }
        Await.until(DEADLINE, "the queue is full", () -> {
            api.post("/queues/jobs/receive", "{\"waitMs\":1000}").orFail();
            return api.get("/queues/jobs")
                    .orFail()
                    .json()
                    .path("blocked")
                    .asText()
                    .contains("no memory");
        });
    }

    /** Each takes less than 1 MB on the wire, and 10 MB when it is decompressed. */
    private static void sendCompressedBatches(NodeProcess node) throws Exception {
        node.api().createTopic("compressed", 1, Map.of());
        byte[] random = new byte[100_000];
        new Random(1).nextBytes(random);
        byte[] value = Arrays.copyOf(random, 10_000_000);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                node.kafka(),
                "compression.type",
                "zstd",
                "max.request.size",
                20_000_000,
                "linger.ms",
                60_000,
                "batch.size",
                10_100_000);
        int producers = 24;
        CyclicBarrier together = new CyclicBarrier(producers);
        Callable<RecordMetadata> send = () -> {
            try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
                var sent = producer.send(new ProducerRecord<>("compressed", value));
                together.await(DEADLINE.toSeconds(), TimeUnit.SECONDS);
                producer.flush();
                return sent.get();
            }
        };
        try (var threads = Executors.newFixedThreadPool(producers)) {
            for (var result : threads.invokeAll(Collections.nCopies(producers, send))) {
                result.get();
            }
        }
    }

    private Socket connect(URI address) throws IOException {
        Socket client = new Socket();
        clients.add(client);
        client.setReceiveBufferSize(4_096);
        client.setSoTimeout((int) DEADLINE.toMillis());
        client.connect(new InetSocketAddress(address.getHost(), address.getPort()));
        return client;
    }

    private String readOnlyTheStatus(NodeProcess node, String path) throws IOException {
        return readOnlyTheStatus(node, path, "*/*");
    }

    private String readOnlyTheStatus(NodeProcess node, String path, String type) throws IOException {
        Socket client = connect(node.rest());
        client.getOutputStream()
                .write(("GET /api/v1" + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: " + type + "\r\n\r\n")
                        .getBytes(UTF_8));
        return new String(client.getInputStream().readNBytes(12), UTF_8);
    }

    private void sendPartOfABody(NodeProcess node) throws IOException {
        String body = records(3, LARGE);
        connect(node.rest())
                .getOutputStream()
                .write(
                        ("POST /api/v1/topics/local/records HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
                                        + (body.length() + 1) + "\r\n\r\n" + body)
                                .getBytes(UTF_8));
    }

    /** ApiVersions comes first, since the first request of a connection must be small. */
    private static void sendPartOfAProduceRequest(Socket client) {
        try {
            client.getOutputStream()
                    .write(HexFormat.of().parseHex("0000000a0012000000000001ffff" + "020000000000000700000002ffff"));
            byte[] zeros = new byte[MIB];
            for (int i = 0; i < 31; i++) {
                client.getOutputStream().write(zeros);
            }
        } catch (IOException closed) {
            // the node does not read on without memory, until it or the test closes the connection
        }
    }

    @Test
    void streamsAndIdleConnectionsLeaveRoomForProbes() throws IOException {
        try (NodeProcess node =
                NodeProcess.start(NodeOptions.fresh("connections").withHeap(256))) {
            node.api().createTopic("quiet", 1, Map.of());
            Set<String> statuses = new HashSet<>();
            for (int i = 0; i < 2_100; i++) {
                statuses.add(readOnlyTheStatus(node, "/topics/quiet/records", "text/event-stream"));
            }
            assertThat(statuses, hasItems("HTTP/1.1 200", "HTTP/1.1 429"));
            for (int i = 0; i < 1_500; i++) {
                assertThat(readOnlyTheStatus(node, "/whoami"), is("HTTP/1.1 200"));
            }
            node.api().get("//health/live").orFail();
            assertThat("idle ones were closed", used(node.api(), "rest_connections"), lessThan(80.0 * MIB));
        }
    }

    @Test
    void kafkaRequestsTakeAtMostAQuarterOfTheHeapOutsideOfIt() throws IOException {
        try (NodeProcess node = NodeProcess.start(NodeOptions.fresh("direct").withHeap(256))) {
            for (int i = 0; i < 40; i++) {
                OutputStream out =
                        connect(URI.create("kafka://" + node.kafka())).getOutputStream();
                out.write(HexFormat.of().parseHex("0000000a0012000000000001ffff" + "001000000000000700000002ffff"));
                out.write(new byte[900_000]);
            }
            Await.until(
                    DEADLINE, "further requests use the heap", () -> used(node.api(), "kafka_requests") >= 16 * MIB);
            closeClients();
            Await.until(DEADLINE, "they have released it", () -> used(node.api(), "kafka_requests") == 0);
        }
    }
}
