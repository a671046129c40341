package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.json.Json;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of typed topics under random schema changes. {@code -Dseeds=} sets their number, and {@code -Dseed=} the first. */
class RandomVersionsIT {
    private static final int CHANGES = 6;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("random-versions"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    static Stream<Arguments> seeds() {
        long first = Long.getLong("seed", Long.getLong("seeds.base", 1));
        return LongStream.range(first, first + Integer.getInteger("seeds", 6))
                .boxed()
                .flatMap(seed -> Stream.of("AVRO", "PROTOBUF", "JSON").map(language -> Arguments.of(language, seed)));
    }

    private static TypedTopic topic(String name) {
        TypedTopic topic = TypedTopic.create(node.api(), name, 1, "'schema.value':'full'");
        // every sequence of compatible changes is also one of these
        topic.send("PUT", "//config/" + name + "-value", "{'compatibility':'NONE'}")
                .orFail();
        return topic;
    }

    /** Posts a value, and returns the members of its record as a read prints them. */
    private static Map<String, String> post(TypedTopic topic, String value, String longs, String context) {
        Rest.Answer stored = topic.produce("{'value':" + value + "}");
        assertThat(context + " " + value + " " + stored.text(), stored.status(), is(200));
        String records = Json.rawMembers(node.api()
                        .get("/topics/" + topic.name() + "/partitions/0/records?offset=-1&longs=" + longs)
                        .orFail()
                        .text())
                .getOrDefault("records", "");
        return Json.rawMembers(records.substring(1, records.length() - 1));
    }

    /** Numbers without their notation, and the Protobuf message by its name. */
    private static Map<String, String> meaning(Map<String, String> record, Map<String, String> firstMessages) {
        Map<String, String> fields = new HashMap<>(Json.rawMembers(record.getOrDefault("value", "")));
        fields.replaceAll((_, json) -> json.matches("-?\\d.*")
                ? new BigDecimal(json).stripTrailingZeros().toString()
                : json);
        fields.put(
                "message",
                record.getOrDefault("valueMessage", firstMessages.getOrDefault(record.get("valueSchemaId"), "")));
        return fields;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anAcceptedBodyKeepsItsMeaningAfterEveryChange(String language, long seed) {
        TypedTopic topic = topic("changes-" + language + seed);
        EvolvingSchema schema = new EvolvingSchema(language, seed);
        Map<String, Map<String, String>> accepted = new LinkedHashMap<>();
        Map<String, String> firstMessages = new HashMap<>();
        for (int change = 0; change <= CHANGES; change++) {
            String context = "-Dseed=" + seed + " " + schema.text();
            String id = topic.register(topic.name() + "-value", language, schema.text())
                    .path("id")
                    .asText();
            firstMessages.put(
                    id, language.equals("PROTOBUF") ? schema.text().replaceFirst(".*?message (\\w+).*", "\"$1\"") : "");
            accepted.forEach((value, before) -> meaning(post(topic, value, "number", context), firstMessages)
                    .forEach((field, json) -> assertThat(
                            context + " " + value + " " + field, json, is(before.getOrDefault(field, json)))));
            accepted.computeIfAbsent(
                    schema.value(), value -> meaning(post(topic, value, "number", context), firstMessages));
            schema.change();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyFieldIsFoundAsAReadShowsIt(String language, long seed) {
        TypedTopic topic = topic("search-" + language + seed);
        EvolvingSchema schema = new EvolvingSchema(language, seed);
        for (int change = 0; change < CHANGES / 2; change++) {
            topic.register(topic.name() + "-value", language, schema.text());
            Map<String, String> record = post(topic, schema.value(), "auto", "-Dseed=" + seed);
            Json.rawMembers(record.getOrDefault("value", "")).forEach((field, json) -> {
                String text = unquoted(json);
                for (List<String> filter : List.of(
                        List.of("where", "value." + field + " == " + json),
                        List.of("valueContains", text),
                        List.of("contains", text.toUpperCase(Locale.ROOT)),
                        List.of("jsonPointer", "/" + field, "equals", text))) {
                    assertThat(
                            "-Dseed=" + seed + " " + filter,
                            topic.search(filter.toArray(String[]::new)).findValuesAsText("offset"),
                            hasItem(record.getOrDefault("offset", "")));
                }
            });
            schema.change();
        }
    }

    private static String unquoted(String json) {
        try {
            return json.startsWith("\"") ? Rest.JSON.readTree(json).asText() : json;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
