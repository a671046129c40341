package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Table;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class StreamsCommandsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @Test
    void anApplicationIsListedDescribedAndAskedForRows() {
        Path scratch = Folders.temporary("streams-commands");
        try (TestNode node = TestNode.start("streams-commands");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            Shell shell = new Shell(node, scratch);
            assertThat(shell.run("jofka streams list").out(), not(containsString("visits")));
            client.admin().topics().create("visits", 2);
            Topology topology = new Topology("visit-counts");
            Table<String, Long> counts = topology.stream(Topic.of("visits", Serde.text(), Serde.text()))
                    .count("count");
            try (Streams app = Streams.start(client, topology, new StreamsConfig().dir(scratch))) {
                producer.send("visits", "ada", "x").join();
                producer.send("visits", "eve", "x").join();
                Await.until(
                        DEADLINE,
                        () -> "" + client.admin().streams().list(),
                        () -> app.awaitReady(DEADLINE) && app.rows(counts, 10).size() == 2);
                assertThat(shell.run("jofka streams list").out(), matchesPattern("(?s).*\nvisit-counts +1 +2/2 .*"));
                String described =
                        shell.run("jofka streams describe visit-counts").out();
                assertThat(described, matchesPattern("(?s).*\ncount +count .*"));
                assertThat(described, matchesPattern("(?s).* 1 +\\S+ +running .*"));
                assertThat(
                        shell.run("jofka streams rows visit-counts count ada").out(),
                        matchesPattern("(?s).*\nada +1 +\\d\n"));
                assertThat(
                        shell.run("jofka streams rows visit-counts count --limit 1")
                                .out()
                                .lines()
                                .count(),
                        is(2L));
                assertThat(shell.run("jofka streams describe nobody").exit(), not(is(0)));
            }
        } finally {
            Folders.delete(scratch);
        }
    }
}
