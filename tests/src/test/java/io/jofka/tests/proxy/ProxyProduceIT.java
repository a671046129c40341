package io.jofka.tests.proxy;

import static io.jofka.tests.proxy.ProxyClient.assertError;
import static io.jofka.tests.proxy.ProxyClient.json;
import static io.jofka.tests.proxy.ProxyClient.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Metadata and produce requests of v2 and v3, judged by the stored bytes. */
@SuppressWarnings("NullAway.Init")
class ProxyProduceIT {
    private static final String JSON = "application/json";
    private static final String ORDER = "{'type':'record','name':'Order','namespace':'shop','fields':["
            + "{'name':'note','type':['null','string']},{'name':'raw','type':'bytes'},"
            + "{'name':'day','type':{'type':'int','logicalType':'date'}}]}";

    private static TestNode node;
    private static ProxyClient proxy;
    private static String cluster;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("proxy-produce").withProperty("jofka.groups.partitions", "1"));
        proxy = new ProxyClient(node.api());
        cluster = "/v3/clusters/"
                + proxy.get("/v3/clusters").json().at("/data/0/cluster_id").asText();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void create(String topic, int partitions) {
        node.api().createTopic(topic, partitions, Map.of("retention.ms", "-1"));
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(json(text).getBytes(UTF_8));
    }

    private static String withId(JsonNode id, String hex) {
        return "00" + HexFormat.of().toHexDigits(id.asInt()) + hex;
    }

    private static List<JsonNode> stream(String topic, String body) {
        return proxy.send("POST", cluster + "/topics/" + topic + "/records", JSON, body)
                .orFail()
                .text()
                .lines()
                .map(ProxyProduceIT::parse)
                .toList();
    }

    private static JsonNode parse(String line) {
        return new Rest.Answer(200, Map.of(), line.getBytes(UTF_8)).json();
    }

    private static List<Integer> codes(List<JsonNode> results) {
        return results.stream().map(result -> result.path("error_code").asInt()).toList();
    }

    @Test
    void jsonKeepsItsQuotesAndLosesItsSpaces() {
        create("json", 1);
        Rest.Answer answer = proxy.produce(
                "json", "json", "{'records':[{'key':'k','value':{ 'a' : [1.10, '\\u00fc b'] }},{'key':7}]}");
        assertThat(answer.header("Content-Type").orElseThrow(), is(ProxyClient.V2));
        assertThat(answer.json().findValuesAsText("offset"), contains("0", "1"));
        assertThat(proxy.stored("json", "key"), contains(hex("'k'"), hex("7")));
        assertThat(proxy.stored("json", "value"), contains(hex("{'a':[1.10,'ü b']}"), "null"));
        assertThat(
                proxy.get("/topics/json/partitions/0/offsets").text(),
                is(json("{'beginning_offset':0,'end_offset':2}")));
    }

    @Test
    void keysLandWhereKcatPutsTheSameBytes() {
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is not installed: its test is skipped");
        create("by-proxy", 13);
        create("by-kcat", 13);
        StringJoiner sent = new StringJoiner(",", "{'records':[", "]}");
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 30; i++) {
            sent.add("{'key':'k" + i + "'},{'key':{ 'id' : " + i + " }},{'key':'\\u00e9\\/" + i + "'}");
            lines.append(json("'k" + i + "'\tv\n{'id':" + i + "}\tv\n'é/" + i + "'\tv\n"));
        }
        proxy.produce("by-proxy", "json", sent.toString()).orFail();
        kcat(lines.toString(), "-P", "-t", "by-kcat", "-K", "\t", "-X", "partitioner=murmur2");
        assertThat(placement("by-proxy"), hasSize(90));
        assertThat(placement("by-proxy"), is(placement("by-kcat")));
    }

    private static List<String> placement(String topic) {
        return kcat("", "-C", "-t", topic, "-o", "beginning", "-e", "-q", "-f", "%k %p\\n")
                .lines()
                .sorted()
                .toList();
    }

    private static String kcat(String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of("kcat", "-b", node.kafka()));
        command.addAll(List.of(arguments));
        return Commands.run(Duration.ofSeconds(60), command, input.getBytes(UTF_8), Map.of(), Path.of("."))
                .orFail();
    }

    @Test
    void anInvalidRequestStoresNoRecordAndNoSchema() {
        create("bad", 1);
        String ints = "'value_schema':" + quoted("'int'");
        assertError(
                proxy.produce("bad", "binary", "{'records':[{'value':'AA=='},{'value':'?'}]}"),
                400,
                "records[1]: The value is not valid base64");
        assertError(proxy.produce("bad", "json", "{'records':[{'value':1},{'partition':1}]}"), 40402, "no partition 1");
        assertError(proxy.produce("bad", "json", "{'records':[{'value':1}]} x"), 400, "not valid JSON");
        assertError(proxy.produce("bad", "json", "{'records':[{'valur':1}]}"), 422, "Unknown field 'valur'");
        assertError(proxy.produce("bad", "avro", "{'records':[]," + ints + "}"), 422, "at least one record");
        assertError(
                proxy.produce("bad", "avro", "{'records':[{'key':1,'value':1}]," + ints + "}"), 42201, "key_schema");
        assertError(proxy.produce("bad", "avro", "{'records':[{'value':1}]}"), 42202, "value_schema");
        assertError(
                proxy.produce("bad", "avro", "{'records':[{'value':1},{'value':'a'}]," + ints + "}"),
                42205,
                "records[1]: Invalid value");
        assertError(
                proxy.produce("bad", "avro", "{'records':[{'value':1}],'key_schema':'{'," + ints + "}"),
                42205,
                "Invalid schema");
        assertError(
                proxy.produce("bad", "avro", "{'records':[{'value':1}],'value_schema_id':9999}"),
                42205,
                "not a version of subject 'bad-value'");
        assertError(proxy.produce("in%20valid", "json", "{'records':[{'value':1}]}"), 40401, "does not exist");
        assertError(
                proxy.send("POST", "/topics/bad", "application/vnd.kafka.json.v1+json", "{}"), 415, "not supported");
        assertError(
                node.api()
                        .post("//topics/bad", json("{'records':[{}]}").getBytes(UTF_8), Map.of("Idempotency-Key", "a")),
                400,
                "only below /api/v1");
        assertThat(proxy.stored("bad", "value"), empty());
        assertThat(proxy.get("/subjects").text(), not(containsString("bad-")));
    }

    @Test
    void avroHasItsOwnJsonEncodingInBothDirections() {
        create("avro", 1);
        String order = "{'note':{'string':'a'},'raw':'ÿ','day':2}";
        JsonNode first = proxy.produce(
                        "avro",
                        "avro",
                        "{'records':[{'key':'k','value':" + order + "}],'key_schema':" + quoted("'string'")
                                + ",'value_schema':" + quoted(ORDER) + "}")
                .orFail()
                .json();
        JsonNode id = first.required("value_schema_id");
        proxy.produce(
                        "avro",
                        "avro",
                        "{'value_schema_id':" + id + ",'records':[{'value':{'note':null,'raw':'','day':0}}]}")
                .orFail();
        assertThat(proxy.get("/subjects/avro-value/versions/1").json().path("id"), is(id));
        assertThat(proxy.stored("avro", "key"), contains(withId(first.required("key_schema_id"), "026b"), "null"));
        assertThat(proxy.stored("avro", "value"), contains(withId(id, "02026102ff04"), withId(id, "000000")));
        assertThat(
                Rest.text(proxy.read(proxy.assigned("avro", "avro")).get(0)),
                is(json("{'topic':'avro','key':'k','value':" + order + ",'partition':0,'offset':0}")));
        assertError(
                proxy.produce("avro", "avro", "{'value_schema':" + quoted("'int'") + ",'records':[{'value':1}]}"),
                40801,
                "incompatible");
        assertError(
                proxy.produce("avro", "protobuf", "{'value_schema_id':" + id + ",'records':[{'value':{}}]}"),
                42205,
                "is AVRO, not PROTOBUF");
    }

    @Test
    void avroMayHaveUnknownFieldsAndOnlyATypedTopicChecksAUuid() {
        String body = "{'records':[{'value':{'id':'x','more':1}}],'value_schema':"
                + quoted(
                        "{'type':'record','name':'R','fields':[{'name':'id','type':{'type':'string','logicalType':'uuid'}}]}")
                + "}";
        create("lenient", 1);
        proxy.produce("lenient", "avro", body).orFail();
        assertThat(Rest.text(proxy.read(proxy.assigned("lenient", "avro")).at("/0/value")), is(json("{'id':'x'}")));
        node.api().createTopic("strict", 1, Map.of("schema.value", "full"));
        assertError(proxy.produce("strict", "avro", body), 42205, "uuid");
    }

    @Test
    void aTopLevelUnionIsReadWithoutItsWrapper() {
        create("events", 1);
        proxy.produce(
                        "events",
                        "avro",
                        "{'records':[{'value':{'string':'a'}}],'value_schema':" + quoted("['int','string']") + "}")
                .orFail();
        assertThat(Rest.text(proxy.read(proxy.assigned("events", "avro")).at("/0/value")), is(json("'a'")));
    }

    @Test
    void jsonKeepsAnUnpairedSurrogateAndTheOtherFormatsRejectIt() {
        String records = "{'records':[{'key':{'\\udc00':1},'value':'a\\ud83d'}]";
        String schemas = ",'key_schema':'{}','value_schema':" + quoted("{'maxLength':2}");
        for (String format : List.of("json", "jsonschema")) {
            String topic = "cut-" + format;
            create(topic, 1);
            proxy.produce(topic, format, records + (format.equals("json") ? "" : schemas) + "}")
                    .orFail();
            assertThat(
                    proxy.get(proxy.assigned(topic, format) + "/records").text(),
                    containsString(json("'key':{'\\uDC00':1},'value':'a\\uD83D'")));
        }
        create("cut", 1);
        String value = "{'records':[{'value':'a\\ud83d'}]";
        assertError(proxy.produce("cut", "binary", value + "}"), 400, "unpaired surrogate");
        assertError(proxy.produce("cut", "json", "{'\\ud83d':1}"), 400, "unpaired surrogate");
        assertError(
                proxy.produce("cut", "avro", value + ",'value_schema':" + quoted("'string'") + "}"),
                42205,
                "unpaired surrogate");
    }

    @Test
    void onlyTheNumbersOfKeysAreRewrittenAsDoubles() {
        create("real", 1);
        String numbers = "[12345678.50,-1e2,7,'1.50é',false]";
        proxy.produce("real", "json", "{'records':[{'key':" + numbers + ",'value':" + numbers + "}]}")
                .orFail();
        assertThat(
                proxy.get(proxy.assigned("real", "json") + "/records").text(),
                containsString(json("'key':[1.23456785E7,-100.0,7,'1.50é',false],'value':" + numbers)));
    }

    @Test
    void protobufTakesTheScalarsThatJsonFormatConverts() {
        create("scalars", 1);
        String schema = quoted("syntax = 'proto3'; message M { string id = 1; bool on = 2; repeated bool all = 3; }");
        proxy.produce(
                        "scalars",
                        "protobuf",
                        "{'value_schema':" + schema + ",'records':[{'value':{'id':123,'on':'true','all':['false']}}]}")
                .orFail();
        assertThat(
                Rest.text(proxy.read(proxy.assigned("scalars", "protobuf")).at("/0/value")),
                is(json("{'id':'123','on':true,'all':[false]}")));
    }

    @Test
    void protobufIsReadWithItsJsonNames() {
        create("proto", 1);
        String schema = quoted("syntax = 'proto3'; message User { string user_name = 1; int64 visits = 2; }");
        JsonNode id = proxy.produce(
                        "proto", "protobuf", "{'value_schema':" + schema + ",'records':[{'value':{'user_name':'a'}}]}")
                .orFail()
                .json()
                .required("value_schema_id");
        assertThat(proxy.stored("proto", "value"), contains(withId(id, "000a0161")));
        assertThat(
                Rest.text(proxy.read(proxy.assigned("proto", "protobuf")).at("/0/value")),
                is(json("{'userName':'a','visits':'0'}")));
    }

    @Test
    void aTypedTopicTakesOnlyRecordsWithItsSchema() {
        node.api().createTopic("typed", 1, Map.of("schema.value", "full"));
        String schema = "'value_schema':" + quoted("{'type':'object','required':['a']}");
        JsonNode id = proxy.produce("typed", "jsonschema", "{" + schema + ",'records':[{'value':{ 'a': 1 }}]}")
                .orFail()
                .json()
                .required("value_schema_id");
        assertError(
                proxy.produce("typed", "jsonschema", "{" + schema + ",'records':[{'value':{}}]}"),
                42205,
                "Invalid value");
        assertError(proxy.produce("typed", "json", "{'records':[{'value':{'a':1}}]}"), 42205, "no schema id");
        assertThat(proxy.stored("typed", "value"), contains(withId(id, hex("{'a':1}"))));
        assertThat(Rest.text(proxy.read(proxy.assigned("typed", "jsonschema")).at("/0/value")), is(json("{'a':1}")));
    }

    @Test
    void metadataDescribesTopicsAndPartitions() {
        create("described", 2);
        String second = json("{'partition':1,'leader':1,'replicas':[{'broker':1,'leader':true,'in_sync':true}]}");
        assertThat(proxy.get("/brokers").text(), is(json("{'brokers':[1]}")));
        assertThat(proxy.get("/topics").text(), containsString("\"described\""));
        JsonNode topic = proxy.get("/topics/described").json();
        assertThat(topic.at("/configs/retention.ms").asText(), is("-1"));
        assertThat(Rest.text(topic.at("/partitions/1")), is(second));
        assertThat(proxy.get("/topics/described/partitions").json(), is(topic.path("partitions")));
        assertThat(proxy.get("/topics/described/partitions/1").text(), is(second));
        assertError(proxy.get("/topics/described/partitions/2"), 40402, "no partition 2");
        assertError(proxy.get("/topics/absent"), 40401, "does not exist");
    }

    @Test
    void aLongResponseHasTheOffsetOfEveryRecord() {
        create("long", 1);
        String records = String.join(",", Collections.nCopies(5_000, "{'value':1}"));
        assertThat(
                proxy.produce("long", "json", "{'records':[" + records + "]}")
                        .json()
                        .findValuesAsText("offset"),
                is(IntStream.range(0, 5_000).mapToObj(Integer::toString).toList()));
    }

    @Test
    void v3CreatesListsAndDeletesTopics() {
        String spec =
                "{'topic_name':'made','partitions_count':3,'configs':[{'name':'cleanup.policy','value':'compact'}]";
        assertThat(
                proxy.send("POST", cluster + "/topics", JSON, spec + ",'validate_only':true}")
                        .status(),
                is(200));
        assertError(proxy.get(cluster + "/topics/made"), 40403, "does not exist");
        Rest.Answer created = proxy.send("POST", cluster + "/topics", JSON, spec + "}");
        assertThat(created.status(), is(201));
        assertThat(created.json().path("partitions_count").asInt(), is(3));
        assertThat(
                created.json().at("/metadata/self").asText(),
                is(node.api().uri("/" + cluster + "/topics/made").toString()));
        assertThat(proxy.get(cluster + "/topics/made").json(), is(created.json()));
        assertThat(proxy.get(cluster + "/topics").json().findValuesAsText("topic_name"), hasItem("made"));
        assertThat(
                proxy.get("/topics/made").json().at("/configs/cleanup.policy").asText(), is("compact"));
        assertError(proxy.send("POST", cluster + "/topics", JSON, spec + "}"), 40002, "already exists");
        assertError(proxy.delete("/v3/clusters/other/topics/made"), 404, "not cluster 'other'");
        assertThat(proxy.delete(cluster + "/topics/made").status(), is(204));
        JsonNode placed = proxy.send(
                        "POST",
                        cluster + "/topics",
                        JSON,
                        "{'topic_name':'made','replicas_assignments':{'0':[1],'1':[1]}}")
                .orFail()
                .json();
        assertThat(placed.path("partitions_count").asInt(), is(2));
    }

    @Test
    void aMissingTopicIsCreatedAsForAKafkaProducer() {
        String one = "{'records':[{'value':1}]}";
        proxy.produce("auto-2", "json", one).orFail();
        assertThat(
                proxy.send("POST", "/v3/clusters/any/topics/auto-3/records", JSON, "{'value':{'type':'JSON','data':1}}")
                        .text(),
                containsString(json("'error_code':200,'cluster_id':'any'")));
        assertThat(proxy.stored("auto-2", "value"), contains(hex("1")));
        assertThat(proxy.stored("auto-3", "value"), contains(hex("1")));
        assertError(proxy.produce("__cluster_metadata", "json", one), 40401, "does not exist");
    }

    @Test
    void scalarsAreConvertedAndWhatIsNotNeededIsIgnored() {
        String spec = "{'topic_name':'lax','partitions_count':'2','replication_factor':'','validate_only':'false',"
                + "'configs':[{'name':'retention.ms','value':-1},{'name':'preallocate','value':true}]}";
        assertThat(
                proxy.send("POST", cluster + "/topics", JSON, spec)
                        .orFail()
                        .json()
                        .path("partitions_count")
                        .asInt(),
                is(2));
        assertThat(
                proxy.get(cluster + "/topics/lax/configs/preallocate")
                        .json()
                        .path("value")
                        .asText(),
                is("true"));
        assertError(
                proxy.send("POST", cluster + "/topics", JSON, "{'topic_name':'a','partitions_count':'x'}"),
                422,
                "partitions_count");
        String body =
                "{'value_schema':'','value_schema_id':0,'key_schema':'x','records':[{'value':1,'partition':0.0}]}";
        proxy.send("POST", "/topics/lax?api_key=k", ProxyClient.type("json") + "; charset=ISO-8859-1", body)
                .orFail();
        assertThat(
                stream("lax", "{'partition_id':'0','timestamp':1767225600.5}")
                        .getFirst()
                        .path("timestamp")
                        .asText(),
                is("2026-01-01T00:00:00.500Z"));
        String instance = proxy.assigned("lax", "json");
        proxy.post(instance + "/positions", "{'offsets':[{'topic':'lax','partition':'0','offset':'1'}]}")
                .orFail();
        assertThat(
                proxy.get(instance + "/records?timeout=0&timeout=x&max_bytes=")
                        .json()
                        .findValuesAsText("offset"),
                contains("1"));
        proxy.delete(instance).orFail();
    }

    @Test
    void recordsThatNeedSeveralBatchesKeepTheirOrderAndOffsets() {
        node.api().createTopic("split", 2, Map.of("max.message.bytes", "200"));
        List<String> values = IntStream.range(0, 9)
                .mapToObj(i -> "'" + String.valueOf(i).repeat(50) + "'")
                .toList();
        String records = values.stream()
                .map(value -> "{'partition':0,'value':" + value + "},{'partition':1}")
                .collect(Collectors.joining(",", "{'records':[", "]}"));
        assertThat(
                proxy.produce("split", "json", records).orFail().json().findValuesAsText("offset"),
                is(IntStream.range(0, 18).mapToObj(i -> "" + i / 2).toList()));
        String lines = values.stream()
                .map(value -> "{'partition_id':0,'value':{'type':'JSON','data':" + value + "}}")
                .collect(Collectors.joining());
        assertThat(
                stream("split", lines).stream()
                        .map(result -> result.path("offset").asInt())
                        .toList(),
                is(IntStream.range(9, 18).boxed().toList()));
        assertThat(
                proxy.stored("split", "value"),
                is(Stream.of(values, values)
                        .flatMap(List::stream)
                        .map(ProxyProduceIT::hex)
                        .toList()));
    }

    @Test
    void aStreamHasAResultForEachRecordAndEndsAtInvalidJson() {
        create("stream", 1);
        List<JsonNode> results = stream("stream", """
                {'key':{'type':'STRING','data':'k'},'value':{'type':'JSON','data':'}'},
                 'headers':[{'name':'h','value':'dg=='}],'timestamp':'2026-01-01T00:00:00Z'}{'value':{'type':'BINARY','data':'?'}}
                {'value':{'type':'BINARY','data':'/w=='}} {'value':nothing} {'value':{'type':'STRING','data':'late'}}
                """);
        assertThat(codes(results), contains(200, 400, 200, 400));
        assertThat(results.getFirst().path("timestamp").asText(), is("2026-01-01T00:00:00Z"));
        assertThat(Rest.text(results.getFirst().path("value")), is(json("{'type':'JSON','size':3}")));
        assertThat(results.get(2).path("offset").asInt(), is(1));
        assertThat(proxy.stored("stream", "key"), contains(hex("k"), "null"));
        assertThat(proxy.stored("stream", "value"), contains(hex("'}'"), "ff"));
        assertThat(
                node.api().get("/topics/stream/partitions/0/records?offset=0").text(),
                containsString(json("[{'name':'h','value':'v'}]")));
    }

    @Test
    void aStreamNamesSchemasInAllWays() {
        create("named", 1);
        String order = "'data':{'note':null,'raw':'','day':0}";
        JsonNode first = stream("named", "{'value':{'type':'AVRO','schema':" + quoted("'long'") + ",'data':1}}")
                .getFirst()
                .path("value");
        List<JsonNode> results = stream(
                "named",
                "{'value':{'data':2}}{'value':{'schema_version':1,'data':3}}{'value':{'schema_id':"
                        + first.path("schema_id") + ",'data':4}}"
                        + "{'key':{'subject':'named-value','data':5}}{'key':{'data':6}}{'value':{'schema_version':2,'data':7}}"
                        + "{'value':{'type':'AVRO','subject_name_strategy':'TOPIC_RECORD_NAME','schema':"
                        + quoted(ORDER) + "," + order + "}}"
                        + "{'value':{'type':'JSON','schema_version':1,'data':8}}");
        assertThat(codes(results), contains(200, 200, 200, 200, 42205, 42205, 200, 400));
        assertThat(
                results.subList(0, 3).stream()
                        .map(result -> result.path("value"))
                        .toList(),
                everyItem(is(first)));
        assertThat(results.get(3).path("key"), is(first));
        assertThat(results.get(6).at("/value/subject").asText(), is("named-shop.Order"));
        assertThat(proxy.stored("named", "value").get(3), is(withId(first.path("schema_id"), "08")));
    }
}
