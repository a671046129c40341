package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.DEADLINE;
import static io.jofka.tests.schemas.TypedTopic.base64;
import static io.jofka.tests.schemas.TypedTopic.order;
import static io.jofka.tests.schemas.TypedTopic.text;
import static java.util.Objects.requireNonNull;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import io.jofka.tests.queues.Receiver;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.hamcrest.Matcher;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups, queues, webhooks and live tails on typed topics, and the rights to their schemas. */
class TypedReadersIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path users = Files.writeString(folder.resolve("users"), "admin:admin-secret\nann:ann-secret\n");
        node = TestNode.start(Receiver.allowed(NodeOptions.fresh("typed-readers"))
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String login(String user) {
        return "Basic " + base64((user + ":" + user + "-secret").getBytes(StandardCharsets.UTF_8));
    }

    private static TypedTopic as(String user, String topic) {
        return new TypedTopic(node.api(), topic, Map.of("Authorization", login(user)));
    }

    private static TypedTopic withOneOrder(String name) {
        TypedTopic topic = as("admin", name).created(1, "'schema.value':'full'");
        topic.register("-value", order(""));
        topic.produce("{'value':{'n':1}}").orFail();
        return topic;
    }

    @Test
    void aGroupMemberPollsPlainJson() {
        TypedTopic topic = withOneOrder("polled");
        JsonNode[] last = {
            topic.send("PUT", "/groups/g/members/m", "{'topics':['polled'],'autoOffsetReset':'earliest'}")
                    .orFail()
                    .json()
        };
        Await.until(DEADLINE, "a record", () -> {
            last[0] = topic.send(
                            "POST",
                            "/groups/g/members/m/poll",
                            "{'waitMs':5000,'cursor':" + last[0].path("cursor") + "}")
                    .orFail()
                    .json();
            return last[0].findValue("value") != null;
        });
        assertThat(text(last[0].findValue("value")), is("{'n':1}"));
    }

    @Test
    @Timeout(120)
    void everyReaderGetsLargeLongsAsStrings() throws IOException, InterruptedException {
        TypedTopic topic = as("admin", "longs").created(1, "'schema.key':'full','schema.value':'full'");
        topic.register("-key", "'long'");
        topic.register("-value", order(",{'name':'id','type':['null','long']}"));
        String value = "{'n':1,'id':'1712238412889623555'}";
        topic.produce("{'key':'9007199254740993','value':" + value + "}").orFail();
        assertThat(text(topic.read("&longs=number").at("/0/value")), is("{'n':1,'id':1712238412889623555}"));
        assertThat(text(topic.read("&longs=schema").at("/0/value")), is(value));
        String record = ("'key':'9007199254740993','keySchemaId':\\d+,'value':\\Q" + value + "\\E").replace('\'', '"');
        Matcher<String> hasRecord = matchesPattern("(?s).*" + record + ".*");

        topic.send("PUT", "/queues/longs", "{'topics':['longs'],'configs':{'share.auto.offset.reset':'earliest'}}")
                .orFail();
        String where = URLEncoder.encode("value.id == 1712238412889623555", StandardCharsets.UTF_8);
        for (String read : List.of(
                "/topics/longs/records?",
                "/topics/longs/records?where=" + where + "&",
                "/topics/longs/partitions/0/records?",
                "/topics/longs/records/latest?key=9007199254740993&",
                "/queues/longs/records?")) {
            assertThat(read, topic.get(read + "format=auto").toString(), hasRecord);
        }
        String fetch = "{'positions':[{'topic':'longs','partition':0,'offset':0}]}";
        assertThat(topic.send("POST", "/records/fetch", fetch).text(), hasRecord);
        assertThat(
                topic.send("POST", "/queues/longs/receive", "{'waitMs':20000}").text(), hasRecord);

        String member = "/groups/exact/members/m";
        JsonNode[] last = {
            topic.send("PUT", member, "{'topics':['longs'],'autoOffsetReset':'earliest'}")
                    .orFail()
                    .json()
        };
        Await.until(DEADLINE, "a record", () -> {
            String poll = "{'waitMs':5000,'cursor':" + last[0].path("cursor") + "}";
            last[0] = topic.send("POST", member + "/poll", poll).orFail().json();
            return last[0].findValue("value") != null;
        });
        assertThat(last[0].toString(), hasRecord);
        assertThat(firstEvent("/topics/longs/records?from=earliest"), hasRecord);
    }

    @Test
    void largeNumbersOfOtherJsonAreStringsOnRequest() {
        TypedTopic plain = as("admin", "large-plain").created(1, "");
        TypedTopic typed = as("admin", "large-typed").created(1, "'schema.value':'full'");
        typed.send("POST", "//subjects/large-typed-value/versions", "{'schemaType':'JSON','schema':'{}'}")
                .orFail();
        for (TypedTopic topic : List.of(plain, typed)) {
            topic.produce("{'value':{'n':1,'id':1712238412889623555}}").orFail();
            assertThat(
                    topic.get("/topics/" + topic.name() + "/records?longs=string")
                            .at("/records/0/value")
                            .toString(),
                    is("{\"n\":1,\"id\":\"1712238412889623555\"}"));
        }
    }

    @ParameterizedTest
    @CsvSource({"AVRO, 1", "PROTOBUF, 2", "JSON, 3"})
    void whatJavaScriptReadsAndPostsAgainIsTheSameRecord(String type, long seed) {
        TypedTopic topic = as("admin", "trip-" + type).created(1, "");
        for (String part : List.of("-key", "-value")) {
            topic.register(topic.name() + part, type, requireNonNull(TypedRoundTrip.SCHEMAS.get(type)));
        }
        int count = 50;
        topic.produce(TypedRoundTrip.records(new Random(seed), count)).orFail();
        List<String> formats = List.of("", "&format=schema", "&format=base64", "&longs=string", "&longs=schema");

        for (String format : formats) {
            topic.produce(TypedRoundTrip.throughJavaScript(topic.read("&maxRecords=" + count + format)))
                    .orFail();
        }

        assertThat(topic.read("").findValues("valueSchemaId").size(), greaterThan(count));
        JsonNode stored = topic.read("&format=base64");
        stored.forEach(record -> ((ObjectNode) record).remove("offset"));
        assertThat(stored.size(), is(count * (1 + formats.size())));
        for (int i = count; i < stored.size(); i++) {
            assertThat(formats.get(i / count - 1), stored.get(i), is(stored.get(i % count)));
        }
    }

    @Test
    void everyRouteEncodesForASubjectUnlessItIsToldNotTo() {
        TypedTopic source = as("admin", "unencoded").created(1, "");
        source.produce("{'value':{'n':1}}").orFail();
        TypedTopic topic = as("admin", "subject-only").created(1, "");
        int id = topic.register("-value", order(""));
        String encoded = base64(TypedTopic.framed(id, "02"));
        String body = TypedTopic.body("{'topic':'subject-only','value':{'n':1}}");

        for (String query : List.of("", "?encode=false")) {
            topic.post("/records" + query, body).orFail();
            topic.post("/partitions/0/records" + query, body).orFail();
            topic.post("/records/raw" + query, "{'n':1}").orFail();
            topic.send("POST", "/transactions" + query, body).orFail();
            source.post("/records/copy" + query, "{'target':'subject-only'}").orFail();
        }
        topic.produce(
                        "{'valueBase64':'" + encoded + "'}",
                        "{'value':" + text(topic.read("&format=text").at("/0/value")) + "}")
                .orFail();

        List<String> expected = new ArrayList<>(Collections.nCopies(12, encoded));
        Collections.fill(expected.subList(5, 10), base64("{\"n\":1}".getBytes(StandardCharsets.UTF_8)));
        Await.until(DEADLINE, "all records", () -> topic.read("").size() == expected.size());
        assertThat(topic.read("&format=base64").findValuesAsText("valueBase64"), is(expected));
        TypedTopic.assertRejected(topic.produce("{'value':{'n':1,'m':1}}"), "/records/0/value/m");
    }

    private static String firstEvent(String path) throws IOException, InterruptedException {
        HttpRequest tail = HttpRequest.newBuilder(node.rest().resolve("/api/v1" + path))
                .header("Accept", "text/event-stream")
                .header("Authorization", login("admin"))
                .build();
        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> lines = client.send(tail, BodyHandlers.ofLines()).body()) {
            return lines.filter(line -> line.startsWith("data:")).findFirst().orElseThrow();
        }
    }

    @Test
    void aWebhookGetsPlainJsonAlsoOfALaterVersion() throws IOException {
        TypedTopic topic = withOneOrder("pushed");
        List<String> posts = new CopyOnWriteArrayList<>();
        try (Receiver receiver =
                new Receiver(post -> posts.add(post.headers().get("content-type") + " " + post.body()) ? 200 : 500)) {
            topic.send(
                            "PUT",
                            "/queues/pushed",
                            "{'topics':['pushed'],'configs':{'share.auto.offset.reset':'earliest'}}")
                    .orFail();
            topic.send("PUT", "/queues/pushed/push", "{'url':'" + receiver.url() + "'}")
                    .orFail();
            Await.until(DEADLINE, "a request", () -> posts.size() == 1);
            topic.register("-value", order(",{'name':'m','type':'int','default':5}"));
            topic.produce("{'value':{'n':2}}").orFail();
            Await.until(DEADLINE, "another request", () -> posts.size() == 2);
        }
        assertThat(posts, contains("application/json {\"n\":1}", "application/json {\"n\":2,\"m\":5}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "full"})
    void aDeadLetterStaysReadableAndWaitsForTheSchemaOfATypedTopic(String validation) {
        TypedTopic jobs = withOneOrder("jobs-" + validation);
        TypedTopic letters = as("admin", "letters-" + validation)
                .created(1, "'errors.deadletterqueue.group.enable':true,'schema.value':'" + validation + "'");
        String queue = "/queues/" + jobs.name();
        jobs.send(
                        "PUT",
                        queue,
                        "{'topics':['" + jobs.name()
                                + "'],'configs':{'share.auto.offset.reset':'earliest','errors.deadletterqueue.topic.name':'"
                                + letters.name() + "'}}")
                .orFail();
        JsonNode job = jobs.send("POST", queue + "/receive", "{'waitMs':20000}")
                .orFail()
                .json()
                .at("/records/0");
        assertThat(text(job.path("value")), is("{'n':1}"));
        jobs.send(
                        "POST",
                        queue + "/acknowledge",
                        "{'acks':[{'action':'reject','receipt':" + job.path("receipt") + "}]}")
                .orFail();
        if (validation.equals("full")) {
            Await.until(
                    DEADLINE,
                    "the reason",
                    () -> jobs.get(queue).path("blocked").asText().contains("subject 'letters-full-value'"));
            letters.register("-value", order(""));
        }
        Await.until(DEADLINE, "the copy", () -> !letters.read("").isEmpty());
        assertThat(letters.column("value"), contains("{'n':1}"));
    }

    private static void acl(String permission, String topic) {
        as("admin", topic)
                .send(
                        "POST",
                        "/acls",
                        "{'items':[{'principal':'User:ann','operation':'all','resourceType':'topic','permission':'"
                                + permission + "','resourceName':'" + topic + "'}]}")
                .orFail();
    }

    @Test
    @Timeout(120)
    void aSchemaOfAnotherTopicNeedsItsRightAlsoWhileATailIsOpen() throws IOException, InterruptedException {
        TypedTopic admin = as("admin", "open").created(1, "");
        TypedTopic ann = as("ann", "open");
        int id = as("admin", "closed").register("-value", order(",{'name':'salary','type':'int','default':9}"));
        String record = "{'value':{'n':1},'valueSchemaId':" + id + "}";
        acl("allow", "open");
        assertThat(ann.produce(record).status(), is(403));
        assertThat(
                ann.with("Content-Type", "application/x-ndjson")
                        .post("/records", record)
                        .text(),
                containsString("\"stored\":0,\"failed\":1"));
        acl("allow", "closed");
        ann.produce(record).orFail();
        HttpRequest tail = HttpRequest.newBuilder(node.api().uri("/topics/open/records?from=earliest&format=schema"))
                .headers("Accept", "text/event-stream", "Authorization", login("ann"))
                .build();
        try (HttpClient client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                Stream<String> lines = client.send(tail, BodyHandlers.ofLines()).body()) {
            Iterator<String> records =
                    lines.filter(line -> line.contains("\"offset\"")).iterator();
            assertThat(records.next(), containsString("salary"));
            acl("deny", "closed");
            admin.produce(record).orFail();
            assertThat(records.next(), allOf(containsString("valueError"), not(containsString("salary"))));
        }
    }

    @Test
    void theRightToATopicCoversTheDefaultsOfItsUntypedRecords() {
        var _ = withOneOrder("earlier");
        acl("allow", "earlier");
        String body = "{'valueFields':['n:int'],'records':[{'valueBase64':'"
                + base64("{\"n\":2}".getBytes(StandardCharsets.UTF_8)) + "'}]}";
        assertThat(
                as("ann", "earlier").post("/schemas/decode", body).orFail().text(),
                is(as("admin", "earlier").post("/schemas/decode", body).orFail().text()));
    }
}
