package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code jofka queue}, and queues in backups. */
@Tag("extended")
class QueueCommandsIT {
    private static final String SLOW_JOB = "bye() { touch terminated; exit 1; }; trap bye TERM; sleep 600 & wait";

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("queue-commands").withProperty("jofka.groups.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void programsWorkAQueueThatIsThenSavedAndRestored(@TempDir Path folder) {

        Shell shell = new Shell(node, folder);
        TestQueue queue = TestQueue.create(node.api(), "jobs", 1, "'share.delivery.count.limit':1");
        queue.produce(
                4,
                i -> "{'value':'"
                        + List.of(
                                        "touch first; until [ -f second ]; do sleep 0.1; done",
                                        "touch second; exit 65",
                                        "exit 3",
                                        SLOW_JOB)
                                .get(i)
                        + "'}");
        assertThat(shell.run("jofka queue work jobs -- no-such-program").exit(), is(2));
        shell.run("jofka queue work jobs --end --concurrency 2 --max-job-time 5 -- sh")
                .orFail();
        shell.run("test -f terminated").orFail();
        assertThat(
                shell.run("jofka queue peek jobs --state dead").orFail(),
                stringContainsInOrder(
                        "VALUE", "jobs:0:1", "exited with 65", "jobs:0:2", "exited with 3", "jobs:0:3", "longer than"));
        assertThat(shell.run("jofka queue redrive jobs jobs:0:2").orFail(), containsString("Redrove 1 record."));
        assertThat(shell.run("jofka queue pause absent").exit(), is(1));

        shell.run("jofka backup saved --topic jobs && jofka restore saved --prefix copy. --resume-queues")
                .orFail();
        TestQueue copy = new TestQueue(node.api(), "copy.jobs");
        assertThat(copy.describe().path("configs"), is(queue.describe().path("configs")));
        List<JsonNode> records = copy.receive(10);
        assertThat(TestQueue.valuesOf(records), contains("exit 3"));
        assertThat(
                "dead jobs stay dead",
                shell.run("jofka queue peek copy.jobs --state dead").orFail(),
                stringContainsInOrder("copy.jobs:0:1", "exited with 65", "copy.jobs:0:3", "longer than"));
        copy.acknowledge(records, "").orFail();
        shell.run("jofka restore saved --prefix copy. --resume-queues").orFail();
        assertThat("a second restore leaves the queue as it is", copy.receive(10, 0), empty());
    }

    @Test
    void aRestoreKeepsTheOrderAndRepeatsNoFinishedJobs(@TempDir Path folder) {
        Shell shell = new Shell(node, folder);
        node.api().createTopic("unsaved", 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        TestQueue queue = TestQueue.create(
                node.api(), "ordered", 1, "'queue.order':'key','errors.deadletterqueue.topic.name':'unsaved'");
        queue.produce(3, i -> "{'key':'a'" + (i == 1 ? ",'delayMs':3600000}" : "}"));
        shell.run(
                        "jofka queue work ordered --end -- true && jofka backup saved --topic ordered && jofka restore saved --prefix copy. --resume-queues")
                .orFail();
        new TestQueue(node.api(), "copy.ordered").awaitCount("waitingForKey", 1);

        node.api().delete("/topics/ordered").orFail();
        node.api().createTopic("ordered", 1, Map.of());
        assertThat(shell.run("jofka restore saved").orFail(), containsString("Queue ordered is paused"));
        assertThat(queue.describe().at("/partitions/0/startOffset").asInt(), is(1));
    }

    @Test
    void aWorkerThatCannotStartItsProgramOrIsStoppedWastesNoAttempt(@TempDir Path folder) {
        Shell shell = new Shell(node, folder);
        TestQueue queue = TestQueue.create(node.api(), "stopped", 1, "'share.delivery.count.limit':1");
        queue.produce(1);
        assertThat(
                shell.run("echo '#!/no/shell' >job; chmod +x job; jofka queue work stopped -- ./job 2>&1")
                        .out(),
                containsString("interpreter"));
        assertThat(
                "as after Ctrl-C",
                shell.run("jofka queue work stopped -- sh -c 'kill $PPID $$'").exit(),
                is(143));
        // the job takes longer than other commands get after a signal
        assertThat(
                shell.run("jofka queue work stopped -- sh -c 'kill $PPID; sleep 6'")
                        .exit(),
                is(143));
        assertThat(queue.describe().at("/partitions/0/lag").asInt(), is(0));
        assertThat(queue.peek("dead"), empty());
    }

    @Test
    void argumentsStayAsTypedAndCreateRemovesNoTopic(@TempDir Path folder) {
        Shell shell = new Shell(node, folder);
        TestQueue queue = TestQueue.create(node.api(), "typed", 1, "");
        queue.produce(1);
        assertThat(
                shell.run("echo text >note; jofka --timeout 30 queue work typed --end -- echo @note @@a")
                        .orFail(),
                containsString("@note @@a"));
        queue.produce(1);
        shell.run("jofka queue pause typed && jofka queue work typed --end -- true")
                .orFail();
        node.api().createTopic("added", 1, Map.of());
        shell.run("jofka queue create typed added").orFail();
        assertThat(queue.describe().path("topics").toString(), is("[\"typed\",\"added\"]"));
    }

    @Test
    void aRestoreNoticesAConsumerGroupWithTheNameOfAQueue(@TempDir Path folder) {
        Shell shell = new Shell(node, folder);
        TestQueue.create(node.api(), "clash", 1, "").produce(1);
        for (String group : List.of("copy.clash", "%2E%2E")) {
            node.api()
                    .patch(
                            "/groups/" + group + "/offsets",
                            "{\"offsets\":[{\"topic\":\"clash\",\"partition\":0,\"offset\":0}]}")
                    .orFail();
        }
        shell.run("jofka backup saved --topic clash").orFail();
        assertThat(
                shell.run("jofka restore saved --prefix copy. 2>&1").out(),
                containsString("has the name of a consumer group"));
        assertThat(node.api().get("/topics/copy.clash").status(), is(404));
    }

    @Test
    void theProgramOfAScheduledJobGetsItsDueTime(@TempDir Path folder) {
        Shell shell = new Shell(node, folder);
        TestQueue queue = TestQueue.create(node.api(), "closing", 1, "");
        queue.put("/schedules/year", "{'cron':'@yearly','since':'2024-06-01T00:00:00Z'}")
                .orFail();
        queue.awaitCount("ready", Year.now(ZoneOffset.UTC).getValue() - 2024);
        assertThat(
                shell.run("jofka queue work closing --end -- printenv JOFKA_SCHEDULED_AT")
                        .orFail(),
                containsString("2025-01-01T00:00:00Z"));
    }
}
