package io.jofka.tests.bench;

import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Measures the processor time of a node for records of about 100 bytes, with each schema type and each validation. */
final class TypedLoad {
    /** Without flushes, a produce costs least, and so the checks weigh most. */
    static final Map<String, String> UNFLUSHED = Map.of("durability", "replicated");

    private static final int POSTS = 1_000;
    private static final int POSTED_RECORDS = 1_000;
    private static final List<Language> LANGUAGES = List.of(
            new Language("AVRO", 68, 6_000_000, List.of("off", "id", "full"), """
                    {"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"customer","type":"string"},
                     {"name":"total","type":"double"},{"name":"paid","type":"boolean"},{"name":"note","type":["null","string"]}]}"""),
            new Language("PROTOBUF", 63, 6_000_000, List.of("off", "full"), """
                    syntax = "proto3";
                    message Order { int64 id = 1; string customer = 2; double total = 3; bool paid = 4; string note = 5; }"""),
            new Language("JSON", 21, 1_000_000, List.of("full"), """
                    {"type":"object","required":["id"],"properties":{"id":{"type":"integer"},"customer":{"type":"string"},
                     "total":{"type":"number"},"paid":{"type":"boolean"},"note":{"type":"string"}}}"""));

    private final Figures figures;
    private final NodeProcess node;

    /** @param padding characters that bring a stored value to 100 bytes */
    private record Language(String type, int padding, int records, List<String> validations, String schema) {
        String body(int count) {
            String record =
                    "{\"value\":{\"id\":1234567,\"customer\":\"customer-42\",\"total\":12.5,\"paid\":true,\"note\":\""
                            + "n".repeat(padding) + "\"}}";
            return "{\"records\":[" + String.join(",", Collections.nCopies(count, record)) + "]}";
        }
    }

    TypedLoad(Figures figures, NodeProcess node) {
        this.figures = figures;
        this.node = node;
        LANGUAGES.forEach(
                language -> register(node.api(), language.type() + "-value", language.type(), language.schema()));
    }

    static void register(Rest api, String subject, String type, String schema) {
        api.post(
                        "//subjects/" + subject + "/versions",
                        Rest.JSON
                                .createObjectNode()
                                .put("schemaType", type)
                                .put("schema", schema)
                                .toString())
                .orFail();
    }

    /** Produces in batches of 128 KiB, and fails if a record is rejected. */
    static void produce(NodeProcess node, int count, IntFunction<ProducerRecord<byte[], byte[]>> records) {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", node.kafka(), "batch.size", 128 << 10, "linger.ms", 50);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < count; i++) {
                var _ = producer.send(records.apply(i), (_, e) -> failure.compareAndSet(null, e));
            }
        }
        if (failure.get() != null) {
            throw new IllegalStateException(failure.get());
        }
    }

    void run() {
        Rest api = node.api();
        for (Language language : LANGUAGES) {
            String topic = language.type();
            byte[] value = encoded(language);
            for (String validation : language.validations()) {
                create(topic, validation);
                measure(
                        validation,
                        "kafka_produce",
                        topic + ",size=" + value.length,
                        language.records(),
                        () -> produce(node, language.records(), _ -> new ProducerRecord<>(topic, value)));
                if (topic.equals("AVRO") && !validation.equals("id")) {
                    String body = language.body(POSTED_RECORDS);
                    measure(
                            validation,
                            "rest_produce",
                            topic,
                            POSTS * POSTED_RECORDS,
                            () -> IntStream.range(0, POSTS)
                                    .forEach(_ -> api.post("/topics/" + topic + "/records", body)
                                            .orFail()));
                }
                api.delete("/topics/" + topic).orFail();
            }
        }
    }

    private void create(String topic, String validation) {
        Map<String, String> configs = new HashMap<>(UNFLUSHED);
        configs.put("schema.value", validation);
        node.api().createTopic(topic, 1, configs);
    }

    private byte[] encoded(Language language) {
        Rest api = node.api();
        String topic = "/topics/" + language.type();
        create(language.type(), "full");
        api.post(topic + "/records", language.body(1)).orFail();
        String base64 = api.get(topic + "/records?format=base64")
                .json()
                .at("/records/0/valueBase64")
                .asText();
        api.delete(topic).orFail();
        return Base64.getDecoder().decode(base64);
    }

    private void measure(String validation, String metric, String config, int records, Runnable work) {
        Bench.sync();
        double before = node.figures().cpuSeconds();
        work.run();
        figures.add(
                validation,
                metric + "_cpu",
                config,
                (node.figures().cpuSeconds() - before) * 1e9 / records,
                "ns/record");
    }
}
