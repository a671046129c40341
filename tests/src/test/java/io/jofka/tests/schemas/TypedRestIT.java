package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.PROTO;
import static io.jofka.tests.schemas.TypedTopic.assertRejected;
import static io.jofka.tests.schemas.TypedTopic.base64;
import static io.jofka.tests.schemas.TypedTopic.body;
import static io.jofka.tests.schemas.TypedTopic.framed;
import static io.jofka.tests.schemas.TypedTopic.hex;
import static io.jofka.tests.schemas.TypedTopic.order;
import static io.jofka.tests.schemas.TypedTopic.text;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plain JSON on every path of REST that produces. */
class TypedRestIT {
    @SuppressWarnings("NullAway.Init")
    private static NodeProcess node;

    @BeforeAll
    static void start() {
        node = NodeProcess.start("typed-rest");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static TypedTopic orders(String name) {
        TypedTopic topic = TypedTopic.create(node.api(), name, 1, "'schema.value':'full'");
        topic.register("-value", order(""));
        return topic;
    }

    private static List<String> stored(TypedTopic topic, String member) {
        return topic.read("&format=base64")
                .valueStream()
                .map(record -> record.path(member + "Base64").asText())
                .toList();
    }

    @Test
    void jsonIsStoredWithTheNewestVersionOrTheNamedOne() {
        TypedTopic topic = TypedTopic.create(node.api(), "json", 1, "'schema.value':'id','schema.key':'full'");
        assertThat(topic.produce("{'value':1}").text(), containsString("Subject 'json-value' has no version"));
        int key = topic.register("-key", "'string'");
        int first = topic.register("-value", order(""));
        int second = topic.register("-value", order(",{'name':'s','type':'string','default':'x'}"));
        topic.produce(
                        "{'key':'\\u00e9\\n','value':{'n':1}}",
                        "{'value':{'n':2},'valueSchemaId':" + first + "}",
                        "{'value':null}")
                .orFail();
        topic.post("/records?coerce=true", body("{'value':{'n':'3','s':'4'}}")).orFail();
        assertThat(
                stored(topic, "value"),
                contains(
                        base64(framed(second, "020278")),
                        base64(framed(first, "04")),
                        "",
                        base64(framed(second, "060234"))));
        assertThat(stored(topic, "key").getFirst(), is(base64(framed(key, "06c3a90a"))));
        JsonNode value = topic.get("/topics/json/schemas").path("value");
        assertThat(
                text(value),
                startsWith("{'validation':'id','subject':'json-value','id':" + second
                        + ",'version':2,'schemaType':'AVRO'"));
        topic.produce("{'value':" + value.path("exampleJson").asText() + "}").orFail();
    }

    @Test
    void aBodyFailsAsAWholeWithAPointerForEachFaultAndALineAlone() {
        TypedTopic topic = orders("faults");
        int foreign = topic.register("-other", "'int'");
        String faults = body(
                "{'value':{'n':1}}",
                "{'value':{'n':'1'}}",
                "{'value':{'n':1,'x':2}}",
                "{'valueBase64':'e30='}",
                "{'value':1,'valueSchemaId':" + foreign + "}",
                "{'value':1,'valueSchemaId':9999}",
                "{'value':1,'valueSchemaId':-1}",
                "{'value':{'n':1},'valueMessage':'Nope'}",
                "{'key':1,'keyMessage':'A'}",
                "{'keyBase64':'AA==','keySchemaId':1}",
                "{'keyMessage':7}");
        for (String query : List.of("", "?dryRun=true")) {
            assertRejected(
                    topic.post("/records" + query, faults),
                    "/records/1/value/n",
                    "/records/2/value/x",
                    "/records/3/valueBase64",
                    "/records/4/value",
                    "/records/5/value",
                    "/records/6/valueSchemaId",
                    "/records/7/value",
                    "/records/8/key",
                    "/records/9/keyBase64",
                    "/records/10/keyMessage");
        }
        topic.post("/records?dryRun=true", body("{'value':{'n':1}}")).orFail();
        TypedTopic lines = topic.with("Content-Type", "application/x-ndjson");
        assertThat(lines.post("/records?dryRun=true", "{'value':{'n':1}}").status(), is(400));
        assertThat(
                lines.post("/records", "{'value':{'n':2}}\n{'value':{'n':[]}}\n{'valueBase64':''}\n{'value':{'n':3}}")
                        .text(),
                allOf(containsString("\"/value/n\""), containsString("\"stored\":2,\"failed\":2")));
        assertThat(topic.column("value"), contains("{'n':2}", "{'n':3}"));
    }

    @Test
    void protobufAndJsonSchemaAreStrictAboutTypes() {
        TypedTopic topic = TypedTopic.create(node.api(), "strict", 1, "'schema.value':'full','schema.key':'full'");
        topic.register("strict-value", "PROTOBUF", PROTO);
        topic.register("strict-key", "JSON", "{'properties':{'id':{'type':'integer'}}}");
        assertRejected(
                topic.produce("{'value':{'s':['x']}}", "{'value':{'s':12}}", "{'key':{'id':'a'}}"),
                "/records/0/value/s",
                "/records/1/value/s",
                "/records/2/key/id");
        assertThat(text(topic.get("/topics/strict/schemas").at("/value/messages")), is("['shop.A','shop.B']"));
    }

    @Test
    void withEncodeOffOnlyAnIdEncodesAndAReadLeavesNumbersAsBytes() {
        TypedTopic topic = TypedTopic.create(node.api(), "untyped", 1, "");
        int own = topic.register("-value", order(""));
        int foreign = topic.register("-other", "'int'");
        String number =
                base64(ByteBuffer.allocate(Long.BYTES).putLong((long) own << 24).array());
        topic.post(
                        "/records?encode=false",
                        body(
                                "{'keyBase64':'" + number + "','value':{'x':1}}",
                                "{'value':{'n':1},'valueSchemaId':" + own + "}",
                                "{'value':7,'valueSchemaId':" + foreign + "}"))
                .orFail();
        assertThat(topic.column("valueSchemaId"), contains("", "" + own, "" + foreign));
        assertThat(text(topic.read("&format=schema").at("/2/value")), is("7"));
        for (String format : List.of("auto", "schema")) {
            assertThat(
                    text(topic.read("&format=" + format).get(0)),
                    not(anyOf(containsString("keyError"), containsString("keySchemaId"))));
        }
    }

    @Test
    void rawBodiesAndTheDataOfCloudEventsAreEncoded() {
        TypedTopic topic = orders("raw");
        topic.register("-key", "'long'");
        topic.configure("schema.key", "full");
        String event =
                "{'specversion':'1.0','id':'a','source':'/s','type':'t','datacontenttype':'application/json','partitionkey':'8','data':{'n':%s}}";
        TypedTopic events = topic.with("Content-Type", "application/cloudevents-batch+json");
        topic.post("/records/raw?key=7", "\uFEFF{'n':1}\r\n").orFail();
        events.post("/records", "[" + event.formatted(2) + "]").orFail();
        assertRejected(
                events.post("/records", "[" + event.formatted(2) + "," + event.formatted(true) + "]"), "/1/data/n");
        assertRejected(events.post("/records", "[" + event.replace("{'n':%s}", "null") + "]"), "/0/data");
        assertRejected(topic.post("/records/raw?key=x", "{'n':1.5}"), "?key", "/n");
        assertRejected(topic.with("Content-Type", "text/plain").post("/records/raw", "{'n':1}"), "");
        assertThat(topic.post("/records/raw", "{'n':").status(), is(400));
        assertThat(topic.column("value"), contains("{'n':1}", "{'n':2}"));
        assertThat(topic.column("key"), contains("7", "8"));
        assertThat(
                topic.read("").findValuesAsText("name"),
                contains("ce_specversion", "ce_id", "ce_source", "ce_type", "ce_partitionkey"));
    }

    @Test
    void anEncodedNullDoesNotReadAsATombstone() {
        TypedTopic topic = TypedTopic.create(node.api(), "nulls", 1, "'schema.value':'full'");
        int id = topic.register("nulls-value", "AVRO", "['null','string']")
                .path("id")
                .asInt();
        String stored = base64(framed(id, "00"));
        topic.produce("{'valueBase64':'" + stored + "'}").orFail();
        assertThat(topic.read("").findValuesAsText("valueBase64"), contains(stored));
    }

    @Test
    void recordsThatWereReadAreStoredAgainByteForByte() {
        TypedTopic topic = TypedTopic.create(node.api(), "again", 1, "'schema.value':'id'");
        JsonNode version = topic.register("again-value", "PROTOBUF", PROTO);
        String header = base64(hex("01" + version.path("guid").asText() + "0202"));
        topic.produce(
                        "{'value':{'n':1},'valueMessage':'B'}",
                        "{'valueBase64':'" + base64(framed(version.path("id").asInt(), "00ff")) + "'}",
                        "{'valueBase64':'CAc=','headers':[{'name':'__value_schema_id','valueBase64':'" + header
                                + "'}]}")
                .orFail();
        assertThat(topic.column("value"), contains("{'n':1}", "", "{'n':7}"));
        node.api()
                .post("/topics/again/records", "{\"records\":" + topic.read("") + "}")
                .orFail();
        for (List<String> parts : List.of(stored(topic, "value"), topic.column("headers"))) {
            assertThat(parts.subList(3, 6), is(parts.subList(0, 3)));
        }
    }

    @Test
    void defaultsCannotExpandARequestWithoutLimit() {
        TypedTopic topic = orders("expanding");
        topic.register("-value", order(",{'name':'s','type':'string','default':'" + "x".repeat(20_000) + "'}"));
        String many = body(Collections.nCopies(50_000, "{'value':{'n':1}}").toArray(String[]::new));
        // more than the memory for bodies in all, which each request must give back
        for (int i = 0; i < 9; i++) {
            assertThat(topic.post("/records", many).problem(), is("body-too-large"));
        }
        assertThat(topic.read("").size(), is(0));
    }

    @Test
    @Tag("extended")
    void largeJsonValuesAtTheSameTimeDoNotExhaustTheHeap() {
        // the node validates them one after the other, so the last request waits for all others
        Rest patient = new Rest(node.rest(), TypedTopic.DEADLINE.multipliedBy(2));
        TypedTopic topic = TypedTopic.create(patient, "trees", 1, "'schema.value':'full'");
        topic.register("trees-value", "JSON", "{'items':{'$ref':'#'},'additionalProperties':{'$ref':'#'}}");
        String value = Collections.nCopies(10_000, "{'a':".repeat(50) + "1" + "}".repeat(50))
                .toString();
        List<CompletableFuture<Rest.Answer>> answers = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> topic.post("/records/raw", value), Thread::startVirtualThread))
                .limit(6)
                .toList();
        answers.forEach(answer -> assertThat(answer.join().problem(), is("record-too-large")));
    }

    @Test
    void aSmallRecordCannotFillASmallHeapWithJson() {
        TypedTopic topic = TypedTopic.create(node.api(), "zeros", 1, "'schema.value':'full'");
        topic.register(
                "zeros-value",
                "PROTOBUF",
                "syntax='proto3'; message M { repeated M m = 1; int32 " + "n".repeat(400) + " = 2; }");
        topic.produce("{'value':{'m':" + Collections.nCopies(30_000, "{}") + "}}")
                .orFail();
        assertThat(topic.read("").path(0).path("valueError").asText(), containsString("too large"));
    }

    @Test
    void readersThatHoldLargeJsonShareALimitWithDefaults() throws Exception {
        TypedTopic topic = TypedTopic.create(node.api(), "held", 1, "'schema.value':'full'");
        topic.register(
                "held-value",
                "PROTOBUF",
                "syntax='proto3'; message M { repeated M m = 1; int32 " + "n".repeat(400) + " = 2; }");
        for (int i = 0; i < 8; i++) {
            topic.produce("{'value':{'m':" + Collections.nCopies(4_500, "{}") + "}}")
                    .orFail();
        }
        TypedTopic padded = TypedTopic.create(node.api(), "padded-defaults", 1, "'schema.value':'full'");
        padded.register("-value", order(",{'name':'a','type':'string','default':'" + "x".repeat(50_000) + "'}"));
        String records = body(String.join(",", Collections.nCopies(400, "{'value':{'n':1}}")));
        HttpRequest read = HttpRequest.newBuilder(
                        node.api().uri("/topics/held/records?from=earliest&maxBytes=16000000"))
                .build();
        HttpClient stalled =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            int status = 200;
            for (int i = 0; i < 200 && status == 200; i++) {
                status = stalled.send(read, HttpResponse.BodyHandlers.ofInputStream())
                        .statusCode();
            }
            assertThat(status, is(503));
            assertThat(padded.post("/records", records).problem(), is("overloaded"));
            topic.produce("{'value':{}}").orFail();
        } finally {
            stalled.shutdownNow();
        }
        Await.until(
                Duration.ofSeconds(30),
                "the memory is free",
                () -> padded.post("/records", records).status() == 200);
    }

    private static String keyed(String topic) {
        return body(IntStream.range(0, 20)
                .mapToObj(i -> "{'topic':'" + topic + "','key':{'n':" + i + "},'value':{'n':1}}")
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"once,/topics/once/records", "atomic,/transactions"})
    void anIdempotencyKeyIsReplayedWhateverHappensToTheSchemas(String name, String path) {
        TypedTopic topic = TypedTopic.create(node.api(), name, 8, "");
        Function<String, Rest.Answer> send =
                key -> topic.with("Idempotency-Key", name + key).send("POST", path, keyed(name));
        String untyped = send.apply("untyped").orFail().text();
        topic.register("-key", order(""));
        topic.configure("schema.key", "full");
        String typed = send.apply("typed").orFail().text();
        List<Runnable> changes = List.of(
                () -> topic.register("-key", order(",{'name':'s','type':'int','default':1}")),
                () -> topic.deleteSubject("-key"),
                () -> topic.configure("schema.key", "off"),
                () -> topic.configure("schema.value", "id"));
        for (Runnable change : changes) {
            change.run();
            assertThat(send.apply("untyped").text(), is(untyped));
            assertThat(send.apply("typed").text(), is(typed));
        }
        assertThat(send.apply("new").problem(), is("invalid-record"));
        assertThat(topic.read("&isolation=readUncommitted").size(), is(40));
    }

    @Test
    void aTransactionMustBeAbortedIfANewVersionWouldChangeARepeatedRequest() {
        TypedTopic topic = TypedTopic.create(node.api(), "cursor", 8, "'schema.key':'id','schema.value':'id'");
        topic.register("-key", order(""));
        topic.register("-value", order(""));
        for (String suffix : List.of("-key", "-value")) {
            TypedTopic open = topic.with(
                    "Jofka-Transaction",
                    topic.send("PUT", "/transactions/t" + suffix, "{}")
                            .orFail()
                            .json()
                            .path("cursor")
                            .asText());
            assertRejected(open.produce("{'value':{}}"), "/records/0/value/n");
            open.post("/records", keyed("")).orFail();
            topic.register("-unrelated" + suffix, "'int'");
            assertThat(open.post("/records", keyed("")).text(), containsString("\"duplicate\":true"));
            topic.register(suffix, order(",{'name':'s','type':'int','default':1}"));
            assertThat(open.post("/records", keyed("")).problem(), is("transaction-abortable"));
        }
        assertThat(topic.read("&isolation=readUncommitted").size(), is(40));
    }

    @Test
    void aRepeatedRequestOfATransactionIsNotCalledInvalidAfterItsVersionWasDeleted() {
        TypedTopic topic = orders("withdrawn");
        String record = "{'value':{'n':1},'valueSchemaId':" + topic.register("-value", order("")) + "}";
        TypedTopic open = topic.with(
                "Jofka-Transaction",
                topic.send("PUT", "/transactions/withdrawn", "{}")
                        .orFail()
                        .json()
                        .path("cursor")
                        .asText());
        open.produce(record).orFail();
        topic.deleteSubject("-value");
        assertThat(open.produce(record).problem(), is("transaction-abortable"));
    }

    @Test
    void theLatestValueOfATypedKeyIsFoundWithEveryVersion() {
        TypedTopic topic = TypedTopic.create(node.api(), "keys", 8, "'schema.key':'full'");
        topic.register("-key", "'int'");
        topic.produce("{'key':1,'value':'old'}", "{'key':2,'value':'kept'}").orFail();
        int id = topic.register("-key", "'long'");
        topic.produce(
                        "{'key':1,'value':'new'}",
                        "{'keyBase64':'Bg==','value':'header','headers':[{'name':'__key_schema_id','valueBase64':'"
                                + base64(framed(id, "")) + "'}]}")
                .orFail();
        assertThat(
                Stream.of(1, 2, 3)
                        .map(key -> topic.get("/topics/keys/records/latest?key=" + key)
                                .path("value")
                                .asText())
                        .toList(),
                contains("new", "kept", "header"));
    }

    @Test
    void aDemoLoadDoesNotStartOnATypedTopic() {
        assertRejected(orders("demo").send("POST", "/demo", "{'topic':'demo'}"), "/topic");
    }
}
