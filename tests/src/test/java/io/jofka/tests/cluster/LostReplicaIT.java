package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only replica of a partition loses its disk, after a group has read its records. */
@Tag("cluster")
class LostReplicaIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    @Test
    void theGroupGetsEveryNewRecord(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.embedded("lost-replica", 3)) {
            cluster.awaitOnline();
            cluster.createTopicOn("scratch", List.of(3), Map.of());
            Rest api = cluster.node(1).api();
            EmbeddedCli cli = new EmbeddedCli(cluster.node(1).rest(), folder);
            String consume = "consume scratch --group g --end --format value";
            cli.feed("a\nb\n", "produce scratch").ok();
            assertThat(cli.run(consume).ok(), is("a\nb\n"));

            cluster.node(3).stop();
            assertThat(
                    cli.run("group describe g").ok(), containsString("an unknown number in 1 unavailable partition"));
            cluster.wipe(3);
            cluster.start(3);
            cluster.awaitOnline();
            Await.until(
                    DEADLINE,
                    "node 3 tells the end of its log",
                    () -> api.post("/topics/scratch/partitions/0/elect-leader?dryRun=true", "{\"acceptLoss\":true}")
                            .text()
                            .contains("logEndOffset"));
            cli.run("node elect --accept-loss").ok();
            cli.feed("c\nd\ne\n", "produce scratch").ok();

            assertThat(
                    Await.served("the lag", () -> api.get("/groups/g/lag"))
                            .json()
                            .path("lagRecords")
                            .asLong(),
                    is(3L));
            assertThat(cli.run(consume).ok(), is("c\nd\ne\n"));
        }
    }
}
