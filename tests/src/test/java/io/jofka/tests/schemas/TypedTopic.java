package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.api.batch.BatchBuilder;
import io.jofka.tests.harness.Rest;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A topic and its subjects, as one user sees them at one node. JSON has ' for ". */
record TypedTopic(Rest api, String name, Map<String, String> headers) {
    static final Duration DEADLINE = Duration.ofSeconds(60);
    static final String PROTO =
            "syntax = 'proto3'; package shop; message A { string s = 1; } message B { int32 n = 1; }";

    /** @param configs members of a JSON object */
    static TypedTopic create(Rest api, String name, int partitions, String configs) {
        return new TypedTopic(api, name, Map.of()).created(partitions, configs);
    }

    TypedTopic created(int partitions, String configs) {
        send("POST", "/topics", "{'name':'" + name + "','partitions':" + partitions + ",'configs':{" + configs + "}}")
                .orFail();
        return this;
    }

    TypedTopic with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new TypedTopic(api, name, more);
    }

    Rest.Answer send(String method, String path, String json) {
        Map<String, String> all = new HashMap<>(headers);
        all.putIfAbsent("Content-Type", "application/json");
        return api.send(method, path, BodyPublishers.ofString(json.replace('\'', '"')), all);
    }

    Rest.Answer post(String path, String json) {
        return send("POST", "/topics/" + name + path, json);
    }

    Rest.Answer produce(String... records) {
        return post("/records", body(records));
    }

    static String body(String... records) {
        return "{'records':[" + String.join(",", records) + "]}";
    }

    JsonNode get(String path) {
        return api.get(path, headers).orFail().json();
    }

    JsonNode read(String parameters) {
        return get("/topics/" + name + "/records?from=earliest" + parameters).required("records");
    }

    /** The first page of a search. The arguments are names and values of parameters. */
    JsonNode search(String... parameters) {
        StringBuilder query = new StringBuilder();
        for (int i = 0; i < parameters.length; i += 2) {
            query.append('&')
                    .append(parameters[i])
                    .append('=')
                    .append(URLEncoder.encode(parameters[i + 1], StandardCharsets.UTF_8));
        }
        return get("/topics/" + name + "/records?from=earliest&timeoutMs=60000" + query);
    }

    /** One member of all records, as JSON. */
    List<String> column(String member) {
        return read("").valueStream().map(record -> text(record.path(member))).toList();
    }

    /** An Avro record with the int {@code n}. Further fields begin with a comma. */
    static String order(String moreFields) {
        return "{'type':'record','name':'shop.Order','fields':[{'name':'n','type':'int'}" + moreFields + "]}";
    }

    int register(String suffix, String avro) {
        return register(name + suffix, "AVRO", avro).required("id").asInt();
    }

    JsonNode register(String subject, String type, String schema) {
        return send(
                        "POST",
                        "//subjects/" + subject + "/versions",
                        "{'schemaType':'" + type + "','schema':'" + schema.replace("'", "\\'") + "'}")
                .orFail()
                .json();
    }

    /** Posts a record batch with this value several times to partition 0. */
    Rest.Answer postBatch(String query, BatchBuilder builder, byte[] value, int count) {
        for (int i = 0; i < count; i++) {
            builder.appendBytes(System.currentTimeMillis(), null, value, List.of());
        }
        ByteBuffer built = builder.build(0, -1);
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        return api.post(
                "/topics/" + name + "/partitions/0/batches" + query,
                bytes,
                Map.of("Content-Type", "application/vnd.jofka.record-batches"));
    }

    void deleteSubject(String suffix) {
        send("DELETE", "//subjects/" + name + suffix, "").orFail();
    }

    void configure(String key, String value) {
        send("PATCH", "/topics/" + name + "/configs", "{'configs':{'" + key + "':'" + value + "'}}")
                .orFail();
    }

    /** Large enough to get a batch of its own with {@code batch.size=0}. */
    ProducerRecord<byte[], byte[]> record(byte[] value) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(name, value);
        record.headers().add("padding", new byte[50]);
        return record;
    }

    static KafkaProducer<byte[], byte[]> producer(String bootstrap, Map<String, Object> more) {
        Map<String, Object> configs = new HashMap<>(more);
        configs.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(configs, new ByteArraySerializer(), new ByteArraySerializer());
    }

    static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace("-", ""));
    }

    static byte[] framed(int id, String payload) {
        return hex("00%08x%s".formatted(id, payload));
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    static String text(JsonNode json) {
        return json.toString().replace('"', '\'');
    }

    static void assertRejected(Rest.Answer answer, String... pointers) {
        assertThat(answer.text(), answer.status(), is(422));
        assertThat(answer.text(), answer.json().path("errors").findValuesAsText("pointer"), contains(pointers));
    }
}
