package io.jofka.node.records;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.node.rest.RandomJson;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever is produced is read back byte for byte, in every form of produce and in every format of reading. */
class RoundTripTest {
    private static final int RECORDS = 400;
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final List<String> CONFUSING =
            List.of("[7]", "[]", "{}", "{\"a\":null}", "7", "-0.5", "true", "false", "null", "\"quoted\"", "\"[7]\"");
    private static DataServer server;

    @BeforeAll
    static void start() {
        server = new DataServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Bytes as they must be stored, and a member of the request that says them. */
    private record Part(byte @Nullable [] bytes, String member) {}

    private record Header(String name, Part value) {}

    private record Sent(Part key, Part value, List<Header> headers, long timestampMs) {}

    private final List<Sent> sent = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 20, 300, 4_000, 50_000})
    void jsonAndLinesAndEveryFormatOfReadingAgree(long seed) throws Exception {
        RandomJson random = new RandomJson(new Random(seed));
        String topic = "trip-" + seed;
        server.topic(topic, 1);
        for (int i = 0; i < RECORDS; i++) {
            sent.add(draw(random));
        }
        StringBuilder batch = new StringBuilder("{\"records\":[");
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < RECORDS; i++) {
            if (i < RECORDS / 2) {
                batch.append(i == 0 ? "" : ",").append(record(sent.get(i)));
            } else {
                lines.append(record(sent.get(i)).replace('\n', ' ')).append('\n');
            }
        }
        HttpResponse<String> response = server.post("/topics/" + topic + "/records", batch + "]}");
        assertThat(response.body(), response.statusCode(), is(200));
        HttpResponse<String> summary =
                server.post("/topics/" + topic + "/records", lines.toString(), "Content-Type", "application/x-ndjson");
        assertThat(
                summary.body().lines().toList().getLast(),
                is("{\"summary\":{\"lines\":200,\"stored\":200,\"failed\":0}}"));
        for (String format : new String[] {"base64", "text", "auto", "json"}) {
            check(
                    format,
                    server.get("/topics/" + topic + "/partitions/0/records?maxRecords=1000&format=" + format)
                            .body());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 20, 300})
    void whatIsPostedIsReadAndWhatIsReadIsPostedAsTheSameRecord(long seed) throws Exception {
        RandomJson random = new RandomJson(new Random(seed));
        ArrayNode posted = MAPPER.createArrayNode();
        for (int i = 0; i < RECORDS; i++) {
            posted.add(confusingRecord(random));
        }
        String topic = store("posted-" + seed, posted);
        JsonNode stored = read(topic, "base64");

        JsonNode read = read(topic, "auto");
        for (int i = 0; i < RECORDS; i++) {
            for (String member : List.of("key", "value", "headers")) {
                if (posted.get(i).has(member)) {
                    assertThat(
                            posted.get(i).toString(),
                            read.get(i).path(member),
                            is(posted.get(i).path(member)));
                }
            }
        }
        for (String format : List.of("auto", "schema", "base64", "text")) {
            JsonNode copies = read(store(topic + format, withoutNulls(read(topic, format))), "base64");
            for (int i = 0; i < RECORDS; i++) {
                // an object that is read as text is posted as text, and gets the header that says so
                boolean isText = format.equals("text");
                assertThat(
                        format,
                        isText ? withoutTypes(copies.get(i)) : copies.get(i),
                        is(isText ? withoutTypes(stored.get(i)) : stored.get(i)));
            }
        }
    }

    @Test
    void aTypeHeaderIsAddedOnlyWhereAReadWouldDiffer() throws Exception {
        String topic = store("marked", MAPPER.readTree("""
                [{"key":"7","value":[7]},{"value":"null"},{"value":9007199254740993},{"key":7,"value":"[7]"},
                 {"value":"[7]","headers":[{"name":"content-type","value":"text/plain"}]}]"""));

        assertThat(
                read(topic, "text")
                        .valueStream()
                        .map(record -> record.path("value").asText() + record.findValuesAsText("name"))
                        .toList(),
                contains(
                        "[7][]",
                        "null[]",
                        "9007199254740993[]",
                        "[7][jofka-key-type, jofka-value-type]",
                        "[7][content-type]"));
        assertThat(read(topic, "auto").at("/2/value").textValue(), is("9007199254740993"));
        assertThat(read(topic, "json").at("/1/value").textValue(), is("null"));
    }

    @Test
    void longsOfSchemasAsStringsLeaveOtherNumbersAlone() throws Exception {
        String value = "{\"id\":9007199254740993}";
        store("large", MAPPER.readTree("[{\"value\":" + value + "}]"));

        assertThat(server.get("/topics/large/records?longs=schema").body(), containsString(value));
    }

    /** A record whose parts have the same bytes as others of another type, with headers that may suggest either. */
    private static ObjectNode confusingRecord(RandomJson random) throws Exception {
        ObjectNode record = MAPPER.createObjectNode().put("timestampMs", random.below(1_000_000));
        for (String part : List.of("key", "value")) {
            String json = CONFUSING.get(random.below(CONFUSING.size()));
            switch (random.below(7)) {
                case 0 -> record.put(part + "Base64", random.bytes());
                case 1 -> record.put(part + "Base64", json.getBytes(StandardCharsets.UTF_8));
                case 2 -> record.put(part, random.below(2) == 0 ? "" : random.text());
                case 3 -> record.put(part, json);
                case 4 -> record.put(part, " " + json + "\n");
                default -> record.set(part, MAPPER.readTree(json));
            }
        }
        if (record.path("key").isNull()) {
            record.remove("key");
        }
        for (int i = random.below(5) - 1; i > 0; i--) {
            ObjectNode header = record.withArray("headers").addObject();
            header.put("name", List.of("", "a", "content-type", "Content-Type").get(random.below(4)));
            switch (random.below(5)) {
                case 0 -> header.put("valueBase64", "/wA=");
                case 1 -> header.put("value", "text/plain; charset=utf-8");
                case 2 -> header.put("value", "application/json");
                case 3 -> header.put("value", random.below(2) == 0 ? "" : "[7]");
                default -> {}
            }
        }
        return record;
    }

    private static String store(String topic, JsonNode records) {
        server.topic(topic, 1);
        HttpResponse<String> response = server.post("/topics/" + topic + "/records", "{\"records\":" + records + "}");
        assertThat(response.body(), response.statusCode(), is(200));
        return topic;
    }

    private static JsonNode read(String topic, String format) throws Exception {
        return MAPPER.readTree(server.get("/topics/" + topic + "/partitions/0/records?maxRecords=1000&format=" + format)
                        .body())
                .required("records");
    }

    /** As generated clients send them. */
    private static JsonNode withoutNulls(JsonNode records) {
        records.forEach(record -> ((ObjectNode) record)
                .properties()
                .removeIf(member -> member.getValue().isNull()));
        return records;
    }

    private static JsonNode withoutTypes(JsonNode record) {
        return record.<ObjectNode>deepCopy()
                .set("headers", MAPPER.createArrayNode().addAll(ownHeaders(record)));
    }

    /** JSON.stringify writes this for an emoji that a slice has cut in half. */
    @Test
    void jsonWithAnUnpairedSurrogateStaysJsonWhileTextWithOneNamesItsRecord() {
        String value = "{\"n\":7,\"text\":\"cut \\ud83d\"}";
        server.topic("cut", 1);

        assertThat(
                server.post("/topics/cut/records", "{\"records\":[{\"value\":" + value + "}]}")
                        .statusCode(),
                is(200));
        for (String query :
                List.of("", "&format=json", "&longs=string", "&where=value.n%3D%3D7", "&where=value.text!%3D'a'")) {
            assertThat(
                    query,
                    server.get("/topics/cut/records?from=earliest" + query).body(),
                    containsString("\"value\":" + value));
        }
        assertThat(
                server.post("/topics/cut/records", "{\"records\":[{\"value\":1},{\"value\":\"\\ud83d\"}]}")
                        .body(),
                containsString("in /records/1: unpaired surrogate"));
    }

    @Test
    void aDryRunNamesThePartitionsThatTheRecordsThenGet() throws Exception {
        server.topic("placed", 7);
        String body = """
                {"records":[{"key":"a","value":1},{"key":"b","value":2},{"key":"a","value":3,"partition":3},
                            {"key":"c","value":4}]}""";

        JsonNode planned = MAPPER.readTree(
                server.post("/topics/placed/records?dryRun=true", body).body());
        JsonNode stored =
                MAPPER.readTree(server.post("/topics/placed/records", body).body());

        assertThat(planned.required("partitions"), is(MAPPER.createArrayNode().addAll(stored.findValues("partition"))));
    }

    private static Sent draw(RandomJson random) {
        List<Header> headers = new ArrayList<>();
        for (int i = random.below(4) - 1; i > 0; i--) {
            headers.add(new Header(random.text(), part(random, "value")));
        }
        return new Sent(part(random, "key"), part(random, "value"), headers, random.below(1_000_000));
    }

    private static Part part(RandomJson random, String name) {
        switch (random.below(5)) {
            case 0 -> {
                return new Part(null, random.below(2) == 0 ? "" : "\"" + name + "\":null");
            }
            case 1 -> {
                byte[] bytes = random.bytes();
                String base64 = Base64.getEncoder().encodeToString(bytes);
                return new Part(bytes, "\"" + name + "Base64\" : \"" + base64 + "\"");
            }
            case 2 -> {
                String text = random.text();
                return new Part(text.getBytes(StandardCharsets.UTF_8), "\"" + name + "\":" + random.quoted(text));
            }
            default -> {
                String json = random.compositeOrNumber().replace('\n', ' ');
                return new Part(json.getBytes(StandardCharsets.UTF_8), "\"" + name + "\": " + json);
            }
        }
    }

    private static String record(Sent record) {
        String given = record.value().member();
        List<String> members = new ArrayList<>(List.of(
                given.isEmpty() ? "\"tombstone\":true" : given, record.key().member()));
        List<String> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            String value = header.value().member();
            headers.add("{" + (value.isEmpty() ? "" : value + ",") + "\"name\":" + quoted(header.name()) + "}");
        }
        if (!headers.isEmpty()) {
            members.add("\"headers\":[" + String.join(",", headers) + "]");
        }
        members.add("\"timestampMs\":" + record.timestampMs());
        members.removeIf(String::isEmpty);
        return "{" + String.join(" ,\t", members) + "}";
    }

    private static String quoted(String text) {
        return MAPPER.getNodeFactory().textNode(text).toString();
    }

    private void check(String format, String page) throws Exception {
        JsonNode records = MAPPER.readTree(page).path("records");
        assertThat(records.size(), is(RECORDS));
        for (int i = 0; i < RECORDS; i++) {
            JsonNode read = records.get(i);
            Sent record = sent.get(i);
            String what = format + " " + i + " " + read;
            assertThat(what, read.path("offset").asInt(), is(i));
            assertThat(what, read.path("timestampMs").asLong(), is(record.timestampMs()));
            same(what, read, "key", record.key().bytes());
            same(what, read, "value", record.value().bytes());
            List<JsonNode> headers = ownHeaders(read);
            assertThat(what, headers.size(), is(record.headers().size()));
            for (int h = 0; h < record.headers().size(); h++) {
                JsonNode header = headers.get(h);
                assertThat(
                        what,
                        header.path("name").asText(),
                        is(record.headers().get(h).name()));
                same(what, header, "value", record.headers().get(h).value().bytes());
            }
        }
    }

    private static List<JsonNode> ownHeaders(JsonNode record) {
        return record.path("headers")
                .valueStream()
                .filter(header -> !header.path("name").asText().matches("jofka-(key|value)-type"))
                .toList();
    }

    /** Text and base64 give the bytes themselves; JSON gives what the bytes mean. */
    private static void same(String what, JsonNode in, String name, byte @Nullable [] bytes) throws Exception {
        JsonNode text = in.path(name);
        JsonNode base64 = in.path(name + "Base64");
        if (bytes == null) {
            assertThat(what, (text.isMissingNode() || text.isNull()) && base64.isMissingNode(), is(true));
        } else if (!base64.isMissingNode()) {
            assertThat(what, Base64.getDecoder().decode(base64.asText()), equalTo(bytes));
        } else if (text.isTextual()) {
            byte[] shown = text.asText().getBytes(StandardCharsets.UTF_8);
            byte[] meant = bytes.length > 1 && bytes[0] == '"' && !java.util.Arrays.equals(shown, bytes)
                    ? MAPPER.readTree(bytes).asText().getBytes(StandardCharsets.UTF_8)
                    : bytes;
            assertThat(what, shown, equalTo(meant));
        } else {
            assertThat(what, text, equalTo(MAPPER.readTree(bytes)));
        }
    }
}
