package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.cli.EmbeddedCli;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Transaction;
import io.jofka.sdk.Transactions;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A selection of jobs takes all that its user means, or says which it has left. */
class JobSelectionIT {
    private static final String SLOW = "'queue.backoff.ms':'1d','share.record.lock.duration.ms':600000";

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() {
        node = TestNode.start(
                Receiver.allowed(NodeOptions.fresh("selection")).withProperty("jofka.groups.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static EmbeddedCli.Outcome cli(String line) {
        return new EmbeddedCli(node.rest(), folder).run(line);
    }

    @Test
    void jobsBehindAnOpenTransactionAreListedAndFailACancellation() {
        TestQueue queue = TestQueue.create(node.api(), "behind", 1, SLOW);
        queue.produce(1, _ -> "{'key':'c7'}");
        try (JofkaClient client = JofkaClient.connect(node.rest().toString());
                Transactions<String, String> transactions = client.transactions("other")) {
            Transaction<String, String> open = transactions.begin();
            CompletableFuture<Boolean> isStored = new CompletableFuture<>();
            open.send(
                    new ProducerRecord<>("behind", null, "other"), (_, failure) -> isStored.complete(failure == null));
            assertThat(isStored.join(), is(true));
            queue.produce(2, i -> "{'key':'c" + (7 + i) + "'}");
            assertThat(
                    TestQueue.records(node.api().get("/queues/behind/records?key=c7")).stream()
                            .map(job ->
                                    job.path("offset") + " " + job.path("state").asText())
                            .toList(),
                    contains("0 ready", "2 uncommitted"));
            assertThat(queue.post("/discard", "{'key':'c7'}").text(), is("{\"records\":1,\"uncommitted\":1}"));
            assertThat(cli("queue discard behind --key c9").ok(), is("Discarded 0 records.\n"));
            assertThat(
                    cli("queue discard behind --key c7"),
                    is(
                            new EmbeddedCli.Outcome(
                                    6,
                                    "Discarded 0 records.\n",
                                    "jofka: left 1 record alone in or behind an open transaction. Repeat the command when that has ended\n")));
            open.commit();
        }
        queue.awaitCount("ready", 3);
        assertThat(cli("queue discard behind --key c7").ok(), is("Discarded 1 record.\n"));
    }

    @Test
    void aCancellationOfRetriesCountsThoseThatAreRunning() {
        TestQueue queue = TestQueue.create(node.api(), "running", 1, SLOW);
        queue.produce(2);
        queue.acknowledge(queue.receive(1), ",'action':'release'").orFail();
        assertThat(cli("queue redrive running --all").toString(), containsString("--state delayed or retrying"));
        cli("queue redrive running --state retrying").ok();
        assertThat(queue.receive(2).size(), is(2));
        assertThat(queue.post("/discard", "{'state':'retrying'}").text(), is("{\"locked\":1,\"records\":0}"));
    }

    @Test
    void aJobWhoseRepeatIsCancelledSaysThatItWasDone() {
        TestQueue queue = TestQueue.create(node.api(), "sent", 1, SLOW);
        queue.produce(1, _ -> "{'key':'k'}");
        queue.acknowledge(queue.receive(1), "").orFail();
        assertThat(cli("queue redrive sent --state done --key k").ok(), is("Redrove 1 record.\n"));
        assertThat(cli("queue discard sent --key k").ok(), is("Discarded 1 record.\n"));
        assertThat(cli("queue job sent sent:0:0").ok(), containsString("The job was done before"));
    }

    @Test
    void aResetLeavesOutAllThatASelectionHasRemoved() {
        TestQueue queue = TestQueue.create(node.api(), "removed", 1, SLOW);
        queue.produce(2);
        queue.acknowledge(queue.receive(1), ",'action':'reject'").orFail();
        queue.awaitCount("dead", 1);
        assertThat(cli("queue discard removed --due-since=-1h").ok(), is("Discarded 2 records.\n"));
        cli("queue reset removed --to earliest").ok();
        assertThat(List.of(queue.job(0), queue.job(1)), contains("cancelled 1", "cancelled 0"));
    }

    @Test
    void aJobOfAScheduleIsDueAtItsTimeAlsoIfItWasProducedLate() {
        TestQueue queue = TestQueue.create(node.api(), "late", 1, SLOW);
        queue.put("/schedules/report", "{'cron':'@yearly','since':'2020-06-01T00:00:00Z'}")
                .orFail();
        for (int year = 2021; year <= 2023; year++) {
            queue.acknowledge(queue.receive(1), "").orFail();
        }
        assertThat(
                cli("queue redrive late --state done --due-since 2021-12-01 --due-before 2022-02-01")
                        .ok(),
                is("Redrove 1 record.\n"));
        assertThat(List.of(queue.job(0), queue.job(1), queue.job(2)), contains("done 1", "ready 0", "done 1"));
    }

    @Test
    void aRecordThatThePushExcludesCannotBeResent() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "filtered", 1, "");
        try (Receiver receiver = new Receiver(_ -> 200)) {
            queue.put("/push", "{'url':'" + receiver.url() + "','where':'value.total > 100'}")
                    .orFail();
            queue.produce(2, i -> "{'value':{'total':" + (100 + i) + "}}");
            Await.until(
                    TestQueue.DEADLINE,
                    "the second is posted",
                    () -> queue.job(1).equals("done 1"));
            String resend = "{'resend':true,'records':[{'topic':'filtered','partition':0,'offset':%d}]}";
            assertThat(queue.post("/redrive", resend.formatted(0)).text(), containsString("excludes this record"));
            assertThat(queue.post("/redrive", resend.formatted(1)).text(), is("{\"records\":1}"));
        }
    }

