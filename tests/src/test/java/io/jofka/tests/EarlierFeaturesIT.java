package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What later releases have stored opens whole. One sample has transactions, users and ACLs, with what its release read from
 * it. The second is from a killed node with a journal, a queue, a typed and a tiered topic, with its store and a backup. The third
 * adds a schedule, a cancelled job, the promoted copy of a link, and a backup in its store. The fourth has the same, with backups
 * in the last formats that stored each chunk as an object of its own.
 */
class EarlierFeaturesIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final Path folder;

    EarlierFeaturesIT(@TempDir Path folder) {
        this.folder = folder;
    }

    private TestNode start(String sample, String data, String store) throws IOException {
        Folders.unzip(Objects.requireNonNull(EarlierFeaturesIT.class.getResourceAsStream(sample)), folder);
        Folders.make(folder.resolve(store));
        return TestNode.start(NodeOptions.fresh("earlier-features")
                .withProperty("jofka.data-dir", folder.resolve(data).toString())
                .withProperty("jofka.tier.url", "file:" + folder.resolve(store))
                // also shortens the lease in the store, which the killed node still has
                .withProperty("jofka.tier.delete-delay", "1s")
                // committed offsets of an empty group expire, and the samples get older
                .withProperty("jofka.groups.offset-retention", "3650d"));
    }

    @Test
    void aDataFolderWithTransactionsAndAccessRulesOpens() throws IOException, GeneralSecurityException {
        try (TestNode node = start("transactions-0.1.zip", "data", "empty");
                Stream<Path> seen = Files.list(folder.resolve("seen"))) {
            List<Path> digests =
                    seen.filter(file -> file.toString().endsWith(".batches")).toList();
            assertThat(digests, hasSize(7));
            for (Path digest : digests) {
                String partition = String.valueOf(digest.getFileName())
                        .replace(".batches", "")
                        .replace('-', '/');
                assertThat(
                        partition,
                        EarlierDataIT.digest(node.api(), partition),
                        is(Files.readString(digest).substring(0, 64)));
            }
            assertThat(
                    get(node, "/topics/transacted/records?from=earliest&isolation=readCommitted")
                            .path("records")
                            .findValuesAsText("offset"),
                    contains("0", "4", "8"));
            assertSame(get(node, "/groups/rest-readers/offsets"), "rest-readers.group", "offset");
            assertSame(get(node, "/acls"), "acls", "resourceName");
            assertSame(get(node, "/quotas"), "quotas", "user");
            assertThat(get(node, "/quotas").findPath("producer_byte_rate").asLong(), is(1_000_000L));
            assertThat(get(node, "/users").findValuesAsText("name"), contains("ann"));
        }
    }

    private void assertSame(JsonNode found, String file, String member) throws IOException {
        List<String> expected = Rest.JSON
                .readTree(folder.resolve("seen").resolve(file).toFile())
                .findValuesAsText(member);
        assertThat(file, expected.isEmpty(), is(false));
        assertThat(file, found.findValuesAsText(member), containsInAnyOrder(expected.toArray()));
    }

    @Test
    void theDataFolderOfAKilledNodeOpensWithItsStore() throws IOException {
        try (TestNode node = start("features-0.1.zip", "data", "store")) {
            assertHistory(node);
            assertOrders(node);
            JsonNode queue = get(node, "/queues/mailer");
            // the delayed record becomes ready on 2027-12-01
            assertThat(
                    queue.toString(),
                    queue.path("ready").asInt() + queue.path("delayed").asInt(),
                    is(2));
            JsonNode dead = get(node, "/queues/mailer/records?state=dead");
            assertThat(dead.findValuesAsText("value"), contains("dead"));
            assertThat(dead.findValuesAsText("reason"), contains("no address"));
        }
    }

    @Test
    void aBackupWithSchemasIsRestored() throws IOException {
        try (TestNode node = start("features-0.1.zip", "new", "empty")) {
            new EmbeddedCli(node.rest(), folder)
                    .run("restore DIR/backup --resume-queues")
                    .ok();
            assertHistory(node);
            assertOrders(node);
        }
    }

    @Test
    void aStoreIsRestored() throws IOException {
        try (TestNode node = start("features-0.1.zip", "new", "store")) {
            new EmbeddedCli(node.rest(), folder).run("restore file:DIR/store").ok();
            assertHistory(node);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "schedules, data, store, topic list",
        "schedules, new, empty, restore DIR/backup --resume-queues",
        "schedules, new, store, restore --cluster",
        "chunks, data, store, backup verify",
        "chunks, new, empty, restore DIR/backup --resume-queues",
        "chunks, new, store, restore --cluster"
    })
    void schedulesAndJobsOpenAndAreRestored(String sample, String data, String store, String command)
            throws IOException {
        try (TestNode node = start(sample + "-0.1.zip", data, store)) {
            EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
            cli.run(command).ok();

            List<String> records = Files.readAllLines(folder.resolve("seen/records"));
            List<String> topics = List.of("copied", "orders", "prices");
            for (int i = 0; i < topics.size(); i++) {
                JsonNode read = get(node, "/topics/" + topics.get(i) + "/records?from=earliest")
                        .path("records");
                for (String member : List.of("offset", "value")) {
                    assertThat(
                            read.findValues(member),
                            is(Rest.JSON.readTree(records.get(i)).findValues(member)));
                }
            }
            assertSame(get(node, "/groups/billing/offsets"), "group", "offset");
            assertSame(get(node, "/queues/mailer/schedules"), "schedules", "cron");
            assertThat(get(node, "/queues/mailer/records?state=dead").findValuesAsText("value"), contains("dead"));
            assertThat(cli.run("queue job mailer mails:0:2").ok(), containsString("ready"));
            assertThat(cli.run("queue job mailer mails:0:4").ok(), containsString("cancelled"));
        }
    }

    @Test
    void aBackupContinuesWithTheChunksOfAnEarlierVersion() throws IOException {
        try (TestNode node = start("chunks-0.1.zip", "data", "store")) {
            node.api()
                    .post("/topics/copied/records", "{\"records\":[{\"value\":\"7\"}]}")
                    .orFail();
            JsonNode backup = node.api().post("/backups", "").orFail().json();
            EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
            cli.run("backup delete --before " + backup.path("createdAt").asText())
                    .ok();
            cli.run("restore --topic copied --as again").ok();

            assertThat(
                    backup.path("addedBytes").asLong(),
                    lessThan(backup.path("bytes").asLong() / 2));
            assertThat(cli.run("consume again --end").ok(), is("1\n2\n3\n4\n5\n6\n7\n"));
        }
    }

    private void assertHistory(TestNode node) {
        String expected = IntStream.rangeClosed(1, 5_000)
                .mapToObj(number -> String.format(Locale.ROOT, "%01000d\n", number))
                .collect(Collectors.joining());
        String read = new EmbeddedCli(node.rest(), folder)
                .run("consume history --end")
                .ok();
        assertThat("the 5,000 numbers; read " + read.lines().count() + " lines", read.equals(expected), is(true));
    }

    private static void assertOrders(TestNode node) {
        assertThat(get(node, "/topics/orders/records?from=earliest").findValuesAsText("total"), contains("3", "300"));
    }

    /** Coordinators load their state after the start. */
    private static JsonNode get(TestNode node, String path) {
        Await.until(DEADLINE, path + " is served", () -> node.api().get(path).served());
        return node.api().get(path).orFail().json();
    }
}
