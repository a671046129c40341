package io.jofka.tests.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random records are saved in every format, and load without an option as the same records, also in another cluster. {@code
 * -Dseeds=} sets the number of seeds, and {@code -Dseed=} the first.
 */
class FileRoundTripIT {
    private static final int RECORDS = 60;
    private static final int PARTITIONS = 2;
    private static final AtomicInteger TOPICS = new AtomicInteger();

    private static final List<String> SAVES = List.of(
            "/file",
            "/file?spreadsheet=true",
            "/file?raw=true",
            "/file?raw=true&spreadsheet=true",
            "/file?type=json",
            "/file?type=json&raw=true",
            "/file?columns=_timestamp,_partition,_key,s,n,_value,_headers,_partitionCount,_keySchema,_valueSchema,_tombstone");

    private static final String MEMBERS =
            "/file?columns=_timestamp,_partition,_partitionCount,_key,_headers,id,s,n,list,_tombstone";

    private static final List<String> TEXTS = List.of(
            "",
            "",
            " ",
            "a",
            "null",
            "true",
            "17",
            "007",
            "-5",
            "1.250",
            "4.01234E+12",
            "Total",
            "[1]",
            "{}",
            "{\"_key\":1}",
            "\"",
            ",",
            ";",
            "\t",
            "\n",
            "\r\n",
            "\\",
            "'",
            "=1+1",
            "@",
            "//",
            "base64:",
            "AA==",
            "\0",
            "\u007f",
            "\ufeff",
            "ö",
            "\ud83d\ude00",
            "9007199254740993");

    private static final List<Long> LONGS =
            List.of(0L, -1L, 10L, 9_007_199_254_740_993L, Long.MAX_VALUE, Long.MIN_VALUE);

    private static final Map<String, String> SCHEMAS = Map.of(
            "AVRO",
            "{'type':'record','name':'Row','fields':[{'name':'id','type':'long'},{'name':'s','type':['null','string']},"
                    + "{'name':'n','type':['long','null'],'default':10},{'name':'list','type':{'type':'array','items':'long'}}]}",
            "PROTOBUF",
            "syntax = 'proto3'; message Row { int64 id = 1; optional string s = 2; optional int64 n = 3; repeated int64 list = 4; }"
                    + " message Other { string t = 1; }",
            "JSON",
            "{'type':'object','properties':{'id':{'type':'integer'},'s':{'type':['string','null']},"
                    + "'n':{'type':['integer','null']},'list':{'type':'array','items':{'type':'integer'}}}}");

