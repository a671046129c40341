package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.S3Server;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other nodes restore from a bucket that they can only read, while its cluster writes, deletes, compacts and backs up. */
@Tag("cluster")
@Tag("extended")
class DrillIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final int KEPT = 40;
    private static final int KEYS = 5;

    private final AtomicInteger written = new AtomicInteger();
    private final Path folder;

    DrillIT(@TempDir Path folder) {
        this.folder = folder;
    }

    private static NodeOptions quick(String name) {
        return NodeOptions.fresh(name)
                .withProperty("jofka.tier.interval", "300ms")
                .withProperty("jofka.tier.delete-delay", "2s")
                .withProperty("jofka.log.compaction-interval", "200ms");
    }

    @Test
    void productionAndEachDrillStayWhole() throws IOException {
        assumeTrue(Commands.find("minio").isPresent(), "minio is not installed");
        try (S3Server store = S3Server.minio();
                NodeProcess production = NodeProcess.start(store.configure(quick("production"))
                        .withProperty("jofka.backup.interval", "5s")
                        .withProperty("jofka.backup.keep", "4m"));
                Background load = new Background()) {
            production
                    .api()
                    .createTopic("entries", 1, Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
            production.api().createTopic("latest", 1, Map.of("cleanup.policy", "compact", "segment.ms", "200"));
            load.start("writer", () -> load.slowWhile(() -> write(production.api(), load)));
            Instant end = Instant.now().plusSeconds(Integer.getInteger("soak.seconds", 0));
            do {
                int saved = awaitMore(load);
                Await.served("a backup", () -> production.api().post("/backups", ""));
                Path own = Files.createTempDirectory(folder, "store");
                try (NodeProcess drill = NodeProcess.start(
                        store.asSource(quick("drill")).withProperty("jofka.tier.url", "file:" + own))) {
                    EmbeddedCli cli = new EmbeddedCli(drill.rest(), folder);
                    cli.run("restore " + store.url()).ok();
                    // by then, production has deleted every record of that backup
                    awaitMore(load);
                    assertWhole(drill, saved);
                    Await.until(
                            DEADLINE,
                            "the copy is complete",
                            () -> cli.run("tier adopt").out().contains("no longer needs"));
                    cli.run("topic delete entries").ok();
                }
            } while (Instant.now().isBefore(end));
            load.finish();

            assertWhole(production, written.get());
            assertThat(
                    new EmbeddedCli(production.rest(), folder)
                            .run("backup verify")
                            .ok(),
                    containsString("verified"));
            assertThat(store.deniedWrites(), is(0L));
        }
    }

    private int awaitMore(Background load) {
        int wanted = written.get() + KEPT + KEYS;
        load.await(DEADLINE, () -> "more records", () -> written.get() >= wanted);
        return wanted;
    }

    private void write(Rest api, Background load) {
        for (int number = 0; load.running(); number = written.incrementAndGet()) {
            for (String topic : List.of("entries", "latest")) {
                api.post(
                                "/topics/" + topic + "/records",
                                "{\"records\":[{\"key\":\"k" + number % KEYS + "\",\"value\":" + number + "}]}")
                        .orFail();
            }
            if (number > KEPT && number % KEYS == 0) {
                String before = "{\"beforeOffset\":" + (number - KEPT) + "}";
                Await.served("a deletion", () -> api.post("/topics/entries/partitions/0/truncate", before));
            }
        }
    }

    private void assertWhole(TestNode node, int atLeast) {
        List<Integer> entries = numbers(node, "entries");
        assertThat(
                entries,
                is(IntStream.rangeClosed(entries.getFirst(), entries.getLast())
                        .boxed()
                        .toList()));
        assertThat(entries.size(), greaterThanOrEqualTo(KEPT));
        List<Integer> latest = numbers(node, "latest");
        int last = latest.getLast();
        assertThat(
                latest.subList(latest.size() - KEYS, latest.size()),
                is(IntStream.rangeClosed(last - KEYS + 1, last).boxed().toList()));
        assertThat(last, allOf(greaterThanOrEqualTo(atLeast - 1), lessThanOrEqualTo(entries.getLast())));
    }

    private List<Integer> numbers(TestNode node, String topic) {
        return new EmbeddedCli(node.rest(), folder)
                .run("consume " + topic + " --end --format value")
                .ok()
                .lines()
                .map(Integer::valueOf)
                .toList();
    }
}
