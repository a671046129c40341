package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestCalendar;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job that has waited longer than the retention time of its topic. */
class WaitingJobsIT {
    private static List<String> stored(TestNode node, String topic) {
        return node.api()
                .get("/topics/" + topic + "/records?from=earliest")
                .json()
                .findValuesAsText("offset");
    }

    @Test
    void aJobThatHasWaitedBeyondRetentionCanBeReplayed(@TempDir Path folder) {
        TestCalendar calendar = new TestCalendar();
        NodeOptions options = NodeOptions.fresh("waited")
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.queues.partitions", "1")
                .withProperty("jofka.log.retention-interval", "100ms");
        try (TestNode own = TestNode.start(options, calendar)) {
            EmbeddedCli cli = new EmbeddedCli(own.rest(), folder);
            TestQueue queue = TestQueue.create(own.api(), "waited", 1, "");
            cli.run("topic create waited-sized -c retention.bytes=0").ok();
            cli.run("queue create waited waited-sized").ok();
            TestQueue sized = new TestQueue(own.api(), "waited-sized");
            queue.produce(1);
            calendar.advance(Duration.ofDays(8));
            queue.acknowledge(queue.receive(1), "").orFail();
            // the deletion of the second topic's records shows that retention knows of the end of both jobs
            for (int pass = 0; pass < 2; pass++) {
                sized.produce(1);
                queue.acknowledge(queue.receive(1), "").orFail();
                Await.until(
                        TestQueue.DEADLINE,
                        "retention has run",
                        () -> stored(own, "waited-sized").isEmpty());
            }
            String replay = "{'state':'done','finishedSince':'-1h'}";
            assertThat(queue.post("/redrive?dryRun=true", replay).text(), containsString("\"records\":1,"));
            cli.run("config set --topic waited retention.ms=1").ok();
            Await.until(
                    TestQueue.DEADLINE,
                    "a shorter retention applies",
                    () -> stored(own, "waited").isEmpty());
        }
    }
}
