package io.jofka.node.records;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class JsonProduceTest {
    private static DataServer server;

    @BeforeAll
    static void start() {
        server = new DataServer();
        for (String topic : new String[] {"plain", "exact", "tombstones", "one", "mixed", "failing", "ids", "half"}) {
            server.topic(topic, topic.equals("plain") || topic.equals("mixed") ? 4 : topic.equals("half") ? 2 : 1);
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void anOutcomeThatIsNotKnownIsNeverToldAsARefusal() {
        server.log.fail(server.partition("half", 0), Fault.NOT_LEADER, "Moved.");
        server.log.fail(
                server.partition("half", 1),
                new ProduceOutcome.Unknown(Fault.NOT_LEADER, "Moved; whether it was kept is not known."));
        String both = "{\"records\":[{\"value\":1,\"partition\":0},{\"value\":2,\"partition\":1}]}";
        HttpResponse<String> all = server.post("/topics/half/records", both);
        assertThat(all.statusCode(), is(504));
        assertThat(all.body(), containsString("\"code\":\"OUTCOME_UNKNOWN\""));
        server.log.heal(server.partition("half", 0));
        HttpResponse<String> one = server.post("/topics/half/records", both);
        assertThat(one.statusCode(), is(504));
        assertThat(one.body(), containsString("\"code\":\"OUTCOME_UNKNOWN\""));
    }

    @Test
    void resultsComeInTheOrderOfTheRequest() {
        HttpResponse<String> response = server.post("/topics/plain/records", """
                {"records":[{"key":"a","value":1,"partition":3,"timestampMs":5},
                            {"value":"x","partition":1,"timestamp":"1970-01-01T00:00:00.007Z"},
                            {"value":null,"partition":3,"timestampMs":6}]}""");
        assertThat(response.statusCode(), is(200));
        assertThat(
                response.body(),
                is("{\"results\":[{\"partition\":3,\"offset\":0,\"timestampMs\":5},"
                        + "{\"partition\":1,\"offset\":0,\"timestampMs\":7},"
                        + "{\"partition\":3,\"offset\":1,\"timestampMs\":6}],\"failed\":0}"));
    }

    @Test
    void jsonValuesAreStoredExactlyAsTheBytesThatWereSent() {
        String value = "{ \"n\": 12345678901234567890.123450000e+0,\t\"s\":\"\\u00e9\" }";
        server.post("/topics/exact/records", "{\"records\":[{\"key\":{\"id\" : 1},\"value\":" + value + "}]}");
        HttpResponse<String> page = server.get("/topics/exact/partitions/0/records?valueFormat=text&keyFormat=base64");
        assertThat(page.statusCode(), is(200));
        assertThat(page.body(), containsString("\"keyBase64\":\"eyJpZCIgOiAxfQ==\""));
        assertThat(
                page.body(),
                containsString(
                        "\"value\":\"{ \\\"n\\\": 12345678901234567890.123450000e+0,\\t\\\"s\\\":\\\"\\\\u00e9\\\" }\""));
        assertThat(server.get("/topics/exact/partitions/0/records").body(), containsString("\"value\":" + value));
    }

    @Test
    void onlyAnExplicitRequestStoresATombstone() {
        String path = "/topics/tombstones/records";
        for (String record : List.of(
                "{}",
                "{'key':'k'}",
                "{'topic':'read','offset':3,'key':'k'}",
                "{'valueBase64':null}",
                "{'tombstone':null}",
                "{'tombstone':false}",
                "{'tombstone':false,'value':null}",
                "{'tombstone':'true'}",
                "{'tombstone':true,'value':''}",
                "{'tombstone':true,'valueBase64':''}")) {
            String body = "{'records':[{'value':1}," + record + "]}";
            assertThat(record, server.post(path, body.replace('\'', '"')).statusCode(), is(422));
        }
        server.post(path, """
                {"records":[{"key":"k","tombstone":true},{"key":null,"value":null},{"value":"","tombstone":false}]}""");
        String page = server.get("/topics/tombstones/partitions/0/records").body();
        assertThat(page, containsString("\"key\":\"k\",\"value\":null,\"tombstone\":true}"));
        assertThat(page, containsString("\"value\":\"\"}],\"nextOffset\":3,\"highWatermark\":3,\"logStartOffset\":0"));
    }

    @Test
    void topicsOfTheNodesAreNotWrittenTo() {
        server.topic("__consumer_offsets", 1);
        HttpResponse<String> response =
                server.post("/topics/__consumer_offsets/records", "{\"records\":[{\"value\":1}]}");
        assertThat(response.statusCode(), is(422));
        assertThat(response.body(), containsString("\"code\":\"INVALID_TOPIC\""));
    }

    @Test
    void aTopicThatIsUnknownIsA404AndIsNotMade() {
        HttpResponse<String> response = server.post("/topics/nowhere/records", "{\"records\":[{\"value\":1}]}");
        assertThat(response.statusCode(), is(404));
        assertThat(response.body(), containsString("\"code\":\"UNKNOWN_TOPIC_OR_PARTITION\""));
        assertThat(response.headers().firstValue("content-type").orElse(""), is("application/problem+json"));
    }

    @Test
    void everyFaultOfTheRecordsIsNamedByItsPointerAndNothingIsStored() {
        HttpResponse<String> response = server.post(
                "/topics/one/records",
                "{\"records\":[{\"value\":1},{\"value\":2,\"partition\":9},{\"headers\":5},{\"timestamp\":\"noon\"}]}");
        assertThat(response.statusCode(), is(422));
        assertThat(
                response.body(),
                allOf(
                        containsString("\"pointer\":\"/records/1/partition\",\"code\":\"INVALID_PARTITION\""),
                        containsString("\"pointer\":\"/records/2/headers\",\"code\":\"INVALID_RECORD\""),
                        containsString("\"pointer\":\"/records/3/timestamp\",\"code\":\"INVALID_TIMESTAMP\"")));
        assertThat(server.get("/topics/one/partitions/0/records").body(), containsString("\"records\":[]"));
    }

    @Test
    void aPartitionThatFailsIsAProblemInItsSlotsOnly() {
        server.log.fail(server.partition("mixed", 1), Fault.NOT_ENOUGH_REPLICAS, "1 of 2 in sync.");
        HttpResponse<String> response = server.post(
                "/topics/mixed/records",
                "{\"records\":[{\"value\":1,\"partition\":0,\"timestampMs\":1},{\"value\":2,\"partition\":1}]}");
        assertThat(response.statusCode(), is(504));
        assertThat(
                response.body(),
                allOf(
                        containsString("{\"partition\":0,\"offset\":0,\"timestampMs\":1}"),
                        containsString("{\"partition\":1,\"problem\":{"),
                        containsString("\"code\":\"NOT_ENOUGH_REPLICAS\""),
                        containsString("\"failed\":1}")));
    }

    @Test
    void aRecordThatItsLeaderWouldRejectStopsTheWholeRequest() {
        server.images.topic(
                "ruled", 2, Map.of("cleanup.policy", "compact", "message.timestamp.before.max.ms", "60000"));
        long ahead = server.clock.wallMs() + 7_200_000;
        for (String members :
                List.of("", ",\"key\":\"b\",\"timestampMs\":1", ",\"key\":\"b\",\"timestampMs\":" + ahead)) {
            for (String query : List.of("", "?acks=0", "?dryRun=true")) {
                HttpResponse<String> response = server.post(
                        "/topics/ruled/records" + query,
                        "{\"records\":[{\"key\":\"a\",\"value\":1,\"partition\":0},{\"value\":2,\"partition\":1"
                                + members + "}]}");
                assertThat(response.statusCode(), is(422));
                assertThat(response.body(), containsString("\"pointer\":\"/records/1\""));
            }
        }
        assertThat(server.get("/topics/ruled/records").body(), containsString("\"records\":[]"));
    }

    @Test
    void whereEverythingFailsTheAnswerIsTheProblem() {
        server.log.fail(server.partition("failing", 0), Fault.LEADER_NOT_AVAILABLE, "No leader.");
        HttpResponse<String> response = server.post("/topics/failing/records", "{\"records\":[{\"value\":1}]}");
        assertThat(response.statusCode(), is(503));
        assertThat(response.headers().firstValue("retry-after").isPresent(), is(true));
    }

    @Test
    void aSequenceIsStoredOnceAndItsRepeatAnswersTheSameOffsets() {
        String producer = server.post("/producers", "").body();
        assertThat(producer, containsString("\"epoch\":0"));
        String id = producer.replaceAll("\\D*(\\d+).*", "$1");
        String body = "{\"records\":[{\"value\":1,\"timestampMs\":1},{\"value\":2,\"timestampMs\":1}]}";
        String[] headers = {"Producer-Id", id, "Producer-Epoch", "0", "Producer-Seq", "0"};
        HttpResponse<String> first = server.post("/topics/ids/partitions/0/records", body, headers);
        HttpResponse<String> second = server.post("/topics/ids/partitions/0/records", body, headers);
        assertThat(first.statusCode(), is(200));
        assertThat(second.body(), equalTo(first.body().replace("\"failed\":0}", "\"failed\":0,\"duplicate\":true}")));
        HttpResponse<String> gap = server.post(
                "/topics/ids/partitions/0/records",
                body,
                "Producer-Id",
                id,
                "Producer-Epoch",
                "0",
                "Producer-Seq",
                "7");
        assertThat(gap.statusCode(), is(409));
        assertThat(gap.body(), containsString("\"code\":\"SEQUENCE_GAP\""));
    }

    @Test
    void theClusterWideLimitOfBatchesHoldsWhereTheTopicHasNoneOfItsOwn() {
        String body = "{\"records\":[{\"value\":\"" + "x".repeat(2_000) + "\"}]}";
        try (DataServer own = new DataServer()) {
            own.topic("default", 1);
            own.images.topic("wide", 1, Map.of("max.message.bytes", "9000"));
            assertThat(own.post("/topics/default/records", body).statusCode(), is(200));
            own.images.clusterConfigs(Map.of("message.max.bytes", "1500"));
            HttpResponse<String> rejected = own.post("/topics/default/records", body);
            assertThat(rejected.statusCode(), is(413));
            assertThat(rejected.body(), containsString("larger than the limit of 1500 bytes"));
            assertThat(own.post("/topics/wide/records", body).statusCode(), is(200));
        }
    }

    @Test
    void withoutAcknowledgementTheAnswerIs202() {
        server.images.topic("fast", 1, Map.of());
        HttpResponse<String> response = server.post("/topics/fast/records?acks=0", "{\"records\":[{\"value\":1}]}");
        assertThat(response.statusCode(), is(202));
        assertThat(response.body(), is("{\"results\":[{\"partition\":0}],\"failed\":0}"));
    }

    @Test
    void whatIsNotOfTheDataPathGoesOn() {
        assertThat(server.get("/elsewhere").body(), is("elsewhere"));
        assertThat(server.get("/topics").statusCode(), is(404));
    }

    @Test
    void aWrongMethodNamesTheRightOnes() {
        HttpResponse<String> response = server.get("/topics/plain/records/raw");
        assertThat(response.statusCode(), is(405));
        assertThat(response.headers().firstValue("allow").orElse(""), is("POST"));
    }
}