    /** All their fields can be null. */
    private static final Map<String, String> SPARSE_SCHEMAS = Map.of(
            "AVRO",
            "{'type':'record','name':'Sparse','fields':[{'name':'s','type':['null','string']},"
                    + "{'name':'t','type':['null','string'],'default':null}]}",
            "PROTOBUF",
            "syntax = 'proto3'; message Sparse { oneof choice { string s = 1; string t = 2; } }",
            "JSON",
            "{'type':'object','properties':{'s':{'type':['string','null']},'t':{'type':['string','null']}}}");

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static TestNode other;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("round-trip"));
        other = TestNode.start(NodeOptions.fresh("round-trip-other"));
        // every id means another schema there
        topic(other).register("-value", TypedTopic.order(""));
    }

    @AfterAll
    static void stop() {
        node.close();
        other.close();
    }

    static Stream<Arguments> seeds() {
        long first = Long.getLong("seed", Long.getLong("seeds.base", 1));
        return LongStream.range(first, first + Integer.getInteger("seeds", 1))
                .boxed()
                .flatMap(seed -> Stream.of("NONE", "AVRO", "PROTOBUF", "JSON").map(type -> Arguments.of(type, seed)));
    }

    private static TypedTopic topic(TestNode at) {
        return TypedTopic.create(at.api(), "t" + TOPICS.incrementAndGet(), PARTITIONS, "");
    }

    private static TypedTopic withSchemas(TypedTopic topic, String type) {
        if (SCHEMAS.containsKey(type)) {
            topic.register("-key", "'string'");
            topic.register(topic.name() + "-value", type, SCHEMAS.get(type));
        }
        return topic;
    }

    private static <T> T any(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static String text(Random random) {
        return Stream.generate(() -> any(random, TEXTS))
                .limit(random.nextBoolean() ? 1 : 3)
                .collect(Collectors.joining());
    }

    /** Null, text or binary data that does not begin like a schema id. */
    private static void putBytes(Random random, ObjectNode object, String name) {
        byte[] binary = new byte[1 + random.nextInt(20)];
        random.nextBytes(binary);
        binary[0] = -1;
        switch (random.nextInt(6)) {
            case 0 -> object.putNull(name);
            case 1 -> object.put(name + "Base64", binary);
            case 2 -> object.put(name + "Base64", text(random).getBytes(UTF_8));
            default -> object.put(name, text(random));
        }
    }

    private static void putRow(Random random, ObjectNode record) {
        ObjectNode row = record.putObject("value").put("id", any(random, LONGS));
        row.put("s", random.nextInt(4) == 0 ? null : text(random));
        row.put("n", random.nextInt(4) == 0 ? null : any(random, LONGS));
        row.putArray("list").add(any(random, LONGS));
    }

    /** @param onlyRows whether all values but those of tombstones have the members of a row */
    private static TypedTopic source(String type, long seed, boolean onlyRows) {
        TypedTopic topic = withSchemas(topic(node), type);
        Random random = new Random(seed);
        ObjectNode body = Rest.JSON.createObjectNode();
        ArrayNode records = body.putArray("records");
        for (int i = 0; i < RECORDS; i++) {
            ObjectNode record = records.addObject().put("partition", random.nextInt(PARTITIONS));
            if (type.equals("NONE")) {
                putBytes(random, record, "key");
            } else {
                record.put("key", random.nextInt(4) == 0 ? null : onlyRows ? "k" + text(random) : text(random));
            }
            if (onlyRows && random.nextInt(8) == 0) {
                record.putNull("value");
            } else if (onlyRows || random.nextInt(3) > (type.equals("NONE") ? 1 : 0)) {
                putRow(random, record);
            } else if (type.equals("NONE")) {
                putBytes(random, record, "value");
            } else if (type.equals("PROTOBUF") && random.nextBoolean()) {
                record.put("valueMessage", "Other").putObject("value").put("t", text(random));
            } else {
                record.putNull("value");
            }
            ArrayNode headers = record.putArray("headers");
            for (int count = random.nextInt(3); count > 0; count--) {
                putBytes(random, headers.addObject().put("name", "h" + text(random)), "value");
            }
        }
        node.api()
                .post("/topics/" + topic.name() + "/records?encode=true", body.toString())
                .orFail();
        return topic;
    }

    private static Rest.Answer copy(TypedTopic source, String save, TypedTopic target, String query) {
        byte[] file = source.api()
                .get("/topics/" + source.name() + "/records" + save)
                .orFail()
                .body();
        return target.api()
                .post(
                        "/topics/" + target.name() + "/records/file" + query,
                        file,
                        Map.of("Content-Type", "application/octet-stream"));
    }

    /** Sorted, without the members that may differ. */
    private static List<String> records(TypedTopic topic, String format, String... ignored) {
        return topic.read("&maxRecords=1000&format=" + format)
                .valueStream()
                .map(record ->
                        ((ObjectNode) record).<ObjectNode>without("topic").<JsonNode>without(List.of(ignored)))
                .map(JsonNode::toString)
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyFileGivesTheSameBytes(String type, long seed) {
        TypedTopic source = source(type, seed, false);
        List<String> stored = records(source, "base64");
        assertThat(stored, hasSize(RECORDS));
        for (String save : Stream.concat(SAVES.stream(), Stream.of("?from=earliest&maxRecords=1000"))
                .toList()) {
            TypedTopic target = topic(node);
            String context = "-Dseed=" + seed + " " + save;
            // a page of a read does not say how many partitions its topic has
            Rest.Answer loaded = copy(source, save, target, SAVES.contains(save) ? "" : "?repartition=false");
            assertThat(context + " " + loaded.text(), loaded.status(), is(200));
            assertThat(context, records(target, "base64"), is(stored));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anotherClusterReadsTheSameValues(String type, long seed) {
        TypedTopic source = source(type, seed, false);
        String[] ignored = {"partition", "offset", "keySchemaId", "valueSchemaId"};
        for (String save : List.of("/file", "/file?raw=true", "/file?type=json", "/file?type=json&raw=true")) {
            TypedTopic target = withSchemas(topic(other), type);
            String context = "-Dseed=" + seed + " " + save;
            Rest.Answer loaded = copy(source, save, target, "");
            assertThat(context + " " + loaded.text(), loaded.status(), is(200));
            assertThat(context, records(target, "auto", ignored), is(records(source, "auto", ignored)));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theColumnsOfAllFieldsGiveTheSameBytes(String type, long seed) {
        TypedTopic source = source(type, seed, true);
        TypedTopic target = withSchemas(topic(node), type);
        Rest.Answer loaded = copy(source, MEMBERS, target, "");
        assertThat("-Dseed=" + seed + " " + loaded.text(), loaded.status(), is(200));
        // without a schema, cells have no types
        String[] ignored = type.equals("NONE") ? new String[] {"valueBase64"} : new String[0];
        assertThat("-Dseed=" + seed, records(target, "base64", ignored), is(records(source, "base64", ignored)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void rowsOfNullsAndEmptyTextsGiveTheSameBytes(String type, long seed) {
        Random random = new Random(seed);
        for (List<String> columns : List.of(List.of("s"), List.of("s", "t"))) {
            TypedTopic source = sparseTopic(type);
            ObjectNode body = Rest.JSON.createObjectNode();
            for (int i = 0; i < RECORDS; i++) {
                ObjectNode row = body.withArray("records").addObject().putObject("value");
                columns.forEach(row::putNull);
                if (i % 3 > 0) {
                    row.put(any(random, columns), i % 3 == 1 ? "" : text(random));
                }
            }
            node.api()
                    .post("/topics/" + source.name() + "/records", body.toString())
                    .orFail();
            TypedTopic target = sparseTopic(type);
            String context = "-Dseed=" + seed + " " + columns;
            Rest.Answer loaded = copy(source, "/file?columns=" + String.join(",", columns), target, "?format=csv");
            assertThat(context + " " + loaded.text(), loaded.status(), is(200));
            String[] ignored = {"partition", "offset", "timestampMs"};
            assertThat(context, records(target, "base64", ignored), is(records(source, "base64", ignored)));
        }
    }

    private static TypedTopic sparseTopic(String type) {
        TypedTopic topic = topic(node);
        if (SPARSE_SCHEMAS.containsKey(type)) {
            topic.register(topic.name() + "-value", type, SPARSE_SCHEMAS.get(type));
        }
        return topic;
    }

    @Test
    void aClusterWithoutTheSchemaRejectsTheFileUntilItIsRegistered() {
        String schema = TypedTopic.order(",{'name':'cents','type':'int'}");
        TypedTopic source = topic(node);
        int id = source.register("-value", schema);
        String header = TypedTopic.base64(TypedTopic.framed(id, ""));
        source.produce(
                        "{'partition':0,'value':{'n':3,'cents':45000},'valueSchemaId':" + id + "}",
                        "{'partition':0,'valueBase64':'AgQ=','headers':[{'name':'__value_schema_id','valueBase64':'"
                                + header + "'}]}")
                .orFail();
        TypedTopic target = topic(other);
        for (String save : SAVES) {
            assertThat(
                    save,
                    copy(source, save, target, "").text(),
                    allOf(containsString("INVALID_RECORD"), containsString("saved with schema " + id)));
        }
        assertThat(target.column("value"), is(empty()));

        copy(source, "/file?raw=true", target, "?encode=false").orFail();
        assertThat(records(target, "base64"), is(records(source, "base64")));

        for (String save : SAVES) {
            TypedTopic registered = topic(other);
            registered.register("-value", schema);
            copy(source, save, registered, "").orFail();
            assertThat(save, registered.column("value"), is(List.of("{'n':3,'cents':45000}", "{'n':1,'cents':2}")));
        }
    }
}
