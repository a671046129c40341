package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bringing back topics that were deleted from a running cluster. */
class TopicRestoreIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start(NodeOptions.fresh("topic-restore")
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.tier.url", "file:" + Files.createDirectory(folder.resolve("store")))
                .withProperty("jofka.backup.interval", "0s"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static EmbeddedCli.Outcome cli(String line) {
        return new EmbeddedCli(node.rest(), folder).run(line);
    }

    private static void run(String... lines) {
        List.of(lines).forEach(line -> cli(line).ok());
    }

    private static void produce(String topic) {
        node.api()
                .post("/topics/" + topic + "/records", "{\"records\":[{\"key\":\"k\",\"value\":\"v\"}]}")
                .orFail();
    }

    @Test
    void aRestoreNamesTheTopicsThatWereDeletedAtAnotherTime() {
        run("topic create pay-eu", "topic create pay-us", "backup", "topic delete pay-eu");
        produce("pay-us");
        run("backup", "topic delete pay-us");
        assertThat(
                cli("restore file:DIR/store --topic pay-eu --topic pay-us").failed(1),
                stringContainsInOrder(
                        "Several backups could be meant", "pay-us with 1 record", "pay-eu with 0 records"));
        assertThat(
                cli("restore file:DIR/store --topic pay-*").ok(),
                matchesPattern("(?s).*deleted before this backup: topic pay-eu .* Use --at \\S+.*"));
        assertThat(cli("consume pay-us --end --format value").ok(), is("v\n"));
    }

    @ParameterizedTest
    @CsvSource({"prices, cleanup.policy=compact", "ledger, retention.ms=-1"})
    void aTopicThatWasCreatedAgainMustKeepTheRestoredRecords(String topic, String config) {
        run("topic create " + topic + " -c " + config);
        produce(topic);
        run(
                "backup DIR/" + topic + " --topic " + topic,
                "topic delete " + topic,
                "topic create " + topic + " -c min.insync.replicas=1");
        run("restore DIR/" + topic);
        assertThat(
                node.api()
                        .get("/topics/" + topic)
                        .json()
                        .path("configs")
                        .toString()
                        .replace("\":\"", "="),
                allOf(containsString(config), containsString("min.insync.replicas=1")));
        assertThat(cli("consume " + topic + " --end --format value").ok(), is("v\n"));
    }

    private static void replaceInChunks(String directory, String text, String replacement) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(directory))) {
            for (Path chunk :
                    files.filter(file -> file.toString().contains("/chunks/")).toList()) {
                String bytes = Files.readString(chunk, StandardCharsets.ISO_8859_1);
                Files.writeString(chunk, bytes.replace(text, replacement), StandardCharsets.ISO_8859_1);
            }
        }
    }

    @Test
    void aDamagedFileStopsOnlyTheRestoreOfItsTopic() throws IOException {
        run("topic create mails", "topic create stock");
        node.api()
                .post("/topics/mails/records", "{\"records\":[{\"value\":\"long text\"}]}")
                .orFail();
        produce("stock");
        run("backup DIR/cut --topic mails --topic stock", "topic delete mails", "topic delete stock");
        replaceInChunks("cut", "long text", "long test");
        assertThat(
                cli("restore DIR/cut --topic mails").failed(1),
                containsString("mails-0: Offsets 0 to 0 are unreadable"));
        run("restore DIR/cut --topic stock");
        assertThat(cli("consume stock --end --format value").ok(), is("v\n"));
    }

    private static String join(String group, String topic) {
        return node.api()
                .put("/groups/" + group + "/members/early", "{\"topics\":[\"" + topic + "\"]}")
                .text();
    }

    @Test
    void aConsumerWaitsUntilItsOffsetsAreRestoredOrTheTopicIsGivenUp() throws IOException {
        run("topic create bills");
        node.api()
                .post("/topics/bills/records", "{\"records\":[{\"value\":\"paid bill\"}]}")
                .orFail();
        run("group reset payer --topic bills --to latest", "backup", "topic delete bills");
        replaceInChunks("store", "paid bill", "paid bull");
        String restore = "restore file:DIR/store --topic bills";

        assertThat(cli(restore).failed(4), containsString("The restore is unfinished"));
        assertThat(join("payer", "bills"), containsString("COORDINATOR_LOAD_IN_PROGRESS"));
        assertThat(join("bystander", "bills"), containsString("cursor"));

        run("topic delete bills", "topic create other-bills");
        assertThat(join("payer", "other-bills"), containsString("cursor"));
        node.api().delete("/groups/payer/members/early").orFail();

        replaceInChunks("store", "paid bull", "paid bill");
        run(restore);
        assertThat(join("payer", "bills"), containsString("cursor"));
    }

    @ParameterizedTest
    @CsvSource({"topics", "queues", "groups"})
    void anEmptySelectionIsNotTheWholeCluster(String member) {
        assertThat(
                node.api().post("/backups/restore", "{\"" + member + "\":[]}").text(),
                allOf(containsString("The list is empty"), containsString("/" + member)));
    }

    @Test
    void aUrlIsNotTakenForTheFolderOfABackup() {
        assertThat(cli("backup file:DIR/store").failed(2), containsString("is a URL"));
    }

    @Test
    void theAdviceForATopicThatWasCreatedAgainTwiceLeadsToItsRecords() {
        run("topic create carts");
        produce("carts");
        run(
                "backup",
                "topic delete carts",
                "topic create carts",
                "backup",
                "topic delete carts",
                "topic create carts",
                "backup",
                "topic delete carts");
        String advice = cli("restore file:DIR/store --topic carts").failed(1);
        run("restore file:DIR/store --topic carts "
                + advice.replaceFirst("(?s).*Use --at.* (\\S+): topic carts with 1 record.*", "--at $1"));
        assertThat(cli("consume carts --end --format value").ok(), is("v\n"));
    }

    @Test
    void readersOfATopicThatWasCreatedAgainRepeatNothing() {
        run("topic create events");
        produce("events");
        run(
                "group reset audit --topic events --to latest",
                "backup DIR/events --topic events",
                "topic delete events",
                "topic create events",
                "group reset audit --topic events --to earliest");
        node.api().put("/queues/later", "{\"topics\":[\"events\"]}").orFail();
        assertThat(cli("restore DIR/events").ok(), containsString("The backup has no state of queue later"));
        assertThat(node.api().get("/queues/later").json().path("paused").asBoolean(), is(true));
        assertThat(node.api().get("/groups/audit/lag").json().get("lagRecords").asInt(), is(0));
    }
}
