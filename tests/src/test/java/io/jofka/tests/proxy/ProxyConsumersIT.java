package io.jofka.tests.proxy;

import static io.jofka.tests.proxy.ProxyClient.assertError;
import static io.jofka.tests.proxy.ProxyClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The consumer instances of v2. */
@SuppressWarnings("NullAway.Init")
class ProxyConsumersIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String MANUAL = ",'auto.commit.enable':'false'";

    private static TestNode node;
    private static ProxyClient proxy;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("proxy-consumers").withProperty("jofka.groups.partitions", "1"));
        proxy = new ProxyClient(node.api());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Creates a topic whose partition 0 has these JSON values. */
    private static void create(String topic, int partitions, int... values) {
        node.api().createTopic(topic, partitions, Map.of());
        append(topic, values);
    }

    private static void append(String topic, int... values) {
        for (int value : values) {
            proxy.produce(topic, "json", "{'records':[{'partition':0,'value':" + value + "}]}")
                    .orFail();
        }
    }

    /** Returns a new instance in the group that has the name of the topic. */
    private static String subscribed(String topic, String moreMembers) {
        String instance = proxy.consumer(topic, "json", moreMembers);
        proxy.post(instance + "/subscription", "{'topics':['" + topic + "']}").orFail();
        return instance;
    }

    private static List<String> values(String instance) {
        return proxy.read(instance).findValuesAsText("value");
    }

    private static List<String> committed(String group) {
        Rest.Answer offsets = node.api().get("/groups/" + group + "/offsets");
        return offsets.status() == 404 ? List.of() : offsets.orFail().json().findValuesAsText("offset");
    }

    private static String at(String topic, int offset) {
        return "{'offsets':[{'topic':'" + topic + "','partition':0,'offset':" + offset + "}]}";
    }

    private static String first(String topic) {
        return "{'partitions':[{'topic':'" + topic + "','partition':0}]}";
    }

    @Test
    void anAutomaticCommitCoversOnlyEarlierResponses() {
        create("auto", 1, 10, 11);
        String instance = subscribed("auto", "");
        assertThat(values(instance), contains("10", "11"));
        assertThat(committed("auto"), empty());
        append("auto", 12);
        assertThat(values(instance), contains("12"));
        assertThat(committed("auto"), contains("2"));
        assertThat(proxy.delete(instance).status(), is(204));
        assertThat(committed("auto"), contains("3"));
        assertThat(node.api().get("/groups/auto/members").json().path("items").size(), is(0));
        assertError(proxy.get(instance + "/records"), 40403, "not found");
    }

    @Test
    void anExplicitCommitNamesTheLastRecordAndASeekTheNext() {
        create("explicit", 1, 10, 11, 12);
        String instance = subscribed("explicit", MANUAL);
        assertThat(values(instance), hasSize(3));
        proxy.post(instance + "/offsets", at("explicit", 0)).orFail();
        assertThat(
                proxy.send("GET", instance + "/offsets", ProxyClient.V2, first("explicit"))
                        .text(),
                is(json("{'offsets':[{'topic':'explicit','partition':0,'offset':1,'metadata':''}]}")));
        proxy.post(instance + "/positions", at("explicit", 2)).orFail();
        assertThat(values(instance), contains("12"));
        proxy.post(instance + "/positions/beginning", first("explicit")).orFail();
        assertThat(values(instance), hasSize(3));
        proxy.delete(instance).orFail();
        instance = subscribed("explicit", MANUAL);
        assertThat(values(instance), contains("11", "12"));
        append("explicit", 13);
        proxy.post(instance + "/positions/end", first("explicit")).orFail();
        proxy.post(instance + "/offsets", "").orFail();
        assertThat(committed("explicit"), contains("4"));
    }

    @Test
    void byDefaultAnInstanceReadsBinaryFromTheTimeOfItsSubscription() {
        create("latest", 1, 1);
        String instance = "/consumers/latest/instances/a%20b";
        assertThat(
                proxy.post("/consumers/latest", "{'name':'a b'}")
                        .json()
                        .path("base_uri")
                        .asText(),
                endsWith(instance));
        assertError(proxy.post("/consumers/latest", "{'name':'a b'}"), 40902, "already has");
        proxy.post(instance + "/subscription", "{'topic_pattern':'lat.st'}").orFail();
        append("latest", 2);
        assertThat(proxy.get(instance + "/subscription").text(), is(json("{'topics':['latest']}")));
        assertThat(proxy.get(instance + "/assignments").text(), is(json(first("latest"))));
        assertError(
                node.api().get("/" + instance + "/records", Map.of("Accept", ProxyClient.type("json"))),
                40601,
                "binary");
        assertThat(values(instance), contains("Mg=="));
    }

    @Test
    void aNewSubscriptionOrAssignmentKeepsThePositionsOfItsOldPartitions() {
        create("kept", 1, 1);
        create("added", 1, 2);
        String member = subscribed("kept", MANUAL);
        assertThat(values(member), contains("1"));
        proxy.post(member + "/subscription", "{'topics':['kept','added']}").orFail();
        assertThat(values(member), contains("2"));
        String standalone = proxy.consumer("kept", "json", MANUAL);
        for (List<String> expected : List.of(List.of("1"), List.<String>of())) {
            proxy.post(standalone + "/assignments", first("kept")).orFail();
            assertThat(values(standalone), is(expected));
        }
        assertError(proxy.post(standalone + "/offsets", ""), 40903, "has members");
    }

    @Test
    void callsThatDoNotFitTheStateAreRejected() {
        create("state", 1);
        assertError(proxy.post("/consumers/state", "{'format':'xml'}"), 42204, "'format'");
        assertError(proxy.post("/consumers/state", "{'enable.auto.commit':false}"), 422, "Unknown field");
        String instance = proxy.consumer("state", "json", "");
        assertError(proxy.get(instance + "/records"), 40903, "neither a subscription");
        assertError(proxy.post(instance + "/positions", at("state", 0)), 40903, "not assigned");
        assertError(proxy.post(instance + "/assignments", first("absent")), 40401, "does not exist");
        proxy.post(instance + "/assignments", first("state")).orFail();
        assertError(proxy.post(instance + "/subscription", "{'topics':['state']}"), 40903, "assigned partitions");
        proxy.delete(instance + "/subscription").orFail();
        proxy.post(instance + "/subscription", "{'topics':['state']}").orFail();
        assertError(proxy.post(instance + "/assignments", first("state")), 40903, "has a subscription");
        assertError(proxy.post(instance + "/subscription", "{'topic_pattern':'('}"), 422, "");
        append("state", 1);
        assertThat(values(instance), contains("1"));
    }

    @Test
    void aRecordThatCannotBeDecodedIsNeverSkipped() {
        create("poison", 1, 1);
        proxy.produce("poison", "binary", "{'records':[{'value':'Mg=='},{'value':'/w=='},{'value':'NA=='}]}")
                .orFail();
        String instance = proxy.assigned("poison", "json");
        assertThat(values(instance), contains("1", "2"));
        for (int i = 0; i < 2; i++) {
            assertError(proxy.get(instance + "/records"), 42206, "offset 2 of partition 0");
        }
        assertThat(committed("poison"), contains("2"));
        proxy.post(instance + "/positions", at("poison", 3)).orFail();
        assertThat(values(instance), contains("4"));
    }

    @Test
    void aResponseHasAtLeastOneRecordAndHeadTakesNone() {
        create("small", 1);
        proxy.produce("small", "json", "{'records':[{'value':1},{'value':2}]}").orFail();
        String instance = proxy.assigned("small", "json");
        assertThat(proxy.send("HEAD", instance + "/records", ProxyClient.V2, "").status(), is(200));
        assertThat(proxy.get(instance + "/records?max_bytes=1").json().findValuesAsText("value"), contains("1"));
        assertThat(values(instance), contains("2"));
    }

    @Test
    void recordsForAClientThatHasLeftAreReturnedAgain() throws IOException {
        create("left", 1);
        String instance = subscribed("left", ",'consumer.request.timeout.ms':60000");
        try (Socket socket = new Socket(node.rest().getHost(), node.rest().getPort())) {
            socket.setSoTimeout(90_000);
            socket.getOutputStream()
                    .write(("GET " + instance + "/records HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
            socket.shutdownOutput();
            append("left", 1);
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8), is(""));
        }
        assertThat(values(instance), contains("1"));
    }

    @Test
    void anIdleInstanceReleasesPartitionsOnlyWhenTheirRecordsAreCommitted() {
        create("handover", 2);
        proxy.produce("handover", "json", "{'records':[{'partition':0,'value':1},{'partition':1,'value':1}]}")
                .orFail();
        String idle = subscribed("handover", MANUAL);
        assertThat(values(idle), hasSize(2));
        String next = subscribed("handover", MANUAL);
        Await.until(DEADLINE, "a partition is revoked", () -> partitions(idle) == 1);
        assertThat(partitions(next), is(0));
        proxy.post(idle + "/offsets", "").orFail();
        Await.until(DEADLINE, "the partition is handed over", () -> partitions(next) == 1);
        assertThat(values(next), empty());
    }

    private static int partitions(String instance) {
        return proxy.get(instance + "/assignments")
                .orFail()
                .json()
                .path("partitions")
                .size();
    }

    @Test
    void instancesAndAKafkaConsumerShareAGroupWithoutLosingARecord() {
        node.api().createTopic("model", GroupModel.PARTITIONS, Map.of());
        try (GroupModel model = new GroupModel(proxy, node.kafka(), "model", Long.getLong("seed", 1))) {
            for (int step = 0; step < 300; step++) {
                model.step();
            }
            Await.until(DEADLINE, "all records are read", model::readsTheRest);
        }
    }

    @Test
    void anEmptyListOfOffsetsCommitsNothing() {
        create("nothing", 1, 1, 2);
        String instance = subscribed("nothing", MANUAL);
        assertThat(values(instance), hasSize(2));
        proxy.post(instance + "/offsets", "{'offsets':[]}").orFail();
        assertThat(committed("nothing"), empty());
    }

    @Test
    void aSeekCanNameATime() {
        node.api().createTopic("timed", 1, Map.of("retention.ms", "-1"));
        node.api()
                .post(
                        "/topics/timed/records",
                        json("{'records':[{'value':1,'timestampMs':1000},{'value':2,'timestampMs':3000}]}"))
                .orFail();
        String instance = proxy.assigned("timed", "json");
        String body = "{'offsets':[],'timestamps':[{'topic':'timed','partition':0,'timestamp':'TIME'}]}";
        assertError(proxy.post(instance + "/positions", body), 422, "must be a time");
        proxy.post(instance + "/positions", body.replace("TIME", "1970-01-01T00:00:02Z"))
                .orFail();
        assertThat(values(instance), contains("2"));
    }

    @Test
    void settingsHaveTheirOlderNames() {
        assertThat(
                proxy.consumer(
                        "older", "json", ",'id':'first','name':'second','requestWaitMs':5,'responseMinBytes':-1"),
                is("/consumers/older/instances/first"));
        assertError(proxy.post("/consumers/older", "{'requestWaitMs':'soon'}"), 42204, "requestWaitMs");
    }

    @Test
    void anAssignedTopicThatWasDeletedIsNamed() {
        create("recreated", 1, 1);
        String instance = proxy.assigned("recreated", "json");
        assertThat(proxy.read(instance).size(), is(1));
        node.api().delete("/topics/recreated").orFail();
        create("recreated", 1, 2);
        assertError(proxy.get(instance + "/records"), 40401, "Topic 'recreated' was deleted");
        proxy.post(instance + "/assignments", "{'partitions':[{'topic':'recreated','partition':0}]}")
                .orFail();
        assertThat(proxy.read(instance).at("/0/value").asInt(), is(2));
    }

    @Test
    void aSeekSurvivesTheHandoverOfItsPartition() {
        for (boolean seeksFirst : List.of(true, false)) {
            String topic = "rewind-" + seeksFirst;
            create(topic, 2);
            proxy.produce(topic, "json", "{'records':[{'partition':0,'value':1},{'partition':1,'value':2}]}")
                    .orFail();
            String early = subscribed(topic, "");
            assertThat(values(early), hasSize(2));
            String both = "{'partitions':[{'topic':'%s','partition':0},{'topic':'%s','partition':1}]}"
                    .formatted(topic, topic);
            if (seeksFirst) {
                proxy.post(early + "/offsets?async", "").orFail();
                proxy.post(early + "/positions/beginning", both).orFail();
            }
            String late = subscribed(topic, "");
            Await.until(DEADLINE, "a partition is revoked", () -> partitions(early) == 1);
            if (!seeksFirst) {
                proxy.post(early + "/positions/beginning", both).orFail();
            }
            List<String> again = new ArrayList<>();
            Await.until(DEADLINE, "both records are read again", () -> {
                again.addAll(values(early));
                again.addAll(values(late));
                return again.size() >= 2;
            });
            assertThat(again, containsInAnyOrder("1", "2"));
        }
    }
}
