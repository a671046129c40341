package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.api.model.QueueSpec;
import io.jofka.cli.EmbeddedCli;
import io.jofka.sdk.JofkaClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays and resets repeat finished jobs, and leave the others alone. */
class ReplayIT {
    private static final String SLOW = "'queue.backoff.ms':'1d','share.record.lock.duration.ms':600000";

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() {
        node = TestNode.start(Receiver.allowed(NodeOptions.fresh("replay"))
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.queues.max-open-records", "1000"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String cli(String line) {
        return new EmbeddedCli(node.rest(), folder).run(line).ok();
    }

    private static List<String> jobs(TestQueue queue, int count) {
        return IntStream.range(0, count).mapToObj(queue::job).toList();
    }

    private static void finish(TestQueue queue, int count) {
        for (int left = count; left > 0; ) {
            List<JsonNode> jobs = queue.receive(Math.min(left, 200));
            queue.acknowledge(jobs, "").orFail();
            left -= jobs.size();
        }
    }

    @Test
    void onlyJobsThatAreDoneComeBackAndCanBeWithdrawn() {
        TestQueue queue = TestQueue.create(node.api(), "mixed", 1, SLOW);
        queue.produce(7, i -> i < 5 ? "{}" : "{'delayMs':3600000}");
        List.of("accept", "release", "reject", "reject")
                .forEach(action -> queue.acknowledge(queue.receive(1), ",'action':'" + action + "'")
                        .orFail());
        List<JsonNode> running = queue.receive(1);
        cli("queue discard mixed mixed:0:3 mixed:0:5");
        cli("queue redrive mixed mixed:0:6");
        assertThat(cli("queue redrive mixed --state done --finished-since=-1h"), is("Redrove 1 record.\n"));
        assertThat(
                jobs(queue, 7),
                contains("ready 0", "delayed 1", "dead 1", "cancelled 1", "locked 1", "cancelled 0", "ready 0"));
        assertThat(cli("queue discard mixed --state resent"), is("Discarded 1 record.\n"));
        assertThat(queue.job(0), is("done 1"));

        queue.acknowledge(running, "").orFail();
        cli("queue reset mixed --to earliest");
        assertThat(
                jobs(queue, 7),
                contains("ready 0", "delayed 1", "ready 0", "cancelled 1", "ready 0", "cancelled 0", "ready 0"));
        assertThat(
                queue.post("/reset", "{'force':true,'offsets':[{'topic':'mixed','partition':0,'offset':0}]}")
                        .text(),
                containsString("would deliver cancelled"));
    }

    @Test
    void aPeriodGoesByTheDueTimeOfEachRecord() {
        TestQueue queue = TestQueue.create(node.api(), "period", 1, SLOW);
        cli("config set --topic period retention.ms=-1");
        queue.produce(4, i -> "{'value':'" + i + "','timestampMs':1000,'deliverAt':'202" + i + "-06-01T00:00:00Z'}");
        finish(queue, 4);
        assertThat(
                cli("queue redrive period --state done --finished-since=-1h --dry-run"),
                is("Would redrive 4 records (requeue).\n"));
        assertThat(
                cli("queue redrive period --state done --finished-since 2020-01-01 --finished-before=-1h"),
                is("Redrove 0 records.\n"));
        cli("queue redrive period --state done --due-since 2021-01-01 --due-before 2023-01-01");
        assertThat(cli("queue discard period --due-before 2021-01-01"), is("Discarded 0 records.\n"));
        assertThat(cli("queue discard period --due-since 2022-01-01"), is("Discarded 1 record.\n"));
        assertThat(TestQueue.valuesOf(queue.receive(10)), contains("1"));
        assertThat(
                queue.post("/redrive", "{'state':'done','dueSince':'soon'}").text(), containsString("must be a time"));
    }

    @Test
    void aPurgeCountsItsWholeBacklogAndAReplayLeavesItOut() {
        TestQueue queue = TestQueue.create(node.api(), "purged", 1, SLOW);
        queue.produce(3_000, i -> i == 0 ? "{'delayMs':3600000}" : "{}");
        finish(queue, 10);
        assertThat(
                queue.post("/reset", "{'to':'latest'}").json().path("removed").asInt(), is(2_990));
        assertThat(cli("queue redrive purged --state done --finished-since=-1h"), is("Redrove 10 records.\n"));
        assertThat(List.of(queue.job(0), queue.job(2_000)), contains("skipped 0", "skipped ?"));
        for (String state : List.of("skipped", "cancelled", "discarded")) {
            assertThat(
                    queue.post("/redrive", "{'state':'" + state + "','finishedSince':'-1h'}")
                            .text(),
                    containsString("cannot be undone"));
        }
        cli("queue redrive purged purged:0:0 purged:0:2000 --resend");
        assertThat(cli("queue discard purged --state resent"), is("Discarded 10 records.\n"));
        assertThat(List.of(queue.job(0), queue.job(2_000)), contains("delayed 0", "ready 0"));
    }

    @Test
    void aReplayThatDoesNotFitChangesNothing() {
        TestQueue queue = TestQueue.create(node.api(), "large", 2, "'queue.order':'key'," + SLOW);
        queue.produce(1_200, i -> "{'key':'k" + i + "'}");
        finish(queue, 1_200);
        assertThat(queue.post("/redrive", "{'state':'done','dueSince':'-1h'}").status(), is(412));
        assertThat(queue.describe().path("ready").asInt(), is(0));
        cli("queue reset large --to earliest");
        queue.awaitCount("ready", 1_200);
    }

    @Test
    void aReceiverCanTellAReplayFromARetry() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "hook", 1, "");
        List<Map<String, String>> posts = new CopyOnWriteArrayList<>();
        try (Receiver receiver = new Receiver(post -> posts.add(post.headers()) ? 200 : 500)) {
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            queue.produce(1);
            Await.until(TestQueue.DEADLINE, "it is done", () -> queue.job(0).startsWith("done"));
            List.of(
                            "pause hook",
                            "redrive hook --state done --finished-since=-1h",
                            "discard hook hook:0:0",
                            "redrive hook hook:0:0 --resend --include-cancelled",
                            "resume hook")
                    .forEach(line -> cli("queue " + line));
            Await.until(TestQueue.DEADLINE, "the replay", () -> posts.getLast().containsKey("jofka-resent-at"));
            assertThat(posts.getFirst().containsKey("jofka-resent-at"), is(false));
            assertThat(posts.getLast().get("webhook-id"), is(posts.getFirst().get("webhook-id")));
        }
    }

    @Test
    void aRepeatCanBeCancelledAndARecoveredJobKeepsItsDelay() {
        TestQueue queue = TestQueue.create(node.api(), "undo", 1, SLOW);
        queue.produce(2, i -> "{'key':'k','delayMs':" + i * 3_600_000 + "}");
        finish(queue, 1);
        List.of(
                        "queue redrive undo --state done --key k",
                        "queue discard undo --key k",
                        "queue redrive undo --state done --key k",
                        "queue redrive undo undo:0:1 --resend --include-cancelled",
                        "queue redrive undo undo:0:1 --resend --include-cancelled")
                .forEach(ReplayIT::cli);
        assertThat(jobs(queue, 2), contains("cancelled 0", "delayed 0"));
        assertThat(queue.post("/redrive", "{'state':'done'}").text(), containsString("finishedSince"));
    }

    @Test
    void aReplaySaysWhatItCannotKnow() {
        TestQueue queue = TestQueue.create(node.api(), "unsure", 1, SLOW);
        queue.produce(4, _ -> "{'key':'k'}");
        queue.acknowledge(queue.receive(1), ",'action':'reject'").orFail();
        List<JsonNode> late = queue.receive(1);
        queue.acknowledge(late, ",'action':'release'").orFail();
        List.of("--state dead", "unsure:0:1").forEach(jobs -> cli("queue discard unsure " + jobs));
        assertThat(queue.acknowledge(late, "").text(), containsString("LOCK_LOST"));
        queue.acknowledge(queue.receive(1), ",'action':'release','delayMs':0").orFail();
        finish(queue, 2);
        Instant minute = Instant.parse(node.api()
                        .get("/queues/unsure/jobs/unsure/0/2")
                        .json()
                        .path("time")
                        .asText())
                .truncatedTo(ChronoUnit.MINUTES);
        String since = "{'state':'done','finishedSince':'%s'}";
        assertThat(
                queue.post("/redrive", since.formatted(minute.plusSeconds(1))).text(),
                containsString("splits a minute"));
        assertThat(
                queue.post("/redrive?dryRun=true", since.formatted("-1h")).text(),
                is("{\"records\":2,\"verb\":\"requeue\"}"));
        node.api()
                .post("/topics/unsure/partitions/0/truncate", "{\"beforeOffset\":3}")
                .orFail();
        for (String selection : List.of("'finishedSince':'-1h'", "'dueSince':'-1h'", "'key':'k'")) {
            assertThat(
                    queue.post("/redrive?dryRun=true", "{'state':'done'," + selection + "}")
                            .text(),
                    is("{\"incomplete\":true,\"records\":1,\"verb\":\"requeue\"}"));
        }
        assertThat(
                "a deleted job may have been hurried",
                queue.post("/redrive?dryRun=true", "{'state':'done','dueSince':'2100-01-01'}")
                        .text(),
                is("{\"incomplete\":true,\"records\":0,\"verb\":\"requeue\"}"));
        assertThat(
                node.api()
                        .send(
                                "POST",
                                "/queues/unsure/redrive",
                                HttpRequest.BodyPublishers.ofString("{\"state\":\"done\",\"key\":\"k\"}"),
                                Map.of("Content-Type", "application/json", "Idempotency-Key", "1"))
                        .text(),
                containsString("takes no Idempotency-Key"));
    }

    @Test
    void aWrongListOfTopicsNeitherDropsNorRepeatsJobs() {
        TestQueue queue = TestQueue.create(node.api(), "listed", 1, SLOW + ",'share.auto.offset.reset':'latest'");
        cli("topic create other");
        queue.produce(3);
        finish(queue, 1);
        cli("queue discard listed listed:0:1");
        assertThat(queue.put("", "{'topics':['other']}").text(), containsString("unfinished or dead jobs"));
        finish(queue, 1);
        queue.put("", "{'topics':['other']}").orFail();
        queue.produce(2, i -> "{'value':'new" + i + "'}");
        queue.put("", "{'topics':['listed']}").orFail();
        assertThat(queue.post("/reset", "{'to':'earliest'}").text(), containsString("were cancelled"));
        assertThat(queue.job(0), is("finished ?"));
        assertThat(TestQueue.valuesOf(queue.receive(1)), contains("new0"));
        try (JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            client.admin().queues().forceSet("listed", new QueueSpec(List.of("other"), null));
        }
        queue.awaitCount("expired", 2);
    }

    @Test
    void jobsThatHaveFailedAreNeitherWithdrawnNorScheduled() {
        TestQueue queue = TestQueue.create(node.api(), "failed", 1, SLOW);
        queue.produce(4, i -> i < 3 ? "{}" : "{'delayMs':3600000}");
        finish(queue, 3);
        cli("queue redrive failed --state done --finished-since=-1h");
        List.of("reject", "release")
                .forEach(action -> queue.acknowledge(queue.receive(1), ",'action':'" + action + "'")
                        .orFail());
        assertThat(queue.post("/discard", "{'state':'resent'}").text(), is("{\"failed\":2,\"records\":1}"));
        cli("queue discard failed --state scheduled");
        assertThat(jobs(queue, 4), contains("dead 1", "delayed 1", "done 1", "cancelled 0"));
        assertThat(cli("queue redrive failed --state retrying"), is("Redrove 1 record.\n"));
        assertThat("also when it is ready", cli("queue discard failed --state retrying"), is("Discarded 1 record.\n"));
        cli("queue redrive failed --all");
        assertThat(cli("queue discard failed --state resent"), is("Discarded 0 records.\n"));
        assertThat(queue.job(0), is("ready 0"));
    }

    @Test
    void aDryRunAndARejectedCancellationDoNotFillTheQueue() {
        TestQueue queue = TestQueue.create(node.api(), "backlog", 1, "'queue.order':'key'," + SLOW);
        queue.produce(1_200, i -> "{'key':'k" + i + "'}");
        String job = "{'records':[{'topic':'backlog','partition':0,'offset':%d}]}";
        assertThat(
                queue.post("/discard?dryRun=true", job.formatted(900)).text(),
                is("{\"records\":1,\"verb\":\"cancel\"}"));
        assertThat(queue.post("/discard", job.formatted(1_100)).status(), is(412));
        assertThat(queue.describe().toString(), not(containsString("blocked")));
        cli("queue configure backlog queue.order=none");
    }

    @Test
    void aRedriveOfAllDeadJobsCountsTheDyingOnes() {
        cli("topic create dying-letters -c errors.deadletterqueue.group.enable=true");
        TestQueue queue =
                TestQueue.create(node.api(), "dying", 1, "'errors.deadletterqueue.topic.name':'dying-letters'");
        cli("topic delete dying-letters");
        queue.produce(1);
        queue.acknowledge(queue.receive(1), ",'action':'reject'").orFail();
        assertThat(queue.post("/redrive", "{'all':true}").text(), is("{\"failed\":1,\"records\":0}"));
    }

    @Test
    void aHurriedJobGoesFirstWithTheEarlierOnesOfItsKey() {
        TestQueue queue = TestQueue.create(node.api(), "hurried", 1, "'queue.order':'key'," + SLOW);
        queue.produce(9, i -> "{'key':'k" + Math.min(i, 7) + "','value':'" + i + "'}");
        cli("queue redrive hurried hurried:0:8");
        cli("queue redrive hurried --state ready --key k5");
        for (String expected : List.of("5", "7", "8", "0")) {
            List<JsonNode> next = queue.receive(1);
            assertThat(TestQueue.valuesOf(next), contains(expected));
            queue.acknowledge(next, "").orFail();
        }
    }

    @Test
    void aJobBehindADelayedOneOfItsKeyIsHurriedOnlyWithThatOne() {
        TestQueue queue = TestQueue.create(node.api(), "blocked", 1, "'queue.order':'key'," + SLOW);
        queue.produce(2, i -> "{'key':'k','value':'" + i + "','delayMs':3600000}");
        assertThat(
                queue.post("/redrive", "{'records':[{'topic':'blocked','partition':0,'offset':1}]}")
                        .text(),
                containsString("is delayed: offset 0 of partition 0"));
        assertThat(jobs(queue, 2), contains("delayed 0", "delayed 0"));
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("queue peek blocked --key k --max 1")
                        .err(),
                containsString("there are more than 1 record"));
        assertThat(cli("queue redrive blocked --state scheduled --key k"), is("Redrove 2 records.\n"));
        assertThat(TestQueue.valuesOf(queue.receive(1)), contains("0"));
    }

    @Test
    void aReplayOnACompactedTopicIsCompleteOnlyWithinTheHold() {
        TestQueue queue = TestQueue.create(node.api(), "compacted", 1, SLOW);
        cli("config set --topic compacted cleanup.policy=compact");
        queue.produce(2, _ -> "{'key':'k'}");
        finish(queue, 2);
        String period = "{'state':'done','finishedSince':'-1h'}";
        assertThat(queue.post("/redrive?dryRun=true", period).text(), containsString("\"incomplete\":true"));
        cli("queue configure compacted queue.hold.finished.ms=7200000");
        Await.until(
                TestQueue.DEADLINE,
                "the hold covers the period",
                () -> queue.post("/redrive?dryRun=true", period).text().equals("{\"records\":2,\"verb\":\"requeue\"}"));
    }

    @Test
    void anAcceptOfSeveralJobsShowsTheOneThatWasCancelled() {
        TestQueue queue = TestQueue.create(node.api(), "several", 1, SLOW);
        queue.produce(2);
        List<JsonNode> late = queue.receive(2);
        queue.acknowledge(late, ",'action':'release'").orFail();
        cli("queue discard several several:0:0");
        assertThat(queue.acknowledge(late, "").text(), containsString("LOCK_LOST"));
        assertThat(jobs(queue, 2), contains("cancelled 1", "done 1"));
    }

    @Test
    void aFilteredPushHurriesJobsAndReplaysOnlyWhatItHasPosted() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "filtered", 1, "'queue.paused':true");
        List<String> posts = new CopyOnWriteArrayList<>();
        try (Receiver receiver = new Receiver(post -> posts.add(post.body()) ? 200 : 500)) {
            String push = "{'url':'" + receiver.url() + "','concurrency':1,'where':'%s'}";
            queue.put("/push", push.formatted("offset > 1")).orFail();
            queue.produce(5, i -> "{'value':'job" + i + "'}");
            List.of("redrive filtered filtered:0:4", "resume filtered").forEach(line -> cli("queue " + line));
            Await.until(
                    TestQueue.DEADLINE,
                    "all have ended",
                    () -> jobs(queue, 5).stream().allMatch(job -> job.matches("(done|excluded).*")));
            assertThat(posts.getFirst(), containsString("job4"));
            String replay = "{'state':'done','finishedSince':'-1h'}";
            assertThat(queue.post("/redrive?dryRun=true", replay).text(), is("{\"records\":3,\"verb\":\"requeue\"}"));
            queue.put("/push", push.formatted("true")).orFail();
            assertThat(queue.post("/redrive", replay).text(), is("{\"records\":3}"));
        }
    }
}
