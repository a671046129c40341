package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No job is lost to retention, single jobs can be controlled, and schedules produce them. */
class JobsIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start(Receiver.allowed(NodeOptions.fresh("jobs"))
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.log.retention-interval", "100ms")
                .withProperty("jofka.log.compaction-interval", "100ms")
                .withProperty("jofka.tier.url", "file:" + Files.createDirectory(folder.resolve("store")))
                .withProperty("jofka.tier.interval", "100ms")
                .withProperty("jofka.backup.interval", "0s"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String cli(String line) {
        return new EmbeddedCli(node.rest(), folder).run(line).ok();
    }

    private static List<String> stored(String topic) {
        return node.api()
                .get("/topics/" + topic + "/records?from=earliest")
                .json()
                .findValuesAsText("offset");
    }

    @ParameterizedTest
    @CsvSource({
        "local, retention.ms=1",
        "tiered, retention.ms=1 remote.storage.enable=true",
        "compacted, cleanup.policy=compact min.cleanable.dirty.ratio=0.01"
    })
    void cleanupDeletesOnlyFinishedJobs(String name, String configs) {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "'share.record.lock.duration.ms':600000");
        cli("config set --topic " + name + " segment.ms=1 " + configs);
        IntStream.range(0, 5)
                .forEach(i ->
                        queue.produce(1, _ -> "{'key':'k','value':'" + i + "','timestampMs':" + (1 + i) * 1_000 + "}"));
        List.of("", "", ",'action':'reject'")
                .forEach(action -> queue.acknowledge(queue.receive(1), action).orFail());
        Await.until(
                TestQueue.DEADLINE, "the first is deleted", () -> !stored(name).contains("0"));
        assertThat(TestQueue.valuesOf(queue.peek("dead")), contains("2"));
        assertThat(TestQueue.valuesOf(queue.peek("ready")), contains("3", "4"));
        assertThat(queue.describe().path("expired").asInt(), is(0));
        cli("topic delete " + name);
        queue.awaitCount("expired", 3);
    }

    @Test
    void jobsFarBehindTheNextAreCountedListedCancelledAndRunNow() {
        TestQueue queue = TestQueue.create(
                node.api(), "single", 1, "'queue.backoff.ms':'1d','share.record.lock.duration.ms':600000");
        queue.produce(
                3_002,
                i -> "{'key':'k" + i % 1_000 + "','value':'" + i + "'"
                        + (i < 2 ? "}" : ",'delayMs':" + (3_600_000 + i) + "}"));
        assertThat(
                queue.describe().toString(),
                allOf(
                        containsString("\"delayed\":3000"),
                        containsString("\"ready\":2,"),
                        not(containsString("estimated"))));
        assertThat(cli("queue peek single --state delayed --max 5000").lines().count(), is(3_001L));
        assertThat(cli("queue peek single --state delayed --key k7").lines().count(), is(4L));
        assertThat(
                cli("queue peek single --key k1")
                        .lines()
                        .skip(1)
                        .map(line -> line.split(" +", -1)[1])
                        .toList(),
                contains("ready", "delayed", "delayed", "delayed"));
        assertThat(queue.job(2_500), is("delayed 0"));
        List<JsonNode> running = queue.receive(1);
        assertThat(
                queue.post("/discard", "{'records':[{'topic':'single','partition':0,'offset':0}]}")
                        .text(),
                containsString("is locked"));
        assertThat(
                List.of(cli("queue discard single single:0:2500"), cli("queue discard single single:0:2500")),
                contains("Discarded 1 record.\n", "Discarded 0 records.\n"));
        assertThat("only dead ones", cli("queue redrive single --key k0"), is("Redrove 0 records.\n"));
        assertThat(
                new EmbeddedCli(node.rest(), folder).run("queue discard single --key k0"),
                is(new EmbeddedCli.Outcome(6, "Discarded 3 records, but not 1 that workers have.\n", "")));
        queue.acknowledge(running, ",'action':'release','reason':'outage'").orFail();
        cli("queue redrive single single:0:0 single:0:3001");
        List<JsonNode> hurried = queue.receive(10);
        assertThat(TestQueue.valuesOf(hurried), contains("0", "3001"));
        queue.acknowledge(queue.receive(10), "").orFail();
        queue.acknowledge(hurried, "").orFail();
        assertThat(List.of(queue.job(0), queue.job(1), queue.job(2_500)), contains("done 2", "done 1", "cancelled 0"));
        assertThat(cli("queue job single single:0:0"), containsString("outage"));
        assertThat(cli("queue discard single --state delayed"), is("Discarded 2,995 records.\n"));
        assertThat(queue.job(2), is("cancelled 0"));
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("queue redrive single single:0:2 --resend")
                        .err(),
                containsString("was cancelled"));
        assertThat(cli("queue redrive single single:0:2 --resend --include-cancelled"), is("Redrove 1 record.\n"));
        assertThat(node.api().get("/queues/single/jobs/single/0/9999").status(), is(404));
    }

    @Test
    void aLongBacklogIsAnEstimateAndTheConcurrencyIsLimited() {
        TestQueue queue = TestQueue.create(
                node.api(), "backlog", 2, "'queue.concurrency.limit':3,'share.record.lock.duration.ms':600000");
        IntStream.range(0, 3)
                .forEach(_ -> queue.produce(
                        5_000,
                        i -> "{'partition':" + i % 2 + ",'deliverAt':'" + Instant.ofEpochSecond(1_000L + i) + "'}"));
        assertThat(queue.describe().path("estimated").asBoolean(), is(true));
        List<JsonNode> running = queue.receive(10);
        assertThat(List.of(running.size(), queue.receive(10, 0).size()), contains(3, 0));
        queue.acknowledge(running.subList(0, 1), "").orFail();
        assertThat(queue.receive(10).size(), is(1));
    }

    @Test
    void aRecordThatFitsOnlyCompressedGetsItsDeadLetter() {
        node.api()
                .createTopic(
                        "small", 1, Map.of("errors.deadletterqueue.group.enable", "true", "max.message.bytes", "1000"));
        TestQueue queue = TestQueue.create(node.api(), "large", 1, "'errors.deadletterqueue.topic.name':'small'");
        queue.produce(1, _ -> "{'value':'" + "a".repeat(50_000) + "'}");
        queue.acknowledge(queue.receive(1), ",'action':'reject'").orFail();
        queue.awaitCount("dead", 1);
        assertThat(cli("consume small --end --format value").length(), is(50_001));
    }

    @Test
    void aRecordWithoutRoomForMoreHeadersGetsItsDeadLetter() {
        node.api()
                .createTopic(
                        "tight", 1, Map.of("errors.deadletterqueue.group.enable", "true", "max.message.bytes", "1000"));
        TestQueue queue = TestQueue.create(node.api(), "random", 1, "'errors.deadletterqueue.topic.name':'tight'");
        byte[] value = new byte[920];
        new Random(1).nextBytes(value);
        String base64 = Base64.getEncoder().encodeToString(value);
        queue.produce(1, _ -> "{'valueBase64':'" + base64 + "'}");
        queue.acknowledge(queue.receive(1), ",'action':'reject'").orFail();
        queue.awaitCount("dead", 1);
        assertThat(
                node.api().get("/topics/tight/records?from=earliest").json().findValuesAsText("valueBase64"),
                contains(base64));
    }

    @Test
    void theFirstPutSetsTheSafeDefaultsAfterAShareConsumer() {
        node.api().createTopic("early", 1, Map.of());
        try (var consumer = ShareConsumerIT.consumer(node.kafka(), "early")) {
            Await.until(
                    TestQueue.DEADLINE,
                    "it has joined",
                    () -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && node.api().get("/queues/early").status() == 200);
        }
        assertThat(
                new TestQueue(node.api(), "early")
                        .put("", "{'topics':['early']}")
                        .json()
                        .at("/configs/queue.keep.dead")
                        .asText(),
                is("true"));
    }

    @ParameterizedTest
    @CsvSource({"folder, backup DIR/saved --topic folder, DIR/saved", "store, backup, file:DIR/store --topic store"})
    void aScheduleWritesToATypedTopicAndIsRestored(String name, String backup, String source) {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "");
        node.api()
                .post(
                        "//subjects/" + name + "-value/versions",
                        "{\"schemaType\":\"JSON\",\"schema\":\"{\\\"required\\\":[\\\"task\\\"]}\"}")
                .orFail();
        cli("config set --topic " + name + " schema.value=full");
        for (String bad : List.of(
                "'* * * * *','value':{}",
                "'0 0 30 2 *'",
                "'often'",
                "'@daily','timeZone':'Berlin'",
                "'@daily','topic':'other'",
                "'@daily','missed':'none'")) {
            assertThat(bad, queue.put("/schedules/tick", "{'cron':" + bad + "}").status(), is(422));
        }
        queue.put("/schedules/tick", "{'cron':'* * * * * *','missed':'latest','value':{'task':'digest','to':null}}")
                .orFail();
        assertThat(queue.receive(1).getFirst().at("/value/task").asText(), is("digest"));
        List.of(backup, "queue delete " + name, "topic delete " + name, "restore --resume-queues " + source)
                .forEach(JobsIT::cli);
        Await.until(
                TestQueue.DEADLINE,
                "it fires again",
                () -> Long.parseLong(stored(name).getLast()) > 1_000_000_000);
        assertThat(node.api().get("/queues/" + name + "/schedules").text(), containsString("\"to\":null"));
        cli("schedule delete " + name + " tick");
    }

    @Test
    void theCommandLineSetsSchedulesAndEndpoints() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "typed", 1, "");
        cli(
                "schedule set typed nightly @daily {} --json-value --zone Asia/Tokyo --missed latest --topic typed --key k --header a=b");
        assertThat(
                node.api()
                        .get("/queues/typed/schedules")
                        .json()
                        .at("/items/0/spec")
                        .toString()
                        .replace('"', '\''),
                is(
                        "{'cron':'@daily','headers':{'a':'b'},'key':'k','missed':'latest','paused':false,'timeZone':'Asia/Tokyo','topic':'typed','value':{}}"));
        assertThat(cli("schedule list typed"), containsString("T15:00:00Z"));
        Files.writeString(folder.resolve("secret"), "whsec_" + "abcd".repeat(8) + "\r\n");
        Files.writeString(folder.resolve("headers"), "\uFEFFAuthorization: Bearer a:b\r\n\r\n");
        try (Receiver receiver =
                new Receiver(post -> "Bearer a:b".equals(post.headers().get("authorization")) ? 202 : 401)) {
            assertThat(
                    cli("queue push typed " + receiver.url()
                            + " --secret-file DIR/secret --headers-file DIR/headers --where offset>0"
                            + " --header-prefix svix --disable-after 1d"),
                    not(containsString("whsec_")));
            assertThat(queue.describe().at("/push/headerPrefix").asText(), is("svix"));
            assertThat(queue.describe().at("/push/disableAfterMs").asLong(), is(86_400_000L));
            assertThat(cli("queue test-push typed"), containsString(" 202 "));
            queue.produce(2);
            Await.until(
                    TestQueue.DEADLINE,
                    "the attempt",
                    () -> cli("queue attempts typed").contains("typed:0:1"));
            assertThat(cli("queue attempts typed"), not(containsString("typed:0:0")));
        }
    }

    @Test
    void aResendOrAReplayKeepsTheJobsThatWait() {
        TestQueue queue = TestQueue.create(node.api(), "again", 1, "");
        cli("config set --topic again retention.ms=-1");
        queue.produce(
                3,
                i -> "{'key':'k" + i + "','value':'" + i + "','timestampMs':" + (1 + i) * 1_000
                        + (i == 0 ? ",'delayMs':3600000}" : "}"));
        List.of(",'action':'reject'", "")
                .forEach(action -> queue.acknowledge(queue.receive(1), action).orFail());
        for (String line : List.of("redrive again again:0:2 --resend", "reset again --to 1970-01-01T00:00:03Z")) {
            cli("queue " + line);
            List<JsonNode> repeated = queue.receive(10);
            assertThat(TestQueue.valuesOf(repeated), contains("2"));
            queue.acknowledge(repeated, "").orFail();
        }
        List.of("redrive again again:0:2 --resend", "discard again --state resent", "discard again --key k1")
                .forEach(line -> cli("queue " + line));
        assertThat(queue.job(2), is("done 1"));
        assertThat(List.of(queue.job(0), queue.job(1)), contains("delayed 0", "cancelled 1"));
    }

    @ParameterizedTest
    @CsvSource({"keptA, backup DIR/kept --topic keptA, DIR/kept", "keptB, backup, file:DIR/store --topic keptB"})
    void theTimesSinceABackupFireAgainWithTheirWebhookIds(String name, String backup, String source)
            throws IOException {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "");
        List<String> ids = new CopyOnWriteArrayList<>();
        try (Receiver receiver =
                new Receiver(post -> ids.add(post.headers().getOrDefault("webhook-id", "")) ? 200 : 500)) {
            queue.put("/schedules/tick", "{'cron':'* * * * * *','value':'invoice'}")
                    .orFail();
            queue.put("/schedules/sale", "{'cron':'@daily','since':'2100-06-01T12:00:00Z'}")
                    .orFail();
            cli(backup);
            queue.put("/push", "{'url':'" + receiver.url() + "','concurrency':1}")
                    .orFail();
            int saved = stored(name).size();
            Await.until(TestQueue.DEADLINE, "later times", () -> ids.size() > saved + 5);
            cli("queue pause " + name);
            queue.awaitCount("locked", 0);
            String lost = ids.getLast();
            List.of("topic delete " + name, "restore " + source, "queue resume " + name)
                    .forEach(JobsIT::cli);
            Await.until(TestQueue.DEADLINE, "the lost time", () -> Collections.frequency(ids, lost) == 2);
            assertThat(cli("schedule list " + name), containsString("2100-06-02"));
            cli("queue delete " + name);
        }
    }

    @Test
    void aScheduleThatHasBegunNeverGoesBack() {
        TestQueue queue = TestQueue.create(node.api(), "yearly", 1, "");
        queue.put("/schedules/report", "{'cron':'@yearly','since':'2020-06-01T00:00:00Z'}")
                .orFail();
        assertThat(
                queue.receive(1).getFirst().at("/headers/1/value").asLong(),
                is(Instant.parse("2021-01-01T00:00:00Z").toEpochMilli()));
        assertThat(
                queue.put("/schedules/report", "{'cron':'@yearly','since':'2000-06-01T00:00:00Z'}")
                        .json()
                        .path("nextTime")
                        .asText(),
                greaterThan("2021"));
    }

    @ParameterizedTest
    @CsvSource({"offA, backup DIR/off --topic offA, DIR/off", "offB, backup, file:DIR/store --topic offB"})
    void aResetDeliversCancelledJobsOnlyOnRequestAndCountsWhatItRemoves(String name, String backup, String source) {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "");
        queue.produce(2, i -> "{'value':'" + i + "','delayMs':3600000}");
        cli("queue discard " + name + " " + name + ":0:1");
        List.of(
                        backup,
                        "queue delete " + name,
                        "topic delete " + name,
                        "restore --resume-queues " + source,
                        "queue reset " + name + " --to earliest")
                .forEach(JobsIT::cli);
        assertThat(List.of(queue.job(0), queue.job(1)), contains("delayed 0", "cancelled 0"));
        assertThat(
                queue.post("/reset", "{'to':'latest'}").json().path("removed").asInt(), is(1));
        cli("queue reset " + name + " --to earliest --include-cancelled");
        queue.awaitCount("delayed", 2);
    }

    @Test
    void aRestoreFromAFolderNamesThePushWithItsFilterAndNoSecret() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "hooked", 1, "");
        try (Receiver receiver = new Receiver(_ -> 200)) {
            queue.put("/push", "{'url':'" + receiver.url() + "/token','headers':{'A':'token'},'where':'offset > 3'}")
                    .orFail();
            cli("backup DIR/hooked --topic hooked");
            assertThat(Files.readString(folder.resolve("hooked/backup.json")), not(containsString("token")));
            assertThat(
                    new EmbeddedCli(node.rest(), folder)
                            .run("restore DIR/hooked --prefix old-")
                            .toString(),
                    containsString(
                            "--headers-file FILE --concurrency 16 --request-timeout 15 --body value --where 'offset > 3'"));
        }
    }

    @Test
    void aQueueThatHoldsItsRecordsTakesDelaysBeyondTheRetention() {
        TestQueue queue = TestQueue.create(node.api(), "distant", 1, "");
        queue.produce(2, i -> "{'delayMs':" + i * 2_000_000_000 + "}");
        queue.acknowledge(queue.receive(1), ",'action':'release','delayMs':2000000000")
                .orFail();
        queue.awaitCount("delayed", 2);
    }

    @Test
    void aDeletedTopicTakesNoCancellationAndItsRestoreLeavesChangedSchedulesAlone() {
        TestQueue queue = TestQueue.create(node.api(), "billing", 1, "");
        List.of(
                        "schedule set billing close @yearly x",
                        "backup DIR/billing --topic billing",
                        "schedule set billing close @monthly x",
                        "queue pause billing",
                        "topic delete billing")
                .forEach(JobsIT::cli);
        assertThat(queue.post("/discard", "{'key':'k'}").text(), containsString("Restore it first"));
        assertThat(
                new EmbeddedCli(node.rest(), folder).run("restore DIR/billing").toString(),
                allOf(not(containsString("close of queue billing")), containsString("are open again")));
        assertThat(node.api().get("/queues/billing/schedules").text(), not(containsString("since")));
    }

    @Test
    void aJobThatIsRunNowOvertakesTheBacklogOfAllPartitions() {
        TestQueue queue = TestQueue.create(node.api(), "urgent", 2, "");
        queue.produce(
                200,
                i -> "{'partition':" + i / 100 + ",'value':'" + i + "'" + (i == 150 ? ",'delayMs':3600000}" : "}"));
        cli("queue discard urgent urgent:0:99");
        cli("queue redrive urgent urgent:1:50 urgent:1:99");
        assertThat(TestQueue.valuesOf(queue.receive(2)), contains("150", "199"));
        assertThat(TestQueue.valuesOf(queue.receive(1)), contains("0"));
    }

    @Test
    void aReplaySkipsNoJobOfAPartitionThatIsBehind() {
        TestQueue queue = TestQueue.create(node.api(), "behind", 2, "");
        cli("config set --topic behind retention.ms=-1");
        queue.produce(1, _ -> "{'partition':1,'value':'done'}");
        queue.acknowledge(queue.receive(1), "").orFail();
        queue.produce(3, i -> "{'partition':0,'timestampMs':1000" + (i == 0 ? ",'delayMs':3600000}" : "}"));
        cli("queue reset behind --to 2020-01-01");
        queue.awaitCount("ready", 3);
        assertThat(queue.post("/reset", "{'to':'2020-01-01'}").text(), containsString("nothing to replay"));
        assertThat(List.of(queue.job(0), queue.job(1)), contains("delayed 0", "ready 0"));
    }

    @Test
    void aJsonKeyCancelsItsJobsWhateverItsSpacingAndOrder() {
        TestQueue queue = TestQueue.create(node.api(), "spaced", 1, "");
        queue.produce(2, i -> "{'key':{'id': " + i + ", 'shop': 'a'},'delayMs':3600000}");
        queue.post("/discard", "{'key':'{\\'shop\\':\\'a\\',\\'id\\':1}'}").orFail();
        assertThat(List.of(queue.job(0), queue.job(1)), contains("delayed 0", "cancelled 0"));
    }

    @Test
    void goingBackToAnOffsetKeepsEarlierJobsAndCancelledDeadOnesStayAway() {
        TestQueue queue = TestQueue.create(node.api(), "back", 1, "");
        queue.produce(2, i -> "{'key':'k" + i + "'}");
        List.of(",'action':'reject'", "")
                .forEach(action -> queue.acknowledge(queue.receive(1), action).orFail());
        // the second request is a retry
        IntStream.range(0, 2)
                .forEach(_ -> queue.post("/reset", "{'offsets':[{'topic':'back','partition':0,'offset':1}]}")
                        .orFail());
        assertThat(List.of(queue.job(0), queue.job(1)), contains("dead 1", "ready 0"));
        queue.post("/reset", "{'offsets':[{'topic':'back','partition':0,'offset':2}]}")
                .orFail();
        assertThat(List.of(queue.job(0), queue.job(1)), contains("dead 1", "done 1"));
        cli("queue discard back --key k0");
        cli("queue reset back --to earliest");
        assertThat(queue.job(0), is("cancelled 1"));
    }

    @Test
    void resentJobsKeepTheOrderOfTheirKey() {
        TestQueue queue = TestQueue.create(node.api(), "keyed", 1, "'queue.order':'key'");
        queue.produce(3, i -> "{'key':'k','value':'" + i + "'}");
        IntStream.range(0, 2)
                .forEach(_ -> queue.acknowledge(queue.receive(10), "").orFail());
        cli("queue redrive keyed keyed:0:1 keyed:0:0 --resend");
        for (String value : List.of("0", "1", "2")) {
            List<JsonNode> jobs = queue.receive(10);
            assertThat(TestQueue.valuesOf(jobs), contains(value));
            queue.acknowledge(jobs, "").orFail();
        }
    }
}
