package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retention does not delete a job that has just been opened again. */
class ReopenedJobsIT {
    private final TestCluster cluster = TestCluster.embedded(
            "reopened",
            3,
            options -> options.withLongSessions()
                    .withProperty("jofka.queues.partitions", "3")
                    .withProperty("jofka.groups.partitions", "1")
                    .withProperty("jofka.log.retention-interval", "100ms"));

    /** Gets the requests, while another node has the topics. */
    private final TestNode node = cluster.node(1);

    @SuppressWarnings("NullAway.Init")
    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void createTopic(String name, int retentionMs) {
        cluster.createTopicOn(name, List.of(2), Map.of("retention.ms", Integer.toString(retentionMs)));
    }

    private void cli(String line) {
        new EmbeddedCli(node.rest(), folder).run(line).ok();
    }

    private List<String> stored(String topic) {
        return node.api()
                .get("/topics/" + topic + "/records?from=earliest")
                .json()
                .findValuesAsText("offset");
    }

    @Test
    void reopenedJobsAreHeldBeforeTheRequestSucceeds() {
        Map<String, String> commands = Map.of(
                "replayed", "redrive replayed --state done --finished-since=-1h",
                "relisted", "redrive relisted relisted:0:0 --resend",
                "rewound", "reset rewound --to earliest",
                "dead-all", "redrive dead-all --all",
                "dead-key", "redrive dead-key --key k");
        for (String name : commands.keySet()) {
            // the deletion of the second topic's records shows that retention knows of the end of the hold
            TestQueue queue = new TestQueue(node.api(), name);
            createTopic(name, -1);
            cli("queue create " + name + " " + name + " -c queue.hold.dead.ms=0");
            queue.produce(1, _ -> "{'key':'k','value':'kept','timestampMs':1000}");
            queue.acknowledge(queue.receive(1), name.startsWith("dead") ? ",'action':'reject'" : "")
                    .orFail();
            createTopic(name + "-2", 1);
            cli("queue create " + name + " " + name + "-2");
            new TestQueue(node.api(), name + "-2").produce(1);
            queue.acknowledge(queue.receive(1), "").orFail();
        }
        commands.forEach((name, command) -> {
            Await.until(
                    TestQueue.DEADLINE,
                    "the hold has ended",
                    () -> stored(name + "-2").isEmpty());
            new EmbeddedCli(node.rest(), folder).run("queue " + command);
            cli("config set --topic " + name + " retention.ms=1");
        });
        createTopic("unheld", 1);
        for (int pass = 0; pass < 2; pass++) {
            new TestQueue(node.api(), "unheld").produce(1);
            Await.until(
                    TestQueue.DEADLINE,
                    "retention has run",
                    () -> stored("unheld").isEmpty());
        }
        for (String name : commands.keySet()) {
            assertThat(name, stored(name), contains("0"));
            assertThat(name, TestQueue.valuesOf(new TestQueue(node.api(), name).receive(1)), contains("kept"));
        }
    }
}
