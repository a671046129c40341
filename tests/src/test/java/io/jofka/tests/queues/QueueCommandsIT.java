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
import io.jofka.tests.harness.NodeProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code jofka queue}, and queues in backups. */
@Tag("slow")
class QueueCommandsIT {
    @Test
    void programsWorkAQueueThatIsThenSavedAndRestored(@TempDir Path folder) {
        try (NodeProcess node =
                NodeProcess.start(NodeOptions.fresh("queue-commands").withProperty("jofka.groups.partitions", "1"))) {
            Shell shell = new Shell(node, folder);
            TestQueue queue = TestQueue.create(node.api(), "jobs", 1, "'share.delivery.count.limit':1");
            queue.produce(
                    4,
                    i -> "{'value':'"
                            + List.of(
                                            "touch first; until [ -f second ]; do sleep 0.1; done",
                                            "touch second; exit 65",
                                            "exit 3",
                                            "sleep 600")
                                    .get(i)
                            + "'}");
            assertThat(shell.run("jofka queue work jobs -- no-such-program").exit(), is(2));
            shell.run("jofka queue work jobs --end --concurrency 2 --max-job-time 5 -- sh")
                    .orFail();
            assertThat(
                    shell.run("jofka queue peek jobs --state dead").orFail(),
                    stringContainsInOrder(
                            "VALUE",
                            "jobs:0:1",
                            "exited with 65",
                            "jobs:0:2",
                            "exited with 3",
                            "jobs:0:3",
                            "longer than"));
            assertThat(shell.run("jofka queue redrive jobs jobs:0:2").orFail(), containsString("Redrove 1 record."));
            assertThat(shell.run("jofka queue pause absent").exit(), is(1));

            shell.run("jofka backup saved && jofka restore saved --prefix copy.")
                    .orFail();
            TestQueue copy = new TestQueue(node.api(), "copy.jobs");
            assertThat(copy.describe().path("configs"), is(queue.describe().path("configs")));
            List<JsonNode> records = copy.receive(10);
            assertThat(TestQueue.values(records), contains("exit 3", "sleep 600"));
            copy.acknowledge(records, "").orFail();
            shell.run("jofka restore saved --prefix copy.").orFail();
            assertThat("a second restore leaves the queue as it is", copy.receive(10, 0), empty());
        }
    }
}
