package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.stringContainsInOrder;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import io.jofka.tests.queues.TestQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups of one node in a store: earlier times, single topics, damage, queues, and what protects tiered objects. */
class StoreBackupIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    private final Path folder;
    private final Path store;

    StoreBackupIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.store = Files.createDirectory(folder.resolve("store"));
    }

    private NodeOptions options() {
        return NodeOptions.fresh("store-backup")
                .withProperty("jofka.data-dir", folder.resolve("data").toString())
                .withProperty("jofka.tier.url", "file:" + store)
                .withProperty("jofka.tier.interval", "100ms")
                .withProperty("jofka.tier.delete-delay", "100ms")
                .withProperty("jofka.backup.interval", "0s");
    }

    private String cli(TestNode node, String line) {
        return new EmbeddedCli(node.rest(), folder).run(line).ok();
    }

    private static JsonNode post(TestNode node, String path, String body) {
        return node.api().post(path, body.replace('\'', '"')).orFail().json();
    }

    private static void produce(TestNode node, String topic, String value) {
        post(node, "/topics/" + topic + "/records", "{'records':[{'key':'k','value':'" + value + "'}]}");
    }

    /** Tolerates files that are deleted meanwhile. */
    private static List<Path> files(Path path, String pattern) {
        String[] names = path.toFile().list();
        return names == null
                ? Stream.of(path)
                        .filter(file -> file.toString().matches(pattern))
                        .toList()
                : Stream.of(names)
                        .sorted()
                        .flatMap(name -> files(path.resolve(name), pattern).stream())
                        .toList();
    }

    private static void writeHistory(TestNode node) {
        node.api().createTopic("history", 1, Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
        for (int i = 1; i <= 2; i++) {
            int end = i;
            produce(node, "history", "v" + i);
            Await.until(
                    DEADLINE,
                    "the record is only in the store",
                    () -> node.api()
                                    .get("/topics/history/partitions/0")
                                    .json()
                                    .path("localStartOffset")
                                    .asInt()
                            == end);
        }
    }

    @Test
    void backupsAddOnlyWhatIsNewAndRestoreEarlierTimes() throws IOException {
        try (TestNode node = TestNode.start(options())) {
            node.api().createTopic("prices", 1, Map.of("cleanup.policy", "compact"));
            produce(node, "prices", "old");
            JsonNode first = post(node, "/backups", "");
            Path chunk = files(store, ".*/chunks/.*").getFirst();
            produce(node, "prices", "new");
            assertThat(post(node, "/backups", "").path("addedBytes"), is(first.path("bytes")));
            String at = " --at " + first.path("createdAt").asText();

            cli(node, "restore file:DIR/store --topic pri* --as earlier --offset-gap 1000" + at);
            produce(node, "earlier", "later");

            JsonNode records = node.api()
                    .get("/topics/earlier/records?from=earliest")
                    .json()
                    .path("records");
            assertThat(records.findValuesAsText("value"), contains("old", "later"));
            assertThat(records.findValuesAsText("offset"), contains("0", "1001"));
            assertThat(
                    node.api()
                            .delete("/topics/earlier?dryRun=true")
                            .json()
                            .path("records")
                            .asInt(),
                    is(2));
            assertThat(
                    cli(
                            node,
                            "backup verify --generation "
                                    + first.path("generation").asText() + at),
                    containsString("verified"));
            Files.write(chunk, new byte[(int) Files.size(chunk)]);
            assertThat(
                    post(node, "/backups/verify", "{}").path("damage").toString(),
                    containsString("prices-0: Offsets 0 to 0"));
            cli(node, "backup");
            assertThat(cli(node, "backup list"), matchesPattern("(?s).*complete.*damaged.*"));
            assertThat(cli(node, "backup verify"), containsString("verified"));
        }
    }

    @ParameterizedTest
    @CsvSource({"backup, file:DIR/store --topic jobs", "backup DIR/saved, DIR/saved"})
    void aQueueComesBackWithItsDelayedDeadAndDoneJobs(String backup, String source) {
        try (TestNode node = TestNode.start(options())) {
            TestQueue.create(node.api(), "jobs", 1, "")
                    .produce(4, i -> "{'value':'job" + i + "'" + (i == 0 ? ",'delayMs':86400000}" : "}"));
            for (String action : List.of("'reject','reason':'no address'", "'accept'", "'extend'")) {
                String receipt = post(node, "/queues/jobs/receive", "{'waitMs':20000}")
                        .findPath("receipt")
                        .asText();
                post(
                        node,
                        "/queues/jobs/acknowledge",
                        "{'acks':[{'receipt':'" + receipt + "','action':" + action + "}]}");
            }
            cli(node, backup);
            List.of("/queues/jobs", "/topics/jobs")
                    .forEach(path -> node.api().delete(path).orFail());

            cli(node, "restore " + source);

            Map.of("delayed", "job0", "dead", "job1", "ready", "job3")
                    .forEach((state, job) -> assertThat(
                            node
                                    .api()
                                    .get("/queues/jobs/records?state=" + state)
                                    .json()
                                    .findValuesAsText("value")
                                    .stream()
                                    .filter(value -> value.startsWith("job"))
                                    .toList(),
                            contains(job)));
            assertThat(node.api().get("/queues/jobs/records?state=dead").text(), containsString("no address"));
        }
    }

    @Test
    void aDeletedTopicStaysInTheStoreUntilItsBackupExpires() {
        try (TestNode node = TestNode.start(options().withProperty("jofka.backup.keep", "1ms"));
                TestNode drill =
                        TestNode.start(NodeOptions.fresh("drill").withProperty("jofka.restore.url", "file:" + store))) {
            writeHistory(node);
            String cursor = node.api()
                    .get("/topics/history/records?from=latest")
                    .json()
                    .path("cursor")
                    .asText();
            cli(node, "backup");
            node.api().delete("/topics/history").orFail();
            Await.until(
                    DEADLINE,
                    "the folder was emptied",
                    () -> files(store, ".*manifest").isEmpty());

            cli(drill, "restore file:DIR/store");

            assertThat(cli(drill, "consume history --end"), is("v1\nv2\n"));
            assertThat(
                    drill.api().get("/topics/history/records?cursor=" + cursor).status(), greaterThanOrEqualTo(400));
            cli(node, "backup");
            cli(node, "backup");
            Await.until(
                    DEADLINE,
                    "the objects are deleted",
                    () -> files(store, ".*\\.data").isEmpty());
        }
    }

    @Test
    void aLostManifestIsRebuiltAndACopyOfTheNodeChangesNothing() throws IOException {
        try (TestNode node = TestNode.start(options())) {
            writeHistory(node);
        }
        files(store, ".*manifest").forEach(Folders::delete);
        try (TestNode node = TestNode.start(options())) {
            assertThat(cli(node, "consume history --end"), is("v1\nv2\n"));
            Await.until(
                    DEADLINE,
                    "the manifest is written again",
                    () -> !files(store, ".*manifest").isEmpty());
        }
        try (Stream<Path> all = Files.walk(folder.resolve("data"))) {
            for (Path file : all.toList()) {
                Files.copy(
                        file,
                        folder.resolve("copy").resolve(folder.resolve("data").relativize(file)));
            }
        }
        try (TestNode original = TestNode.start(options())) {
            Await.until(
                    DEADLINE,
                    "it has its lease",
                    () -> original.api().get("/tier").text().contains("ready"));
            try (TestNode copy = TestNode.start(options()
                    .withProperty("jofka.data-dir", folder.resolve("copy").toString())
                    .withProperty("jofka.tier.delete-delay", "1m"))) {
                Await.until(
                        DEADLINE,
                        "the copy is found out",
                        () -> copy.api().get("/tier").text().contains("accept-loss"));
                assertThat(copy.api().post("/backups", "").text(), containsString("cannot use the store"));
            }
            cli(original, "backup");
        }
    }

    @Test
    void aTopicThatWasCreatedAgainComesBackWithItsDeletedSchemaAndPausesItsQueue() {
        try (TestNode node = TestNode.start(options())) {
            TestQueue.create(node.api(), "jobs", 1, "");
            node.api()
                    .post("//subjects/jobs-value/versions", "{\"schema\":\"\\\"string\\\"\"}")
                    .orFail();
            cli(node, "config set --topic jobs schema.value=full");
            produce(node, "jobs", "first");
            String at = "--at " + post(node, "/backups", "").path("createdAt").asText();
            List.of("/topics/jobs", "//subjects/jobs-value", "//subjects/jobs-value?permanent=true")
                    .forEach(path -> node.api().delete(path).orFail());
            List.of("topic create jobs", "backup", "topic delete jobs").forEach(line -> cli(node, line));

            assertThat(
                    node.api()
                            .post("/backups/restore", "{\"topics\":[\"jobs\"]}")
                            .text(),
                    stringContainsInOrder(at.substring("--at ".length()) + ": topic jobs", "\"suggestions\":[\"at\"]"));
            assertThat(
                    cli(node, "restore file:DIR/store --topic jobs --no-groups " + at),
                    containsString("Queue jobs is paused"));

            produce(node, "jobs", "second");
            assertThat(
                    node.api().get("/topics/jobs/records?from=earliest").json().findValuesAsText("value"),
                    contains("first", "second"));
            assertThat(node.api().get("/queues/jobs").json().path("paused").asBoolean(), is(true));
        }
    }

    @Test
    void aDamagedTieredObjectShowsInLaterBackupsAndCanBeSkipped() throws IOException {
        try (TestNode node = TestNode.start(options())) {
            writeHistory(node);
            cli(node, "backup");
            Path first = files(store, ".*\\.data").getFirst();
            Files.write(first, new byte[(int) Files.size(first)]);

            assertThat(post(node, "/backups/verify", "{}").path("state").asText(), is("damaged"));
            assertThat(
                    post(node, "/backups/restore?dryRun=true", "{'topics':['history'],'newName':'rest'}")
                            .path("damage")
                            .toString(),
                    containsString("Offsets 0 to 0"));
            assertThat(post(node, "/backups", "").path("state").asText(), is("damaged"));
            cli(node, "restore file:DIR/store --topic history --as rest --accept-loss");
            assertThat(cli(node, "consume rest --end"), is("v2\n"));
        }
    }

    @Test
    void aGapCountsNeitherAsRecordsNorAsJobs() {
        try (TestNode node = TestNode.start(options())) {
            // more than a queue reads ahead
            TestQueue queue = TestQueue.create(node.api(), "jobs", 1, "");
            IntStream.range(0, 5).forEach(_ -> queue.produce(1_000, i -> "{'value':'old','delayMs':" + (i + 1) + "}"));
            List.of("backup", "topic delete jobs", "restore file:DIR/store --topic jobs --offset-gap 1000000")
                    .forEach(line -> cli(node, line));
            produce(node, "jobs", "new");

            assertThat(cli(node, "consume jobs --from=-3 --end --format value"), is("old\nold\nnew\n"));
            List.of("group reset g --topic jobs --to latest", "group reset g --shift-by=-3")
                    .forEach(line -> cli(node, line));
            assertThat(node.api().get("/groups/g/lag").json().path("lagRecords").asLong(), is(3L));
            long ofDeletedTopic =
                    node.api().get("/queues/jobs").json().path("expired").asLong();
            post(node, "/topics/jobs/partitions/0/truncate", "{'beforeOffset':1005000}");
            Await.until(
                    DEADLINE,
                    "jobs expire",
                    () -> node.api().get("/queues/jobs").json().path("expired").asLong() >= ofDeletedTopic + 5_000);
            assertThat(node.api().get("/queues/jobs").json().path("expired").asLong(), is(ofDeletedTopic + 5_000));
        }
    }

    @ParameterizedTest
    @CsvSource({"backup, file:DIR/store", "backup DIR/saved, DIR/saved"})
    void aRequestThatIsRepeatedAfterARestoreIsStoredOnce(String backup, String source) {
        try (TestNode node = TestNode.start(options());
                TestNode restored =
                        TestNode.start(NodeOptions.fresh("keys").withProperty("jofka.restore.url", "file:" + store))) {
            cli(node, "topic create orders -p 1");
            sendWithKeys(node, "saved");
            cli(node, backup);
            sendWithKeys(node, "lost");

            cli(restored, "backup verify " + source);
            cli(restored, "restore " + source);
            List.of("saved", "lost", "lost").forEach(value -> sendWithKeys(restored, value));

            JsonNode records = restored.api()
                    .get("/topics/orders/records?from=earliest")
                    .json()
                    .path("records");
            assertThat(records.findValuesAsText("value"), hasItems("saved", "lost"));
            assertThat(records.findValuesAsText("offset"), contains("0", "2", "1000000003", "1000000005"));
        }
    }

    /** Sends a record in a transaction, and then one without. */
    private void sendWithKeys(TestNode node, String value) {
        for (String path : List.of("transactions", "topics/orders/records")) {
            String record =
                    (path.equals("transactions") ? "\"topic\":\"orders\"," : "") + "\"value\":\"" + value + "\"";
            Commands.run(
                            DEADLINE,
                            List.of(
                                    "curl",
                                    "-sSf",
                                    "-H",
                                    "Idempotency-Key: " + value + path,
                                    "-H",
                                    "Content-Type: application/json",
                                    "-d",
                                    "{\"records\":[{" + record + "}]}",
                                    node.rest().resolve("/api/v1/" + path).toString()))
                    .orFail();
            Await.until(DEADLINE, "the marker", () -> {
                JsonNode partition =
                        node.api().get("/topics/orders/partitions/0").json();
                return partition.path("lastStableOffset").equals(partition.path("highWatermark"));
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"backup, file:DIR/store --topic late", "backup DIR/saved, DIR/saved"})
    void aGroupThatStartsAtTheLatestRecordStillGetsAPartitionThatItHadNotReadYet(String backup, String source) {
        try (TestNode node = TestNode.start(options())) {
            String consume = "consume late --group g --from latest --end --format value";
            List.of("topic create late -p 1", consume).forEach(line -> cli(node, line));
            node.api().patch("/topics/late", "{\"partitions\":2}").orFail();
            post(node, "/topics/late/records", "{'records':[{'partition':1,'value':'unread'}]}");
            List.of(backup, "group delete g", "topic delete late", "restore " + source)
                    .forEach(line -> cli(node, line));

            assertThat(cli(node, consume), is("unread\n"));
        }
    }

    @Test
    void newRecordsAreBackedUpWhileTheOldOnesAreStillBeingCopied() throws IOException {
        try (TestNode node = TestNode.start(options())) {
            writeHistory(node);
            cli(node, "backup");
            // keeps the copy from ending
            Path first = files(store, ".*\\.data").getFirst();
            byte[] intact = Files.readAllBytes(first);
            byte[] damaged = intact.clone();
            damaged[30]++;
            Files.write(first, damaged);
            cli(node, "restore file:DIR/store --topic history --as copy");
            produce(node, "copy", "new");

            assertThat(cli(node, "backup"), containsString("topic copy were still being copied"));

            cli(node, "topic delete copy");
            cli(node, "restore file:DIR/store --topic copy --as rest --accept-loss");
            assertThat(cli(node, "consume rest --end"), is("v2\nnew\n"));
            Files.write(first, intact);
            cli(node, "restore file:DIR/store --topic copy");
            assertThat(cli(node, "consume copy --end"), is("v1\nv2\nnew\n"));
        }
    }

    @Test
    void recordsThatWereUploadedAfterTheLastBackupComeBackInATopicOfTheirOwn() {
        try (TestNode node = TestNode.start(options())) {
            writeHistory(node);
            cli(node, "backup");
            produce(node, "history", "v3");
            Await.until(
                    DEADLINE,
                    "the upload",
                    () -> node.api()
                                    .get("/topics/history/partitions/0")
                                    .json()
                                    .path("localStartOffset")
                                    .asInt()
                            == 3);
            cli(node, "restore file:DIR/store --topic history --as later --later-records");
            assertThat(cli(node, "consume later --end"), is("v3\n"));
        }
    }

    @ParameterizedTest
    @CsvSource({"backup, file:DIR/store, 1", "backup DIR/saved, DIR/saved, 1000000001"})
    void aGroupKeepsItsSettingsAndOffsetAlsoWhenTheGapIsDeleted(String backup, String source, long offset)
            throws Exception {
        TopicPartition orders = new TopicPartition("orders", 0);
        var offsets = Map.of(orders, new OffsetAndMetadata(1, "stream time"));
        var group = new ConfigResource(ConfigResource.Type.GROUP, "g");
        var setting = new ConfigEntry("consumer.session.timeout.ms", "50000");
        try (TestNode node = TestNode.start(options());
                TestNode restored =
                        TestNode.start(NodeOptions.fresh("group").withProperty("jofka.restore.url", "file:" + store));
                Admin before = Admin.create(Map.of("bootstrap.servers", node.kafka()));
                Admin after = Admin.create(Map.of("bootstrap.servers", restored.kafka()))) {
            cli(node, "topic create orders -p 1");
            produce(node, "orders", "old");
            before.alterConsumerGroupOffsets("g", offsets).all().get();
            before.incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(setting, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            cli(node, backup);
            cli(restored, "restore " + source);
            assertThat(
                    after.listConsumerGroupOffsets("g")
                            .partitionsToOffsetAndMetadata()
                            .get(),
                    is(Map.of(orders, new OffsetAndMetadata(offset, "stream time"))));
            assertThat(
                    after.describeConfigs(List.of(group)).all().get().toString(),
                    containsString(setting.name() + ", value=50000"));
            produce(restored, "orders", "new");
            assertThat(
                    restored.api()
                            .get("/groups/g/lag")
                            .json()
                            .path("lagRecords")
                            .asLong(),
                    is(1L));

            post(restored, "/topics/orders/partitions/0/truncate", "{'beforeOffset':1000000001}");
            assertThat(cli(restored, "consume orders --group g --from latest --end --format value"), is("new\n"));
            assertThat(
                    restored.api()
                            .get("/topics/orders/partitions/0/records?offset=0")
                            .status(),
                    is(410));
        }
    }
}
