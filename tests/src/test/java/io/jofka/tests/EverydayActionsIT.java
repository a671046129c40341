package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain lines, times as people type them, and changes that show what they delete. */
class EverydayActionsIT {
    private static final long HOUR_MS = 3_600_000;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static Rest api;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("everyday-actions").withProperty("jofka.groups.partitions", "1"));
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

    /** One record for each of the last hours, the oldest first, half an hour away from each full one. */
    private static void hourly(String topic, int partitions, int hours) {
        long nowMs = System.currentTimeMillis();
        api.createTopic(topic, partitions, Map.of());
        produce(
                topic,
                hours * partitions,
                i -> "{'partition':" + i % partitions + ",'value':'" + (hours - i / partitions) + "','timestampMs':"
                        + (nowMs - (hours - i / partitions) * HOUR_MS + HOUR_MS / 2) + "}");
    }

    @Test
    void valuesComeAsPlainLines() {
        api.createTopic("lines", 1, Map.of());
        List<String> values = List.of("'Müller'", "{\n'a':1.50}", "null", "'last'");
        produce("lines", 4, i -> "{'value':" + values.get(i) + "}");
        assertThat(lines("lines", "").text().replace(" ", ""), is("Müller\n{\"a\":1.50}\n\nlast\n"));
        assertThat(lines("lines", "?order=newest&maxRecords=1&format=base64").text(), is("bGFzdA==\n"));
        assertThat(lines("lines", "?maxValueBytes=2").status(), is(400));
        assertThat(
                api.get("/topics/lines/records", Map.of("Accept", "application/json, text/plain, */*"))
                        .json()
                        .get("records")
                        .size(),
                is(4));
    }

    @Test
    void plainLinesThatWouldLeaveOutARecordFail() {
        api.createTopic("mixed", 1, Map.of());
        produce(
                "mixed",
                301,
                i -> i == 300 ? "{'value':'text'}" : "{'value':{'n':1,'pad':'" + "x".repeat(1_000) + "'}}");
        assertThat(lines("mixed", "?where=value.m==1").text(), containsString("filter that works on every record"));
        // the first lines are on their way when the filter fails
        assertThrows(UncheckedIOException.class, () -> lines("mixed", "?where=value.n==1"));
    }

    @Test
    void aReadStartsATimeAgoOrAtADate() {
        hourly("times", 1, 5);
        assertThat(lines("times", "?from=-2h").text(), is("2\n1\n"));
        assertThat(lines("times", "?from=2020-01-31&to=-180m").text(), is("5\n4\n"));
        assertThat(lines("times", "?from=2999-01-31").text(), is(""));
        String cursor = api.get("/topics/times/records?to=-3h&maxRecords=1")
                .json()
                .get("cursor")
                .asText();
        assertThat(lines("times", "?to=-3h&cursor=" + cursor).text(), is("4\n"));
        assertThat(
                api.get("/topics/times/partitions/0/records?at=-1h").json().findValuesAsText("value"), contains("1"));
        for (String wrong : List.of("-5", "5m", "-6M", "-1y", "2026-02-30")) {
            assertThat(wrong, lines("times", "?from=" + wrong).status(), is(400));
        }
    }

    @Test
    void onePartitionIsReset(@TempDir Path folder) {
        hourly("rewound", 2, 5);
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        cli.run("group reset billing --topic rewound --to latest").ok();
        api.patch("/groups/billing/offsets", json("{'to':'-1h','topics':['rewound'],'partitions':[1]}"))
                .orFail();
        cli.run("group reset billing --topic rewound --partition 0 --shift-by -3")
                .ok();
        assertThat(api.get("/groups/billing/offsets").json().findValuesAsText("offset"), contains("2", "4"));
        assertThat(
                cli.run("group reset billing --topic rewound --partition 2 --to earliest")
                        .failed(1),
                containsString("no partition 2"));
        assertThat(
                api.patch("/groups/billing/offsets", json("{'to':'earliest','partitions':[0]}"))
                        .status(),
                is(422));
    }

    @Test
    void aRewindSkipsRecordsOnlyIfThatIsAllowed(@TempDir Path folder) {
        hourly("behind", 1, 5);
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        cli.run("group reset slow --topic behind --to earliest").ok();
        JsonNode listed = api.get("/groups?lag=true").json().findParents("name").stream()
                .filter(group -> group.get("name").asText().equals("slow"))
                .findFirst()
                .orElseThrow();
        assertThat(listed.findValue("lagSeconds").asLong(), greaterThan(4 * HOUR_MS / 1_000));
        assertThat(cli.run("group reset slow --to 1h").failed(1), containsString("--allow-skip"));
        cli.run("group reset slow --to 1h --allow-skip").ok();
        assertThat(api.get("/groups/slow/offsets").json().findValuesAsText("offset"), contains("4"));
    }

    @Test
    void theOffsetsOfOneTopicAreDeleted(@TempDir Path folder) {
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        hourly("left", 1, 1);
        hourly("still-read", 1, 1);
        cli.run("group reset moved --topic left --topic still-read --to earliest")
                .ok();
        cli.run("group delete-offsets moved left").ok();
        assertThat(api.get("/groups/moved/offsets").json().findValuesAsText("topic"), contains("still-read"));
    }

    @Test
    void aTopicIsEmptiedUnlessItIsOnlyCompacted(@TempDir Path folder) {
        hourly("emptied", 3, 2);
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        assertThat(cli.run("topic empty emptied --dry-run").ok(), is("Would delete 6 records of emptied.\n"));
        assertThat(cli.run("topic empty emptied").ok(), is("Deleted 6 records of emptied.\n"));
        produce("emptied", 1, _ -> "{'value':'new'}");
        assertThat(lines("emptied", "").text(), is("new\n"));
        api.createTopic("table", 1, Map.of("cleanup.policy", "compact"));
        assertThat(cli.run("topic empty table --dry-run").failed(1), containsString("compact,delete"));
    }

    private static String effect(String path, String configs) {
        JsonNode effect = api.patch(path + "/configs?dryRun=true", json("{'configs':{" + configs + "}}"))
                .orFail()
                .json()
                .get("effect");
        return effect.get("expiredRecords") + " expired, " + effect.get("compactedRecords") + " compacted";
    }

    @Test
    void aDryRunCountsTheRecordsThatAConfigurationDeletes(@TempDir Path folder) {
        hourly("kept", 2, 10);
        assertThat(effect("/topics/kept", "'retention.ms':'4h'"), is("0 expired, 0 compacted"));
        assertThat(effect("/topics/kept", "'retention.ms':'30d'"), is("0 expired, 0 compacted"));
        assertThat(effect("/topics/kept", "'retention.bytes':0"), is("20 expired, 0 compacted"));
        assertThat(
                effect("/topics/kept", "'retention.ms':30,'cleanup.policy':'compact'"), is("0 expired, 20 compacted"));
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("config set --topic kept retention.bytes=0 --dry-run")
                        .ok(),
                is("Up to 20 of 20 records would expire.\n"));
        assertThat(api.get("/topics/kept").json().get("configs").size(), is(0));
    }

    @Test
    void theDefaultsOfNodesCountForTopicsWithoutTheirOwnValue() {
        api.createTopic("inherits", 1, Map.of());
        api.createTopic("own", 1, Map.of("retention.ms", "-1"));
        LongSupplier expired = () ->
                Long.parseLong(effect("/nodes/default", "'log.retention.ms':0").split(" ", -1)[0]);
        long ofOtherTopics = expired.getAsLong();
        long futureMs = System.currentTimeMillis() + HOUR_MS / 2;
        List.of("inherits", "own")
                .forEach(topic -> produce(topic, 3, _ -> "{'value':1,'timestampMs':" + futureMs + "}"));
        assertThat(effect("/topics/inherits", "'retention.ms':'10m'"), is("0 expired, 0 compacted"));
        assertThat(expired.getAsLong() - ofOtherTopics, is(3L));
        api.patch("/nodes/1/configs", json("{'configs':{'log.retention.ms':0}}"))
                .orFail();
        try {
            assertThat(effect("/topics/own", "'retention.ms':null"), is("3 expired, 0 compacted"));
        } finally {
            api.patch("/nodes/1/configs", json("{'configs':{'log.retention.ms':null}}"))
                    .orFail();
        }
    }

    private static String reset(String body) {
        return api.patch("/groups/ledger/offsets", json(body))
                .orFail()
                .json()
                .at("/moves/0/to")
                .asText();
    }

    @Test
    void anOpenTransactionNeitherHidesTheLagNorTurnsAResetAround() {
        hourly("held", 1, 2);
        String cursor = api.put("/transactions/open", json("{'timeoutMs':600000}"))
                .orFail()
                .json()
                .get("cursor")
                .asText();
        api.post(
                        "/topics/held/partitions/0/records",
                        json("{'records':[{'value':null,'timestampMs':" + (System.currentTimeMillis() - HOUR_MS)
                                        + "}]}")
                                .getBytes(StandardCharsets.UTF_8),
                        Map.of("Content-Type", "application/json", "Jofka-Transaction", cursor))
                .orFail();
        produce("held", 5, _ -> "{'value':'later'}");
        assertThat(reset("{'to':'latest','topics':['held']}"), is("2"));
        assertThat(api.get("/groups/ledger/lag").json().get("lagSeconds").asInt(), greaterThan(3_599));
        assertThat(
                List.of(reset("{'to':'6'}"), reset("{'shiftBy':1}"), reset("{'to':'latest'}")),
                contains("6", "7", "7"));
        api.delete("/topics/held").orFail();
    }

    @Test
    void theLagNamesTheMembersOfAClassicGroup() {
        api.createTopic("classic", 2, Map.of());
        Map<String, Object> settings =
                Map.of("bootstrap.servers", node.kafka(), "group.id", "classic", "group.protocol", "classic");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("classic"));
            Await.until(
                    Duration.ofMinutes(2),
                    "it has partitions",
                    () -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && !consumer.assignment().isEmpty());
            String member = consumer.groupMetadata().memberId();
            assertThat(api.get("/groups/classic/lag").json().findValuesAsText("member"), contains(member, member));
        }
    }

    @Test
    void aGroupThatLacksOnlyATransactionMarkerHasNoLag() {
        api.createTopic("marked", 1, Map.of());
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", node.kafka(), "transactional.id", "marked"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("marked", "paid"));
            producer.commitTransaction();
        }
        api.patch("/groups/marked/offsets", json("{'to':'0','topics':['marked']}"))
                .orFail();
        Await.until(
                Duration.ofMinutes(1),
                "the marker",
                () -> api.get("/groups/marked/lag").json().get("lagRecords").asInt() == 2);
        api.patch("/groups/marked/offsets", json("{'to':'1'}")).orFail();
        assertThat(api.get("/groups/marked/lag").json().get("lagRecords").asInt(), is(0));
        Await.until(
                Duration.ofMinutes(1),
                "a sample without lag",
                () -> api.get("/groups/marked/lag/history").text().contains("\"lagRecords\":0"));
        api.delete("/topics/marked").orFail();
    }
}
