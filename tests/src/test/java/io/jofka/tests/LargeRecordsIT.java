package io.jofka.tests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Large records over REST on a node with a small heap. */
class LargeRecordsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final byte[] EMPTY = {};

    @AutoClose
    private static final NodeProcess NODE = NodeProcess.start("large-records");

    /** Also creates the topic and a queue of the same name. */
    private static void produce(String compression, List<ProducerRecord<byte[], byte[]>> records) throws Exception {
        String topic = records.getFirst().topic();
        NODE.api().createTopic(topic, 1, Map.of("max.message.bytes", "10000000"));
        NODE.api().put("/queues/" + topic, "{\"topics\":[\"" + topic + "\"]}").orFail();
        try (var producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        NODE.kafka(),
                        "max.request.size",
                        10_000_000,
                        "compression.type",
                        compression),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {

            var sent = records.stream().map(producer::send).toList();
            producer.flush();
            for (var result : sent) {
                result.get();
            }
        }
    }

    private static ProducerRecord<byte[], byte[]> withHeaders(String topic, List<Header> headers) {
        return new ProducerRecord<>(topic, 0, EMPTY, EMPTY, headers);
    }

    @AfterEach
    void allMemoryIsReleased() {
        Await.until(DEADLINE, "no bytes are counted", () -> {
            List<String> gauges = NODE.api()
                    .get("//metrics")
                    .orFail()
                    .text()
                    .lines()
                    .filter(line -> line.startsWith("jofka_rest_data_taken") && line.contains("Bytes"))
                    .toList();
            return !gauges.isEmpty() && gauges.stream().allMatch(line -> line.endsWith(" 0.0"));
        });
    }

    @Test
    void textJsonAndBytesArriveUnchanged() throws Exception {
        String text = "aä€😀\"\n\\".repeat(60_000);
        JsonNode json = Rest.JSON.createObjectNode().put("text", text);
        byte[] bytes = Arrays.copyOf(text.getBytes(UTF_8), 200_000);
        bytes[bytes.length - 1] = (byte) 0xff;

        List<ProducerRecord<byte[], byte[]>> sent = new ArrayList<>();
        for (byte[] data : List.of(text.getBytes(UTF_8), json.toPrettyString().getBytes(UTF_8), bytes)) {
            sent.add(new ProducerRecord<>("kinds", 0, data, data, List.of(new RecordHeader(text, data))));
        }
        var expected = Rest.JSON.createArrayNode();
        List<Header> many = new ArrayList<>();
        for (int i = 0; i < 10_001; i++) {
            many.add(new RecordHeader("ä" + i, i % 3 == 0 ? null : ("v" + i).getBytes(UTF_8)));
            var header = expected.addObject().put("name", "ä" + i);
            if (i % 3 != 0) {
                header.put("value", "v" + i);
            }
        }
        sent.add(withHeaders("kinds", many));
        produce("none", sent);
        String path = "/topics/kinds/records?maxBytes=16000000&keyFormat=auto";
        List<String> lines = NODE.api()
                .get(path, Map.of("Accept", "application/x-ndjson"))
                .orFail()
                .text()
                .lines()
                .toList();

        for (JsonNode records : List.of(
                NODE.api().get(path).json().get("records"),
                Rest.JSON.readTree(lines.toString()),
                NODE.api().get(path + "&where=true").orFail().json().get("records"),
                receive("kinds", sent.size()))) {
            for (String member : List.of("key", "value", "headers/0/value")) {
                assertThat(
                        member + " as text", records.at("/0/" + member).asText().equals(text));
                assertThat(
                        member + " as bytes",
                        Arrays.equals(records.at("/2/" + member + "Base64").binaryValue(), bytes));
            }
            assertThat("key as JSON", records.at("/1/key").equals(json));
            assertThat("value as JSON", records.at("/1/value").equals(json));
            assertThat("header name", records.at("/1/headers/0/name").asText().equals(text));
            assertThat("many headers", records.at("/3/headers").equals(expected));
        }
    }

    private static JsonNode receive(String queue, int count) {
        var records = Rest.JSON.createArrayNode();
        Await.until(DEADLINE, "all records are received", () -> {
            NODE.api()
                    .post(
                            "/queues/" + queue + "/receive",
                            "{\"maxRecords\":10,\"lockMs\":600000,\"keyFormat\":\"auto\"}")
                    .orFail()
                    .json()
                    .get("records")
                    .forEach(records::add);
            return records.size() == count;
        });
        return records;
    }

    /** Zero bytes take six times their size in JSON. */
    @ParameterizedTest
    @CsvSource({
        "value, /topics/value/records",
        "gzip, /topics/gzip/records",
        "key, /topics/key/records",
        "header, /topics/header/records",
        "name, /topics/name/records",
        "many, /topics/many/records",
        "latest, /topics/latest/records/latest?key=k",
        "queue, /queues/queue/records?state=locked"
    })
    void clientsThatDoNotReadCannotExhaustTheHeap(String topic, String path) throws Exception {
        byte[] zeros = new byte[8_000_000];
        byte[] random = new byte[400_000];
        new Random(1).nextBytes(random);
        ProducerRecord<byte[], byte[]> record = switch (topic) {
            case "gzip" -> new ProducerRecord<>(topic, Arrays.copyOf(random, zeros.length));
            case "key" -> new ProducerRecord<>(topic, zeros, EMPTY);
            case "header" -> withHeaders(topic, List.of(new RecordHeader("h", zeros)));
            case "name" -> withHeaders(topic, List.of(new RecordHeader(new String(zeros, UTF_8), EMPTY)));
            case "many" -> withHeaders(topic, Collections.nCopies(2_000_000, new RecordHeader("h", EMPTY)));
            default -> new ProducerRecord<>(topic, "k".getBytes(UTF_8), zeros);
        };
        produce(topic.equals("gzip") ? "gzip" : "none", List.of(record));
        if (topic.equals("queue")) {
            assertThat(receive(topic, 1).at("/0/value").asText().length(), is(zeros.length));
        }
        assertThat(statusesOfSlowClients(path), is(Set.of("HTTP/1.1 200", "HTTP/1.1 503")));
        allMemoryIsReleased();
        try (Socket client = new Socket()) {
            assertThat(readOnlyTheStatus(client, path), is("HTTP/1.1 200"));
        }
    }

    @ParameterizedTest
    @CsvSource({"34, 900000, 9", "1500, 10000, 20", "100000, 1, 40"})
    void largeUploadsCannotExhaustTheHeap(int records, int valueBytes, int uploads) throws Exception {
        String topic = "uploads-" + records;
        NODE.api().createTopic(topic, 1, Map.of());
        String record = "{\"value\":\"" + "x".repeat(valueBytes) + "\"}";
        byte[] body = ("{\"records\":" + Collections.nCopies(records, record) + "}").getBytes(UTF_8);
        String head = "POST /api/v1/topics/" + topic
                + "/records HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
                + body.length + "\r\n\r\n";
        List<Socket> clients = new ArrayList<>();
        try {
            while (clients.size() < uploads) {
                clients.add(new Socket(NODE.rest().getHost(), NODE.rest().getPort()));
                clients.getLast().setSoTimeout((int) DEADLINE.toMillis());
                clients.getLast().getOutputStream().write(head.getBytes(UTF_8));
                clients.getLast().getOutputStream().write(body, 0, body.length - 1);
            }
            for (Socket client : clients) {
                if (client.getInputStream().available() == 0) {
                    client.getOutputStream().write(body[body.length - 1]);
                }
            }
            Set<String> statuses = new HashSet<>();
            for (Socket client : clients) {
                statuses.add(new String(client.getInputStream().readNBytes(12), UTF_8));
            }
            assertThat(statuses, is(Set.of("HTTP/1.1 200", "HTTP/1.1 503")));
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private static Set<String> statusesOfSlowClients(String path) throws IOException {
        List<Socket> clients = new ArrayList<>();
        try {
            Set<String> statuses = new HashSet<>();
            while (clients.size() < 40 && statuses.size() < 2) {
                clients.add(new Socket());
                statuses.add(readOnlyTheStatus(clients.getLast(), path));
            }
            return statuses;
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private static String readOnlyTheStatus(Socket client, String path) throws IOException {
        client.setReceiveBufferSize(4_096);
        client.setSoTimeout((int) DEADLINE.toMillis());
        client.connect(new InetSocketAddress(NODE.rest().getHost(), NODE.rest().getPort()));
        client.getOutputStream().write(("GET /api/v1" + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
        return new String(client.getInputStream().readNBytes(12), UTF_8);
    }
}
