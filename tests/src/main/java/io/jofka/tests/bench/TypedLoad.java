package io.jofka.tests.bench;

import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.ProcessFigures;
import io.jofka.tests.harness.Rest;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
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

    private static final int TURNS = 4;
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
        String topic(String validation) {
            return type + "-" + validation;
        }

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
        for (Language language : LANGUAGES) {
            for (String validation : language.validations()) {
                register(node.api(), language.topic(validation) + "-value", language.type(), language.schema());
            }
        }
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

    /** @param repeat warms up and repeats one workload before the next begins */
    void run(Consumer<Runnable> repeat) {
        for (Language language : LANGUAGES) {
            byte[] value = encoded(language);
            Consumer<String> turn =
                    topic -> produce(node, language.records() / TURNS, _ -> new ProducerRecord<>(topic, value));
            String config = language.type() + ",size=" + value.length;
            repeat.accept(
                    () -> compare(language, language.validations(), "kafka_produce", config, language.records(), turn));
        }
        Language avro = LANGUAGES.getFirst();
        String body = avro.body(POSTED_RECORDS);
        Consumer<String> turn = topic -> IntStream.range(0, POSTS / TURNS)
                .forEach(_ -> node.api()
                        .post("/topics/" + topic + "/records?encode=false", body)
                        .orFail());
        repeat.accept(
                () -> compare(avro, List.of("off", "full"), "rest_produce", avro.type(), POSTS * POSTED_RECORDS, turn));
    }

    private void create(String topic, String validation) {
        Map<String, String> configs = new HashMap<>(UNFLUSHED);
        configs.put("schema.value", validation);
        node.api().createTopic(topic, 1, configs);
    }

    private byte[] encoded(Language language) {
        Rest api = node.api();
        String topic = "/topics/" + language.topic("full");
        create(language.topic("full"), "full");
        api.post(topic + "/records", language.body(1)).orFail();
        String base64 = api.get(topic + "/records?format=base64")
                .json()
                .at("/records/0/valueBase64")
                .asText();
        api.delete(topic).orFail();
        return Base64.getDecoder().decode(base64);
    }

    /**
     * The validations take turns, so that changes in the machine's speed affect them alike. The time of the JIT compilers is
     * a separate figure, because it does not grow with the number of records.
     */
    private void compare(
            Language language,
            List<String> validations,
            String metric,
            String config,
            int records,
            Consumer<String> turn) {
        validations.forEach(validation -> create(language.topic(validation), validation));
        int count = validations.size();
        double[] total = new double[count];
        double[] jit = new double[count];
        for (int step = 0; step < TURNS * count; step++) {
            int i = (step + step / count) % count; // each round starts with another validation
            Bench.sync();
            total[i] -= node.figures().cpuSeconds();
            jit[i] -= ProcessFigures.compilerSeconds(node.pid());
            turn.accept(language.topic(validations.get(i)));
            total[i] += node.figures().cpuSeconds();
            jit[i] += ProcessFigures.compilerSeconds(node.pid());
        }
        for (int i = 0; i < count; i++) {
            String validation = validations.get(i);
            figures.add(validation, metric + "_cpu", config, (total[i] - jit[i]) * 1e9 / records, "ns/record");
            figures.add(validation, metric + "_jit", config, jit[i] * 1e9 / records, "ns/record");
            node.api().delete("/topics/" + language.topic(validation)).orFail();
        }
    }
}
