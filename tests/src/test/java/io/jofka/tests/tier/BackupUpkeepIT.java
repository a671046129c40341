package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What leaves the store of backups, and what the backups do about problems. */
class BackupUpkeepIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final Path folder;
    private final Path store;

    BackupUpkeepIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.store = Files.createDirectory(folder.resolve("store"));
    }

    private TestNode start(String keep) {
        return TestNode.start(NodeOptions.fresh("backup-upkeep")
                .withProperty("jofka.backup.url", "file:" + store)
                .withProperty("jofka.backup.interval", "0s")
                .withProperty("jofka.backup.keep", keep)
                .withProperty("jofka.log.compaction-interval", "100ms"));
    }

    private static void produce(TestNode node, String record) {
        node.api()
                .post("/topics/people/records", "{\"records\":[" + record.replace('\'', '"') + "]}")
                .orFail();
    }

    private static String backUp(TestNode node) {
        return node.api().post("/backups", "").orFail().json().path("createdAt").asText();
    }

    /** A file that is deleted meanwhile counts as having it. */
    private boolean storeHas(String text) {
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException deleted) {
            return true;
        }
    }

    @Test
    void anErasedValueLeavesTheStoreWithItsBackups() {
        try (TestNode node = start("1ms")) {
            node.api().createTopic("people", 1, Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "1"));
            produce(node, "{'key':'ann','value':'her address'},{'key':'bob','value':'" + "stays".repeat(1_000) + "'}");
            backUp(node);
            assertThat(storeHas("her address"), is(true));

            produce(node, "{'key':'ann','value':null}");
            Await.until(
                    DEADLINE,
                    "the value is erased",
                    () -> !node.api()
                            .get("/topics/people/records?from=earliest")
                            .text()
                            .contains("her address"));
            backUp(node);

            Await.until(DEADLINE, "the value has left the store", () -> !storeHas("her address"));
            assertThat(storeHas("stays"), is(true));
        }
    }

    @Test
    void aDeletedBackupTakesOnlyItsOwnRecordsAndAnUnreadableOneIsNamed() throws IOException {
        try (TestNode node = start("7d")) {
            EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
            cli.run("topic create people").ok();
            produce(node, "{'value':'first'}");
            String first = backUp(node);
            List.of("topic delete people", "topic create people")
                    .forEach(line -> cli.run(line).ok());
            produce(node, "{'value':'second'}");
            String second = backUp(node);
            String third = backUp(node);
            try (Stream<Path> files = Files.walk(store)) {
                Path manifest = files.filter(file ->
                                file.toString().contains(Instant.parse(second).toEpochMilli() + "-"))
                        .findFirst()
                        .orElseThrow();
                Files.writeString(manifest, "damaged");
            }

            assertThat(
                    cli.run("backup delete --before " + second + " --dry-run").ok(),
                    stringContainsInOrder(first, "Would delete 1 backup."));
            assertThat(
                    cli.run("backup list").ok(),
                    stringContainsInOrder(third, "complete", second, "damaged", first, "complete"));
            cli.run("backup delete --before " + second).ok();
            assertThat(cli.run("backup status").failed(1), stringContainsInOrder(second, "or delete that backup"));
            cli.run("backup delete --at " + second).ok();

            assertThat(cli.run("backup status").ok(), containsString("The last backup is from " + third));
            assertThat(List.of(storeHas("first"), storeHas("second")), contains(false, true));
            assertThat(cli.run("backup verify").ok(), containsString("verified"));
        }
    }
}
