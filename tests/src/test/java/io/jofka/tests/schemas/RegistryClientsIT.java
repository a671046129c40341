package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.schemas.RegistryClient.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Four clients of Confluent's registry, with their default retries, register ever new versions and exchange records with
 * REST while the active controller is killed. They use one of the other nodes, and REST uses the third.
 */
@Tag("cluster")
@Tag("extended")
class RegistryClientsIT {
    private final Map<Kind, Integer> rounds = new ConcurrentHashMap<>();
    private final Map<Integer, String> revisionsById = new ConcurrentHashMap<>();

    @Test
    void clientsAndRestReadEachOthersRecordsWhileTheControllerIsKilled() {
        RegistryClient.prepare();
        try (TestCluster cluster = TestCluster.start("registry-clients", 3, NodeOptions::withLongSessions);
                KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrap()),
                        new ByteArraySerializer(),
                        new ByteArraySerializer());
                Background clients = new Background()) {
            int controller = cluster.controller();
            List<Integer> others = cluster.others(controller);
            Rest api = cluster.node(others.getFirst()).api();
            String url = cluster.node(others.getLast()).rest().toString().replaceAll("/$", "");
            for (Kind kind : Kind.values()) {
                kind.types()
                        .forEach(type ->
                                cluster.createTopicOn(kind + "_" + type, others, Map.of("schema.value", "full")));
            }
            for (Kind kind : Kind.values()) {
                clients.start(kind.name(), () -> {
                    try (RegistryClient client = new RegistryClient(kind, url)) {
                        for (int round = 0; clients.running(); round = rounds.merge(kind, 1, Integer::sum)) {
                            for (String type : kind.types()) {
                                exchange(client, type, round, producer, api);
                            }
                        }
                    }
                });
            }
            awaitRounds(clients, 2);
            cluster.process(controller).kill();
            awaitRounds(clients, 3);
            clients.finish();

            cluster.start(controller);
            Rest returned = cluster.node(controller).api();
            revisionsById.forEach((id, revision) -> assertThat(
                    "schema " + id + " is " + revision,
                    returned.get("//schemas/ids/" + id + "/schema")
                            .orFail()
                            .text()
                            .contains('"' + revision + '"')));
        }
    }

    private void awaitRounds(Background clients, int more) {
        Map<Kind, Integer> before = Map.copyOf(rounds);
        clients.await(
                Duration.ofMinutes(2),
                () -> more + " rounds after " + before + ": " + rounds,
                () -> Stream.of(Kind.values())
                        .allMatch(kind -> rounds.getOrDefault(kind, 0) >= before.getOrDefault(kind, 0) + more));
    }

    private void exchange(
            RegistryClient client, String type, int round, KafkaProducer<byte[], byte[]> producer, Rest api)
            throws Exception {
        JsonNode order =
                Rest.JSON.readTree(RegistryClient.SOURCES.resolve("order.json").toFile());
        String topic = client.kind() + "_" + type;

        String schema = client.revise(type, topic + round);
        List<byte[]> written = client.write(type, topic, round % 2 == 1);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, written.getFirst());
        written.stream().skip(1).forEach(id -> record.headers().add("__value_schema_id", id));
        JsonNode read = read(api, topic, producer.send(record).get().offset(), "auto");
        assertThat(topic + ": " + read, read.path("value"), is(order));
        int id = read.path("valueSchemaId").asInt();
        assertThat("id " + id + " is new", revisionsById.put(id, topic + round), nullValue());
        assertThat("the text equals what the client registered", register(api, topic, type, schema), is(id));

        String revision = topic + round + "_REST";
        int next = register(api, topic, type, client.revise(type, revision));
        assertThat("id " + next + " is new", revisionsById.put(next, revision), nullValue());
        long offset = api.post("/topics/" + topic + "/records", "{\"records\":[{\"value\":" + order + "}]}")
                .orFail()
                .json()
                .at("/results/0/offset")
                .asLong();
        assertThat(read(api, topic, offset, "auto").path("valueSchemaId").asInt(), is(next));
        String stored = read(api, topic, offset, "base64").path("valueBase64").asText();
        assertThat(topic, client.read(type, topic, stored), is(order));
    }

    private static int register(Rest api, String topic, String type, String schema) {
        ObjectNode body = Rest.JSON.createObjectNode().put("schemaType", type).put("schema", schema);
        if (type.equals("PROTOBUF")) {
            body.putArray("references")
                    .addObject()
                    .put("name", "money.proto")
                    .put("subject", "money.proto")
                    .put("version", 1);
        }
        return api.post("//subjects/" + topic + "-value/versions", body.toString())
                .orFail()
                .json()
                .path("id")
                .asInt();
    }

    private static JsonNode read(Rest api, String topic, long offset, String format) {
        return api.get("/topics/" + topic + "/partitions/0/records?maxRecords=1&offset=" + offset + "&format=" + format)
                .orFail()
                .json()
                .at("/records/0");
    }
}
