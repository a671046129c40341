package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Selected records and the results of searches are copied to a topic, each once. */
class CopyRecordsIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static Rest api;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("copy-records").withProperty("jofka.groups.partitions", "1"));
        api = node.api();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Bodies have ' for ". */
    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static void produce(String topic, int count, IntFunction<String> record) {
        String records = IntStream.range(0, count).mapToObj(record).collect(Collectors.joining(","));
        api.post("/topics/" + topic + "/records", json("{'records':[" + records + "]}"))
                .orFail();
    }

    private static Rest.Answer lines(String topic, String query) {
        return api.get("/topics/" + topic + "/records" + query, Map.of("Accept", "text/plain"));
    }

    private static Rest.Answer copy(String topic, String query, String body, String key) {
        return api.post(
                "/topics/" + topic + "/records/copy" + query,
                json(body).getBytes(StandardCharsets.UTF_8),
                Map.of("Content-Type", "application/json", "Idempotency-Key", key));
    }

    @Test
    void pagesThatAreAllSentTwiceCopyEachRecordOnceAndInOrder() {
        api.createTopic("paged", 3, Map.of());
        api.createTopic("paged-to", 2, Map.of("max.message.bytes", "4000"));
        // some records fill a page alone
        produce(
                "paged",
                120,
                i -> "{'key':'k" + i % 5 + "','value':'" + i % 5 + " " + i + " " + "x".repeat(i % 17 == 0 ? 3_000 : 100)
                        + "'}");
        JsonNode page = Rest.JSON.createObjectNode();
        int pages = 0;
        while (!page.path("atEnd").asBoolean()) {
            String query = page.has("cursor") ? "?cursor=" + page.get("cursor").asText() : "";
            page = copy("paged", query, "{'target':'paged-to'}", "page-" + ++pages)
                    .orFail()
                    .json();
            assertThat(
                    copy("paged", query, "{'target':'paged-to'}", "page-" + pages)
                            .orFail()
                            .json(),
                    is(page));
        }
        assertThat(pages, greaterThan(10));
        for (int key = 0; key < 5; key++) {
            assertThat(
                    lines("paged-to", "?keyEquals=k" + key).text(),
                    is(lines("paged", "?keyEquals=k" + key).text()));
        }
        assertThat(lines("paged-to", "").text().lines().count(), is(120L));
    }

    @Test
    void aCopyToTheSameTopicEndsAndKeepsAllBytesButNotTheTime(@TempDir Path folder) {
        api.createTopic("same", 1, Map.of("max.message.bytes", "300"));
        long anHourAgo = System.currentTimeMillis() - 3_600_000;
        List<String> parts = List.of(
                "'keyBase64':'AAAAAAAAAAc=','valueBase64':'/w==','headers':[{'name':'h','valueBase64':'AP8='},{'name':'h'}]",
                "'key':'','value':''",
                "'key':'gone','value':null",
                "'value':' {  }  '");
        produce("same", 12, i -> "{" + parts.get(i % 4) + ",'timestampMs':" + anHourAgo + "}");
        assertThat(
                new EmbeddedCli(node.rest(), folder).run("topic copy same same").ok(),
                is("Copied 12 records to same.\n"));
        JsonNode all = api.get("/topics/same/records?format=base64").json().get("records");
        assertThat(all.size(), is(24));
        for (int i = 0; i < 12; i++) {
            for (String member : List.of("keyBase64", "valueBase64", "value", "headers")) {
                assertThat(all.get(i + 12).path(member), is(all.get(i).path(member)));
            }
            assertThat(all.get(i + 12).get("timestampMs").asLong(), greaterThan(anHourAgo));
        }
    }

    @Test
    void aSelectionIsCopiedInItsOrderOrRejected(@TempDir Path folder) {
        api.createTopic("picked", 1, Map.of());
        api.createTopic("picked-to", 1, Map.of());
        produce("picked", 5, i -> "{'value':'v" + i + "'}");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        for (String absent : List.of("0:5", "0:99", "1:0")) {
            assertThat(
                    cli.run("topic copy picked picked-to --record 0:1 --record " + absent)
                            .failed(1),
                    containsString("no committed record"));
        }
        assertThat(cli.run("topic copy picked picked-to --dry-run").ok(), is("Would copy 5 records to picked-to.\n"));
        assertThat(lines("picked-to", "").text(), is(""));
        cli.run("topic copy picked picked-to --record 0:3 --record 0:1").ok();
        cli.run("topic copy picked picked-to --record 0:3 --record 0:0 --cursor 1")
                .ok();
        cli.run("topic copy picked picked-to offset==4").ok();
        assertThat(lines("picked-to", "").text(), is("v3\nv1\nv0\nv4\n"));
        assertThat(
                copy("picked", "?contains=v", "{'target':'picked-to','records':[]}", "both")
                        .status(),
                is(400));
        String ofRead = api.get("/topics/picked/records?maxRecords=1")
                .json()
                .get("cursor")
                .asText();
        assertThat(
                copy("picked", "?cursor=" + ofRead, "{'target':'picked-to'}", "read")
                        .status(),
                is(400));
    }

    @Test
    void aTypedTargetEncodesPlainJsonAndNamesARecordThatDoesNotFit(@TempDir Path folder) {
        String schema = json("{'type':'record','name':'A','fields':[{'name':'n','type':'long'}]}");
        for (String topic : List.of("typed", "typed-too")) {
            api.send(
                            "POST",
                            "//subjects/" + topic + "-value/versions",
                            BodyPublishers.ofString(Rest.JSON
                                    .createObjectNode()
                                    .put("schema", schema)
                                    .toString()),
                            Map.of("Content-Type", "application/json"))
                    .orFail();
            api.createTopic(topic, 1, Map.of("schema.value", "full"));
        }
        api.createTopic("plain", 1, Map.of());
        produce("plain", 3, i -> i == 1 ? "{'value':{'m':1}}" : "{'value':{'n':900719925474099" + i + "}}");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        assertThat(
                cli.run("topic copy plain typed").failed(1),
                containsString("offset 1 of partition 0 cannot be copied"));
        assertThat(cli.run("topic copy plain typed value.n>0").err(), containsString("The filter failed on 1 record"));
        cli.run("topic copy typed typed-too").ok();
        assertThat(lines("typed-too", "").text(), is(json("{'n':9007199254740990}\n{'n':'9007199254740992'}\n")));
    }

    @Test
    void copiesKeepTheirPartitionsWithinATopicOrOnRequest(@TempDir Path folder) {
        List.of("placed", "placed-to").forEach(topic -> api.createTopic(topic, 2, Map.of()));
        api.createTopic("placed-small", 1, Map.of());
        produce("placed", 2, i -> "{'partition':" + i + ",'key':'k','value':'in " + i + "'}");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        cli.run("topic copy placed placed").ok();
        cli.run("topic copy placed placed-to --keep-partitions").ok();
        for (int partition = 0; partition < 2; partition++) {
            assertThat(
                    lines("placed-to", "?where=partition==" + partition).text(),
                    is(("in " + partition + "\n").repeat(2)));
        }
        assertThat(
                cli.run("topic copy placed placed-small --keep-partitions").failed(1),
                containsString("fewer partitions"));
    }

    @Test
    void aCopyAndPlainLinesSayWhatWaitsForAnOpenTransaction(@TempDir Path folder) {
        List.of("held", "held-to").forEach(topic -> api.createTopic(topic, 1, Map.of()));
        produce("held", 1, _ -> "{'value':'before'}");
        String cursor = api.put("/transactions/open", json("{'timeoutMs':600000}"))
                .orFail()
                .json()
                .get("cursor")
                .asText();
        api.post(
                        "/topics/held/partitions/0/records",
                        json("{'records':[{'value':'open'}]}").getBytes(StandardCharsets.UTF_8),
                        Map.of("Content-Type", "application/json", "Jofka-Transaction", cursor))
                .orFail();
        produce("held", 2, _ -> "{'value':'after'}");
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("topic copy held held-to")
                        .err(),
                containsString("leaves out the last 3 offsets"));
        assertThat(lines("held-to", "").text(), is("before\n"));
        assertThat(lines("held", "").text(), containsString("hides the records of partition 0 from offset 1 on"));
        assertThat(lines("held", "?isolation=readCommitted").text(), is("before\n"));

        produce("held", 1, _ -> "{'key':'k','value':'hidden'}");
        List<String> hidden = List.of(
                "records/latest?key=k",
                "records?keyEquals=k",
                "records?keyEquals=k&order=newest",
                "partitions/0/records?keyEquals=k",
                "partitions/0/records?keyEquals=k&order=newest");
        hidden.stream()
                .map(path -> CompletableFuture.supplyAsync(
                        () -> api.get("/topics/held/" + path), Thread::startVirtualThread))
                .toList()
                .forEach(answer -> assertThat(answer.join().problem(), is("search-incomplete")));
        assertThat(api.get("/topics/held/records?keyEquals=k&waitMs=1").text(), containsString("\"atEnd\":false"));
        assertThat(api.get("/topics/held/records?keyEquals=other").text(), containsString("\"atEnd\":true"));
        assertThat(api.get("/topics/held/records/latest?key=other").problem(), is("unknown-key"));
        assertThat(
                api.get("/topics/held/records/latest?key=k&isolation=readCommitted")
                        .problem(),
                is("unknown-key"));
        api.post("/transactions/open/abort", json("{'cursor':'" + cursor + "'}"))
                .orFail();
        hidden.forEach(path -> assertThat(api.get("/topics/held/" + path).text(), containsString("\"hidden\"")));
    }

    @Test
    void aChangeWithAConditionThatItsOperationLacksIsRejected() {
        api.createTopic("conditional", 1, Map.of());
        for (String header : List.of("If-Match", "if-none-match", "If-Unmodified-Since")) {
            Map<String, String> headers = Map.of("Content-Type", "application/json", header, "*");
            for (String path :
                    List.of("/topics/conditional/records", "//topics/conditional", "/transactions", "/topics")) {
                Rest.Answer answer =
                        api.post(path, json("{'records':[{'value':1}]}").getBytes(StandardCharsets.UTF_8), headers);
                assertThat(answer.text(), containsString("does not support the condition"));
            }
            assertThat(
                    api.get("/topics/conditional/records", headers)
                            .json()
                            .path("records")
                            .size(),
                    is(0));
        }
    }

    @Test
    void aCopyNeedsTheRightToWriteToItsTarget() {
        try (TestNode secure = TestNode.start(
                NodeOptions.fresh("copy-rights").withProperty("jofka.security.super-users", "User:root"))) {
            Rest open = secure.api();
            List.of("root", "ann")
                    .forEach(user -> open.put("/users/" + user, json("{'password':'password'}"))
                            .orFail());
            List.of("a", "b").forEach(topic -> open.createTopic(topic, 1, Map.of()));
            String acl = "{'principal':'User:ann','resourceType':'topic','resourceName':'%s','operation':'%s'}";
            as(
                            "root",
                            open,
                            "POST",
                            "/acls",
                            "{'items':[" + acl.formatted("a", "read") + "," + acl.formatted("b", "write") + "]}")
                    .orFail();
            as("root", open, "PATCH", "/nodes/default/configs", "{'configs':{'security.mode':'enforce'}}")
                    .orFail();
            assertThat(
                    as("ann", open, "POST", "/topics/a/records/copy", "{'target':'a'}")
                            .status(),
                    is(403));
            assertThat(
                    as("ann", open, "POST", "/topics/b/records/copy", "{'target':'b'}")
                            .status(),
                    is(403));
            assertThat(
                    as("ann", open, "POST", "/topics/a/records/copy", "{'target':'b'}")
                            .status(),
                    is(200));
        }
    }

    private static Rest.Answer as(String user, Rest rest, String method, String path, String body) {
        String login = Base64.getEncoder().encodeToString((user + ":password").getBytes(StandardCharsets.UTF_8));
        return rest.send(
                method,
                path,
                BodyPublishers.ofString(json(body)),
                Map.of("Content-Type", "application/json", "Authorization", "Basic " + login));
    }

    @Test
    void deadLettersReturnToThePartitionsThatTheyCameFrom() {
        api.createTopic("letters", 1, Map.of());
        api.createTopic("home", 3, Map.of());
        List<String> headers = List.of(
                "{'name':'__dlq.errors.topic','value':'home'},{'name':'__dlq.errors.partition','value':'0'}",
                "{'name':'__connect.errors.topic','value':'home'},{'name':'__connect.errors.partition','value':'1'}",
                "{'name':'kafka_dlt-original-topic','value':'home'},{'name':'kafka_dlt-original-partition','valueBase64':'AAAAAg=='}");
        produce("letters", 3, i -> "{'key':'k','value':'" + i + "','headers':[" + headers.get(i) + "]}");
        copy("letters", "", "{'target':'home'}", "letters").orFail();
        for (String partition : List.of("0", "1", "2")) {
            assertThat(
                    api.get("/topics/home/partitions/" + partition + "/records?offset=0")
                            .json()
                            .at("/records/0/value")
                            .asText(),
                    is(partition));
        }
    }
}