    @Test
    void aRedriveByKeyCountsTheWaitingJobsThatItLeaves() {
        TestQueue queue = TestQueue.create(node.api(), "mixed", 1, SLOW);
        queue.produce(1, _ -> "{'key':'c'}");
        queue.acknowledge(queue.receive(1), ",'action':'reject'").orFail();
        queue.awaitCount("dead", 1);
        queue.produce(4, i -> "{'key':'" + (i < 2 ? "c" : "other") + "','delayMs':" + i % 2 * 3_600_000 + "}");
        assertThat(cli("queue redrive mixed --key c --dry-run").toString(), containsString("left 2 waiting records"));
        assertThat(queue.post("/redrive", "{'key':'c'}").text(), is("{\"records\":1,\"waiting\":2}"));
        assertThat(queue.post("/redrive", "{'key':'c','state':'delayed'}").text(), is("{\"records\":1}"));
    }

    @Test
    void aQueueThatIsCreatedAgainMustSayWhereItStarts() {
        TestQueue queue = TestQueue.create(node.api(), "again", 1, SLOW);
        queue.produce(2);
        queue.acknowledge(queue.receive(1), "").orFail();

        assertThat(cli("queue delete again").err(), containsString("had 1 unfinished or dead job"));
        assertThat(cli("queue create again again").err(), containsString("say where this queue starts"));
        cli("queue create again again -c share.auto.offset.reset=latest").ok();
        assertThat(queue.job(0), is("skipped ?"));
    }

    @Test
    void aQueueThatHasFinishedNoJobIsCreatedAgainWithTheDefaultStart() {
        TestQueue queue = TestQueue.create(node.api(), "anew", 1, SLOW);
        queue.produce(2);
        queue.receive(1);

        cli("queue delete anew").ok();
        cli("queue create anew anew").ok();

        assertThat(queue.receive(2).size(), is(2));
    }

    @Test
    void theReasonOfAProgramHasTheEndOfItsErrorOutputAndSelectsItsJobs() {
        TestQueue queue = TestQueue.create(node.api(), "programs", 1, SLOW);
        queue.produce(3);

        new EmbeddedCli(node.rest(), folder)
                .run(
                        "queue work programs --end",
                        "--",
                        "sh",
                        "-c",
                        "n=$(cat); seq 200 >&2; echo no customer $n >&2; seq -f '    at frame %g' 50 >&2; exit $((n == 2 ? 1 : 65))")
                .ok();

        assertThat(
                cli("queue job programs programs:0:0").ok(),
                stringContainsInOrder("exited with 65. ...", "199 200 no customer 0"));
        assertThat(cli("queue peek programs --state retrying").ok(), stringContainsInOrder("DUE", "programs:0:2"));
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("queue redrive programs", "--reason=CUSTOMER 1")
                        .ok(),
                is("Redrove 1 record.\n"));
        assertThat(List.of(queue.job(0), queue.job(1), queue.job(2)), contains("dead 1", "ready 0", "delayed 1"));
        assertThat(cli("queue peek programs --reason=customer").ok(), containsString("programs:0:0"));
        cli("queue discard programs --reason=supplier").ok();
        assertThat(queue.job(0), is("dead 1"));
        cli("queue discard programs --reason=customer").ok();
        assertThat(queue.job(0), is("discarded 1"));
    }

    @Test
    void aNewLimitStartsWithItsBurst() {
        TestQueue queue =
                TestQueue.create(node.api(), "daily", 1, "'queue.rate.limit':1000,'queue.rate.period.ms':86400000");
        queue.produce(300);
        queue.awaitCount("ready", 300);

        assertThat(queue.receive(300).size(), is(200));
    }

    @Test
    void aDryRunNamesTheVerbOfTheReference() {
        TestQueue queue = TestQueue.create(node.api(), "verbs", 1, SLOW);
        queue.produce(1, _ -> "{'key':'k'}");
        Map.of(
                        "{'all':true}", "requeue purge",
                        "{'reason':'timeout','key':'k'}", "requeue purge",
                        "{'state':'resent'}", "requeue purge",
                        "{'records':[{'topic':'verbs','partition':0,'offset':0}]}", "run-now cancel",
                        "{'state':'ready','key':'k'}", "run-now cancel",
                        "{'state':'dead','reason':'timeout'}", "requeue cancel",
                        "{'dueSince':'-1h'}", "requeue cancel")
                .forEach((body, verbs) -> assertThat(
                        body, verb(queue, "/redrive", body) + " " + verb(queue, "/discard", body), is(verbs)));
    }

    private static String verb(TestQueue queue, String operation, String body) {
        return queue.post(operation + "?dryRun=true", body).json().path("verb").asText();
    }

    @Test
    void aSelectorThatIsNullIsRejected() {
        TestQueue queue = TestQueue.create(node.api(), "null-key", 1, "");
        queue.produce(1, _ -> "{'key':'ann','delayMs':3600000}");
        assertThat(
                queue.post("/discard", "{'key':null,'state':'scheduled'}").text(),
                containsString("'key' must not be null"));
        queue.awaitCount("delayed", 1);
    }
}
