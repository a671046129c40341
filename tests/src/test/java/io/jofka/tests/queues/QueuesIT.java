package io.jofka.tests.queues;

import static io.jofka.tests.queues.TestQueue.valuesOf;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Transaction;
import io.jofka.sdk.Transactions;
import io.jofka.tests.Killable;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** REST workers on one node, in the situations that trap other queues. */
class QueuesIT {
    private static final String AT_ONCE = "'queue.backoff.ms':''";
    private static final String RELEASE = ",'action':'release'";
    private static final int MAX_OPEN = 12_000;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("queues")
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.queues.max-open-records", Integer.toString(MAX_OPEN)));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static TestQueue queue(String name, String configs) {
        return TestQueue.create(node.api(), name, 1, configs);
    }

    @Test
    void oneSlowRecordHoldsUpNoOthers() {
        TestQueue queue = queue("slow", "'share.record.lock.duration.ms':600000");
        queue.produce(10_000);
        assertThat(valuesOf(queue.receive(1)), contains("0"));
        Set<String> others = new HashSet<>();
        while (others.size() < 9_999) {
            List<JsonNode> records = queue.receive(1_000);
            valuesOf(records).forEach(value -> assertThat(value, others.add(value), is(true)));
            assertThat(queue.acknowledge(records, "").status(), is(200));
        }
        assertThat(queue.describe().path("locked").asInt(), is(1));
        assertThat(queue.describe().at("/partitions/0/lag").asInt(), is(1));
    }

    @Test
    void recordsThatAreReleasedForAnHourHoldUpNoOthers() {
        TestQueue queue = queue("released", "");
        queue.produce(3_000);
        for (int tried = 0; tried < 3_000; ) {
            List<JsonNode> records = queue.receive(1_000);
            queue.acknowledge(records, RELEASE + ",'delayMs':3600000").orFail();
            tried += records.size();
        }
        assertThat(queue.describe().path("delayed").asInt(), is(3_000));
        assertThat(queue.receive(1, 0), empty());
    }

    @Test
    void aRedriveOfManyRecordsReachesAll() {
        TestQueue queue = TestQueue.create(node.api(), "many", 3, "");
        queue.produce(9_000, i -> "{'partition':" + i % 3 + "}");
        for (int rejected = 0; rejected < 9_000; ) {
            List<JsonNode> records = queue.receive(1_000);
            queue.acknowledge(records, ",'action':'reject'").orFail();
            rejected += records.size();
        }
        assertThat(queue.post("/redrive", "{'all':true}").json().path("records").asInt(), is(9_000));
        assertThat(queue.describe().path("ready").asInt(), is(9_000));
    }

    @Test
    void aDemoLoadWorksTheQueueThatItNames() {
        TestQueue queue = queue("demo", "");
        String load = "/demo/"
                + node.api().post("/demo", "{}").orFail().json().path("id").asText();
        Await.until(
                TestQueue.DEADLINE, "a dead record", () -> !queue.peek("dead").isEmpty());
        assertThat(node.api().delete(load).json().path("lost").asInt(-1), is(0));
    }

    @Test
    void aFailureBacksOffAndTheLastOneIsKept() {
        TestQueue queue = queue("failing", "'queue.backoff.ms':'300,600','share.delivery.count.limit':3");
        queue.produce(1);
        List<JsonNode> records = queue.receive(1);
        for (int backoffMs : List.of(300, 600)) {
            long releasedMs = System.currentTimeMillis();
            queue.acknowledge(records, RELEASE).orFail();
            records = queue.receive(1);
            assertThat(System.currentTimeMillis() - releasedMs, greaterThanOrEqualTo((long) backoffMs));
        }
        queue.acknowledge(records, RELEASE + ",'reason':'" + "é".repeat(300) + "'")
                .orFail();
        assertThat(queue.peek("dead").getFirst().path("reason").asText(), is("é".repeat(256)));
        assertThat(
                queue.post("/discard?dryRun=true", "{'all':true}")
                        .json()
                        .path("records")
                        .asInt(),
                is(1));
        queue.post("/discard", "{'records':[{'topic':'failing','partition':0,'offset':0}]}")
                .orFail();
        assertThat(queue.peek("dead"), empty());
    }

    @Test
    void onlyThePoisonRecordOfABatchDies() {
        TestQueue queue = queue("poison", AT_ONCE);
        queue.produce(16);
        Set<String> accepted = new HashSet<>();
        while (accepted.size() < 15) {
            List<JsonNode> records = queue.receive(16);
            boolean crashes = valuesOf(records).contains("0");
            queue.acknowledge(records, crashes ? RELEASE : "").orFail();
            accepted.addAll(crashes ? List.of() : valuesOf(records));
        }
        assertThat(valuesOf(queue.peek("dead")), contains("0"));
    }

    @Test
    void aWorkerThatHasLostItsLockLearnsIt() {
        TestQueue queue = queue("late", AT_ONCE);
        queue.produce(3);
        List<JsonNode> slow =
                TestQueue.records(queue.post("/receive", "{'maxRecords':3,'waitMs':20000,'lockMs':1000}"));
        List<JsonNode> next = queue.receive(1);
        assertThat(next.getFirst().path("deliveryCount").asInt(), is(2));
        Rest.Answer lost = queue.acknowledge(slow, "");
        assertThat(lost.status(), is(409));
        assertThat(lost.json().at("/results/0/problem/code").asText(), is("LOCK_LOST"));
        assertThat(
                "nobody has got the others", lost.json().findValues("problem").size(), is(1));
        queue.produce(1);
        String lostAck = "{'receipt':" + slow.getFirst().path("receipt") + "}";
        assertThat(queue.post("/receive", "{'acks':[" + lostAck + "]}").problem(), is("lock-lost"));
        assertThat(
                "it has taken no job",
                queue.receive(1).getFirst().path("deliveryCount").asInt(),
                is(1));
        assertThat(queue.acknowledge(next, ",'action':'extend','lockMs':60000").status(), is(200));
        assertThat(queue.acknowledge(next, "").status(), is(200));
        assertThat("repeated", queue.acknowledge(next, "").status(), is(200));
    }

    @Test
    void aWorkerThatHasLeftItsWaitGetsNothing() throws IOException {
        TestQueue queue = queue("left", "'share.record.lock.duration.ms':600000");
        try (Socket worker = new Socket(node.rest().getHost(), node.rest().getPort())) {
            worker.getOutputStream()
                    .write(
                            ("POST /api/v1/queues/left/receive HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                                            + "Content-Length: 16\r\n\r\n{\"waitMs\":60000}")
                                    .getBytes(StandardCharsets.US_ASCII));
            assertThat(queue.receive(1, 500), empty());
        }
        queue.produce(1);
        assertThat(queue.receive(1).getFirst().path("deliveryCount").asInt(), is(1));
    }

    @Test
    void theBacklogOfOneKeyHoldsUpOthersOnlyAtTheLimit() {
        TestQueue queue = queue("keyed", "'queue.order':'key','share.record.lock.duration.ms':600000");
        queue.produce(5_001, i -> "{'key':'" + (i < 5_000 ? "busy" : "other") + "','value':'" + i + "'}");
        List<JsonNode> first = queue.receive(1);
        assertThat(valuesOf(queue.receive(10)), contains("5000"));
        queue.acknowledge(first, ",'action':'reject'").orFail();
        assertThat(valuesOf(queue.receive(10)), contains("1"));
        assertThat(queue.put("", "{'configs':{'queue.order':'none'}}").status(), is(409));

        queue.produce(MAX_OPEN, _ -> "{'key':'busy'}");
        Await.until(TestQueue.DEADLINE, "the limit", () -> queue.describe().has("blocked"));
        assertThat(queue.describe().path("blocked").asText(), containsString("limit of " + MAX_OPEN));
    }

    @Test
    void recordsThatRetentionDeletesAreCounted() {
        TestQueue queue = queue("expiring", "");
        queue.produce(30);
        List<JsonNode> locked = queue.receive(10);
        queue.acknowledge(locked.subList(5, 10), RELEASE + ",'delayMs':3600000").orFail();
        node.api()
                .post("/topics/expiring/partitions/0/truncate", "{\"beforeOffset\":25}")
                .orFail();
        queue.awaitCount("expired", 20);
        assertThat(queue.acknowledge(locked.subList(0, 5), "").status(), is(200));
        assertThat(queue.describe().at("/partitions/0/lag").asInt(), is(5));
        assertThat(valuesOf(queue.receive(10)), contains("25", "26", "27", "28", "29"));
        Await.until(
                TestQueue.DEADLINE,
                "the event",
                () -> node.api().get("/events?limit=1000").text().contains("queue.records-expired"));
    }

    @Test
    void aRecordStaysDyingUntilItsDeadLetterTopicExists() {
        Map<String, String> enabled = Map.of("errors.deadletterqueue.group.enable", "true");
        node.api().createTopic("letters", 1, enabled);
        TestQueue queue = queue("dying", "'errors.deadletterqueue.topic.name':'letters'");
        node.api().delete("/topics/letters").orFail();
        queue.produce(1, _ -> "{'key':'k','value':'v','headers':[{'name':'own','value':'1'}]}");
        queue.acknowledge(queue.receive(1), ",'action':'reject','reason':'bad'").orFail();
        Await.until(
                TestQueue.DEADLINE,
                "the reason",
                () -> queue.describe().path("blocked").asText().contains("'letters' does not exist"));
        assertThat(queue.describe().path("dying").asInt(), is(1));

        node.api().createTopic("letters", 1, enabled);
        queue.awaitCount("dead", 1);
        JsonNode copy = TestQueue.records(node.api().get("/topics/letters/records?from=earliest"))
                .getFirst();
        assertThat(copy.path("key").asText() + copy.path("value").asText(), is("kv"));
        assertThat(
                copy.path("headers").findValuesAsText("value"), contains("1", "dying", "0", "0", "dying", "1", "bad"));
    }

    @Test
    void onlyCommittedRecordsAreDelivered() {
        TestQueue queue = queue("committed", "");
        try (JofkaClient client = JofkaClient.connect(node.rest().toString());
                Transactions<String, String> transactions = client.transactions("committed")) {
            Transaction<String, String> aborted = transactions.begin();
            aborted.send("committed", "aborted");
            aborted.abort();
            Transaction<String, String> open = transactions.begin();
            open.send("committed", "kept");
            assertThat(queue.receive(10, 300), empty());
            open.commit();
        }
        assertThat(valuesOf(queue.receive(10)), contains("kept"));
    }

    @Test
    void holesAndDelaysSurviveAKill() {
        try (TestCluster cluster = Killable.single("queues-killed", "jofka.groups.partitions", "1")) {
            TestNode first = cluster.node(1);
            TestQueue queue = TestQueue.create(first.api(), "holes", 1, AT_ONCE);
            queue.produce(1_001, i -> "{'value':'" + i + "'" + (i == 0 ? ",'delayMs':3600000}" : "}"));
            List<JsonNode> all = queue.receive(1_000);
            Map<Boolean, List<JsonNode>> byParity = all.stream()
                    .collect(Collectors.partitioningBy(
                            record -> record.path("offset").asInt() % 2 == 0));
            List<JsonNode> odd = byParity.getOrDefault(false, List.of());
            queue.acknowledge(byParity.getOrDefault(true, List.of()), "").orFail();
            first.kill();
            cluster.start(1);
            TestQueue again = new TestQueue(cluster.node(1).api(), "holes");
            assertThat("locks last", again.receive(1_000, 0), empty());
            assertThat(again.acknowledge(odd, RELEASE).status(), is(200));
            List<JsonNode> redelivered = again.receive(1_000);
            assertThat(valuesOf(redelivered), is(valuesOf(odd)));
            assertThat(redelivered.getFirst().path("deliveryCount").asInt(), is(2));
            assertThat(valuesOf(again.peek("delayed")), contains("0"));
        }
    }

    @Test
    void aQueueFollowsItsTopicAndStartsAfreshWhenItIsCreatedAgain() {
        TestQueue queue = queue("changing", "'share.auto.offset.reset':'latest'");
        node.api()
                .send(
                        "PATCH",
                        "/topics/changing",
                        BodyPublishers.ofString("{\"partitions\":2}"),
                        Map.of("Content-Type", "application/json"))
                .orFail();
        queue.produce(1, _ -> "{'partition':1,'value':'added'}");
        List<JsonNode> old = queue.receive(1);
        assertThat(node.api().delete("/queues/changing").status(), is(204));
        assertThat(queue.post("/receive", "{}").problem(), is("unknown-queue"));
        assertThat(
                queue.put("", "{'topics':['changing'],'configs':{'share.auto.offset.reset':'earliest'}}")
                        .status(),
                is(201));
        assertThat(queue.acknowledge(old, "").text(), containsString("of another queue"));
        List<JsonNode> again = queue.receive(1);
        assertThat(valuesOf(again), contains("added"));
        assertThat(queue.post("/reset", "{'to':'earliest'}").status(), is(409));
        queue.acknowledge(again, "").orFail();
        assertThat(
                queue.post("/reset", "{'to':'earliest'}").json().path("ready").asInt(), is(1));
    }

    @Test
    void badInputIsNamedAndChangesNothing() {
        TestQueue queue = queue("bad", "'queue.hold.records':'false'");
        queue.produce(2);
        List<JsonNode> records = queue.receive(1);
        String ack = "{'receipt':'" + records.getFirst().path("receipt").asText() + "'";
        Map<String, Rest.Answer> byPointer = new LinkedHashMap<>();
        byPointer.put("/acks/1/receipt", queue.post("/receive", "{'acks':[" + ack + "}," + ack + "}]}"));
        byPointer.put("/acks/0/receipt", queue.post("/acknowledge", "{'acks':[{'receipt':'AAAA'}]}"));
        byPointer.put("/acks/0/delayMs", queue.acknowledge(records, RELEASE + ",'delayMs':-1"));
        byPointer.put("/acks/0/lockMs", queue.acknowledge(records, ",'lockMs':5000"));
        byPointer.put("/maxRecords", queue.post("/receive", "{'maxRecords':1001}"));
        byPointer.put("/topics", queue.put("", "{'topics':[]}"));
        byPointer.put(
                "/configs/queue.backoff.ms",
                queue.put("", "{'configs':{'queue.paused':true,'queue.backoff.ms':'soon'}}"));
        byPointer.put(
                "/configs/errors.deadletterqueue.topic.name",
                queue.put("", "{'configs':{'errors.deadletterqueue.topic.name':'bad'}}"));
        byPointer.put("/url", queue.put("/push", "{'url':'https://hooks.example.com/'}"));
        byPointer.put(
                "/records/0/delayMs",
                node.api().post("/topics/bad/records", "{\"records\":[{\"delayMs\":700000000}]}"));
        byPointer.put(
                "/records/0",
                node.api()
                        .post(
                                "/topics/bad/records",
                                "{\"records\":[{\"delayMs\":1,\"deliverAt\":\"2026-01-01T00:00:00Z\"}]}"));
        byPointer.forEach((pointer, answer) -> assertThat(
                answer.text(),
                answer.status() + " " + answer.json().at("/errors/0/pointer").asText(),
                is("422 " + pointer)));
        assertThat(queue.acknowledge(records, RELEASE + ",'delayMs':700000000").text(), containsString("retention.ms"));
        assertThat(queue.put("/push", "{'rotateSecret':true}").text(), containsString("needs a URL"));
        assertThat(
                new TestQueue(node.api(), "%2E%2E")
                        .put("", "{'topics':['bad']}")
                        .text(),
                containsString("must not be '.'"));
        JsonNode after = queue.describe();
        assertThat(
                List.of(
                        after.path("ready").asInt(),
                        after.path("locked").asInt(),
                        after.path("paused").asInt()),
                contains(1, 1, 0));

        node.api().put("/groups/readers/members/m", "{\"topics\":[\"bad\"]}").orFail();
        assertThat(
                new TestQueue(node.api(), "readers")
                        .put("", "{'topics':['bad']}")
                        .problem(),
                is("name-in-use"));
        assertThat(
                node.api()
                        .put("/groups/bad/members/m", "{\"topics\":[\"bad\"]}")
                        .text(),
                containsString("is a queue"));
    }

    @Test
    void copiesThatFailHoldUpNoOthersAndCanBeDiscarded() {
        node.api()
                .createTopic(
                        "keyed-letters",
                        1,
                        Map.of("errors.deadletterqueue.group.enable", "true", "cleanup.policy", "compact"));
        TestQueue queue = queue("keyless", "'errors.deadletterqueue.topic.name':'keyed-letters'");
        queue.produce(601, i -> i < 600 ? "{}" : "{'key':'k'}");
        queue.acknowledge(queue.receive(601), ",'action':'reject'").orFail();
        queue.awaitCount("dead", 1);
        queue.post("/discard", "{'records':[{'topic':'keyless','partition':0,'offset':0}]}")
                .orFail();
        assertThat(queue.describe().path("dying").asInt(), is(599));
    }

    @Test
    void aDueTimeMayHaveAFractionOrBeVeryLarge() {
        TestQueue queue = queue("times", "");
        List<String> times = List.of((System.currentTimeMillis() + 3_600_000) + ".25", "9".repeat(30), "soon");
        queue.produce(
                3, i -> "{'value':'" + i + "','headers':[{'name':'jofka-deliver-at','value':'" + times.get(i) + "'}]}");
        assertThat(valuesOf(queue.receive(3)), contains("2"));
    }

    @Test
    void aReleaseThatDoesNotCountKeepsItsReason() {
        TestQueue queue = queue("uncounted", "");
        queue.produce(1);
        queue.acknowledge(queue.receive(1), RELEASE + ",'count':false,'reason':'busy'")
                .orFail();
        assertThat(queue.peek("ready").getFirst().path("reason").asText(), is("busy"));
    }

    @Test
    @Tag("extended")
    void aQueueThatWasSetToTheEndFollowsALogThatLosesItsTail() throws IOException {
        try (NodeProcess first = NodeProcess.start(NodeOptions.fresh("queues-cut")
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.log.flush-interval", "1h"))) {
            first.api().createTopic("cut", 1, Map.of("durability", "replicated"));
            String id = first.api().get("/topics/cut").json().required("id").asText();
            Path segment = first.options().data().resolve("log/" + id + "-0/" + "0".repeat(20) + ".log");
            TestQueue queue = new TestQueue(first.api(), "cut");
            queue.produce(2);
            long size = Files.size(segment);
            queue.produce(3);
            queue.put("", "{'topics':['cut'],'configs':{'share.auto.offset.reset':'latest'}}")
                    .orFail();
            first.kill();
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.truncate(size);
            }
            try (TestNode second = first.again()) {
                TestQueue again = new TestQueue(second.api(), "cut");
                again.produce(5);
                assertThat(valuesOf(again.receive(10)), contains("0", "1", "2", "3", "4"));
            }
        }
    }
}
