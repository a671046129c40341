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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large records that are read as JSON from a node with a small heap. */
@Tag("slow")
class LargeRecordsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @AutoClose
    private static final NodeProcess NODE = NodeProcess.start("large-records");

    private static void produce(String topic, String compression, byte[]... values) throws Exception {
        NODE.api().createTopic(topic, 1, Map.of("max.message.bytes", "10000000"));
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
            for (byte[] value : values) {
                producer.send(new ProducerRecord<>(topic, value)).get();
            }
        }
    }

    @Test
    void textJsonAndBytesArriveUnchanged() throws Exception {
        String text = "aä€😀\"\n\\".repeat(60_000);
        JsonNode json = Rest.JSON.createObjectNode().put("text", text);
        byte[] bytes = Arrays.copyOf(text.getBytes(UTF_8), 200_000);
        bytes[bytes.length - 1] = (byte) 0xff;
        produce("kinds", "none", text.getBytes(UTF_8), json.toPrettyString().getBytes(UTF_8), bytes);
        String path = "/topics/kinds/records?maxBytes=8000000";
        List<String> lines = NODE.api()
                .get(path, Map.of("Accept", "application/x-ndjson"))
                .orFail()
                .text()
                .lines()
                .toList();
        for (JsonNode records :
                List.of(NODE.api().get(path).json().get("records"), Rest.JSON.readTree(lines.toString()))) {
            assertThat("the text is equal", records.at("/0/value").asText().equals(text));
            assertThat("the JSON is equal", records.at("/1/value").equals(json));
            assertThat(
                    "the bytes are equal",
                    Arrays.equals(records.at("/2/valueBase64").binaryValue(), bytes));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void clientsThatDoNotReadCannotExhaustTheHeap(String compression) throws Exception {
        byte[] random = new byte[400_000];
        new Random(1).nextBytes(random);
        produce(compression, compression, Arrays.copyOf(random, 8_000_000));
        String path = "/topics/" + compression + "/partitions/0/records";
        List<Socket> clients = new ArrayList<>();
        try {
            Set<String> statuses = new HashSet<>();
            while (clients.size() < 40) {
                clients.add(new Socket());
                statuses.add(readOnlyTheStatus(clients.getLast(), path));
            }
            assertThat(statuses, is(Set.of("HTTP/1.1 200", "HTTP/1.1 503")));
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
        Await.until(DEADLINE, "the memory is free", () -> NODE.api().get(path).status() == 200);
    }

    private static String readOnlyTheStatus(Socket client, String path) throws IOException {
        client.setReceiveBufferSize(4_096);
        client.setSoTimeout((int) DEADLINE.toMillis());
        client.connect(new InetSocketAddress(NODE.rest().getHost(), NODE.rest().getPort()));
        client.getOutputStream().write(("GET /api/v1" + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
        return new String(client.getInputStream().readNBytes(12), UTF_8);
    }
}
