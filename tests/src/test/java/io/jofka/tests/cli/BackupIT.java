package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backup of one node, restored into another. */
class BackupIT {
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int LARGE_RECORDS = 400;
    /** Low byte of a batch's attributes, whose lowest three bits are the codec. */
    private static final int ATTRIBUTES = 22;

    @SuppressWarnings("NullAway.Init")
    private static TestNode source;

    @SuppressWarnings("NullAway.Init")
    private static TestNode target;

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @BeforeAll
    static void backUp() throws Exception {
        scratch = Folders.temporary("backup");
        source = TestNode.start(
                NodeOptions.fresh("backup-source").withProperty("jofka.log.compaction-interval", "100ms"));
        target = TestNode.start("backup-target");
        source.api().createTopic("codecs", CODECS.size(), Map.of("retention.ms", "-1", "max.message.bytes", "2000000"));
        for (int partition = 0; partition < CODECS.size(); partition++) {
            produce(CODECS.get(partition), small(partition));
        }
        source.api().createTopic("stamped", 1, Map.of("message.timestamp.type", "LogAppendTime"));
        source.api().createTopic("trimmed", 1, Map.of("cleanup.policy", "compact,delete", "retention.ms", "-1"));
        source.api().createTopic("empty", 2, Map.of());
        produce("none", IntStream.range(0, 50).mapToObj(i -> text("stamped", i)).toList());
        produce(
                "lz4",
                IntStream.range(0, 3_000).mapToObj(i -> text("trimmed", i)).toList());
        source.api()
                .post("/topics/trimmed/partitions/0/truncate", "{\"beforeOffset\":1234}")
                .orFail();
        compact();
        source.api().createTopic("large", 1, Map.of());
        produce("none", large());
        commit("billing", "{\"topic\":\"codecs\",\"partition\":1,\"offset\":7}");
        commit("state", "{\"topic\":\"compacted\",\"partition\":0,\"offset\":480}");
        commit("audit", "{\"topic\":\"trimmed\",\"partition\":0,\"offset\":2000}");
        assertThat(
                new Shell(source, scratch).run("jofka backup saved").orFail(),
                is("Saved 6 topics with 2,767 records, and the offsets of 3 groups.\n"));
    }

    @AfterAll
    static void stop() {
        source.close();
        target.close();
        Folders.delete(scratch);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static ProducerRecord<byte[], byte[]> text(String topic, int i) {
        return new ProducerRecord<>(topic, 0, 1_700_000_000_000L + i, bytes("k" + i), bytes("v" + i));
    }

    /** Keeps the last 50 of 500 records, and the one that started the next segment. */
    private static void compact() throws Exception {
        source.api()
                .createTopic(
                        "compacted",
                        1,
                        Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01", "segment.ms", "1"));
        produce("gzip", IntStream.range(0, 500).mapToObj(i -> keyed(i % 50, i)).toList());
        produce("gzip", List.of(keyed(99, 500)));
        Await.until(
                DEADLINE,
                "the topic is compacted",
                () -> records(source, "compacted", 1).size() == 51);
    }

    private static ProducerRecord<byte[], byte[]> keyed(int key, int value) {
        return new ProducerRecord<>(
                "compacted", 0, 1_700_000_000_000L + 10L * value, bytes("k" + key), bytes("v" + value));
    }

    /** Binary keys, tombstones, records without a key, headers and old timestamps. */
    private static List<ProducerRecord<byte[], byte[]>> small(int partition) {
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            byte[] key = i % 10 == 0 ? null : new byte[] {(byte) i, 0, (byte) 0xff};
            byte[] value = i % 7 == 0 ? null : bytes("value-".repeat(i));
            ProducerRecord<byte[], byte[]> record =
                    new ProducerRecord<>("codecs", partition, 1_000_000L + i, key, value);
            record.headers()
                    .add("h", new byte[] {(byte) i})
                    .add("h", new byte[0])
                    .add("null", null);
            records.add(record);
        }
        return records;
    }

    /** Records in batches of their own, which are restored as they are. */
    private static List<ProducerRecord<byte[], byte[]>> large() {
        Random random = new Random(7);
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (int i = 0; i < LARGE_RECORDS; i++) {
            byte[] value = new byte[70_000];
            random.nextBytes(value);
            records.add(new ProducerRecord<>("large", 0, null, null, value));
        }
        return records;
    }

    private static void produce(String codec, List<ProducerRecord<byte[], byte[]>> records) throws Exception {
        Map<String, Object> config = Map.of(
                "bootstrap.servers", source.kafka(), "compression.type", codec, "linger.ms", 20, "batch.size", 16_384);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (var sent : records.stream().map(producer::send).toList()) {
                sent.get();
            }
        }
    }

    private static void commit(String group, String offset) {
        source.api()
                .send(
                        "PATCH",
                        "/groups/" + group + "/offsets",
                        BodyPublishers.ofString("{\"offsets\":[" + offset + "]}"),
                        Map.of("Content-Type", "application/json"))
                .orFail();
    }

    /** Everything that a consumer sees of a record. */
    private static String shown(ConsumerRecord<byte[], byte[]> record) {
        StringBuilder text = new StringBuilder();
        text.append(record.partition()).append('@').append(record.offset());
        text.append(' ').append(record.timestamp()).append(' ').append(hash(record.key()));
        text.append(' ').append(hash(record.value()));
        record.headers()
                .forEach(header ->
                        text.append(' ').append(header.key()).append('=').append(hash(header.value())));
        return text.toString();
    }

    private static String hash(byte @Nullable [] bytes) {
        return bytes == null ? "null" : bytes.length + ":" + Arrays.hashCode(bytes);
    }

    private static List<String> records(TestNode node, String topic, int partitions) {
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(i -> new TopicPartition(topic, i))
                .toList();
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", node.kafka()), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            Await.until(DEADLINE, "all records of " + topic + " are read", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(shown(record)));
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return read.stream().sorted().toList();
    }

    private static Map<String, String> offsets(TestNode node, String group) {
        Map<String, String> offsets = new HashMap<>();
        for (JsonNode one :
                node.api().get("/groups/" + group + "/offsets").orFail().json().path("items")) {
            offsets.put(
                    one.path("topic").asText() + "-" + one.path("partition").asInt(),
                    one.path("offset").asText());
        }
        return offsets;
    }

    private static JsonNode configs(TestNode node, String topic) {
        return node.api().get("/topics/" + topic).orFail().json().path("configs");
    }

    private static Commands.Result restore(String arguments) {
        return new Shell(target, scratch).run("jofka restore saved" + arguments);
    }

    @Test
    void recordsOffsetsAndGroupsAreTheSameAfterwards() {
        String done = ": 6 topics with 2,767 records, 3 groups.\n";
        assertThat(restore("").orFail(), allOf(startsWith("Restored"), containsString(done)));
        assertThat("repeated", restore("").orFail(), stringContainsInOrder(done, "stays as it is"));
        for (String topic : List.of("codecs", "stamped", "trimmed", "large", "compacted")) {
            int partitions = topic.equals("codecs") ? CODECS.size() : 1;
            assertThat(topic, records(target, topic, partitions), is(records(source, topic, partitions)));
            assertThat(configs(target, topic), is(configs(source, topic)));
        }
        assertThat(records(target, "trimmed", 1), hasSize(3_000 - 1_234));
        assertThat(offsets(target, "billing"), is(Map.of("codecs-1", "7")));
        assertThat(offsets(target, "audit"), is(Map.of("trimmed-0", "2000")));
        assertThat(offsets(target, "state"), is(Map.of("compacted-0", "480")));
        for (int i = 0; i < CODECS.size(); i++) {
            byte[] batch = target.api()
                    .get("/topics/codecs/partitions/" + i + "/batches")
                    .orFail()
                    .body();
            assertThat(CODECS.get(i), batch[ATTRIBUTES] & 7, is(i));
        }
    }

    @Test
    @Tag("extended")
    void anInterruptedRestoreContinues() throws IOException, InterruptedException {
        Process first = new Shell(target, scratch)
                .start("restore", scratch.resolve("saved").toString(), "--prefix", "half.");
        try {
            Await.until(
                    DEADLINE,
                    "some records are restored",
                    () -> !first.isAlive()
                            || target.api()
                                            .get("/topics/half.large/partitions/0")
                                            .json()
                                            .path("highWatermark")
                                            .asLong()
                                    > 0);
        } finally {
            first.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
        }
        restore(" --prefix half.").orFail();
        assertThat(records(target, "half.large", 1), is(records(source, "large", 1)));
        assertThat(records(target, "half.trimmed", 1), is(records(source, "trimmed", 1)));
        assertThat(configs(target, "half.large"), is(configs(source, "large")));
        assertThat(offsets(target, "half.audit"), is(Map.of("half.trimmed-0", "2000")));
    }

    @Test
    @Tag("extended")
    void aTopicWithOtherRecordsIsNotTouched() {
        target.api().createTopic("other.codecs", CODECS.size(), Map.of());
        target.api()
                .post("/topics/other.codecs/records", "{\"records\":[{\"value\":\"mine\"}]}")
                .orFail();
        Commands.Result refused = restore(" --prefix other.");
        assertThat(refused.err(), containsString("Topic other.codecs exists and has other records than the backup."));
        assertThat(refused.exit(), is(1));
        assertThat(target.api().get("/topics/other.trimmed").status(), is(404));
    }

    @Test
    @Tag("extended")
    void aDryRunFindsAllObstaclesAndChangesNothing() {
        assertThat(restore(" --prefix dry. --dry-run").orFail(), stringContainsInOrder("Would restore", ": 6 topics"));
        target.api().createTopic("dry.empty", 1, Map.of());
        target.api().createTopic("dry.large", 2, Map.of());
        Commands.Result refused = restore(" --prefix dry.");
        assertThat(
                refused.err(),
                allOf(
                        containsString("dry.empty exists with 1 partition;"),
                        containsString("dry.large exists with 2 partitions;")));
        assertThat(
                target.api().get("/topics?namePrefix=dry.").json().get("total").asInt(), is(2));
        assertThat(
                restore(" --prefix dry. --topic 'tr*'").orFail(),
                stringContainsInOrder("Restored", ": 1 topic with 1,766 records, 1 group.\n"));
        assertThat(restore(" --topic none").err(), containsString("no topic that matches 'none'"));
    }

    @Test
    void aBackupIsCompleteOrFails() throws IOException {
        Path folder = Files.createDirectory(scratch.resolve("complete"));
        try (TestNode old = TestNode.start("backup-complete");
                TestNode fresh = TestNode.start("backup-fresh")) {
            Shell shell = new Shell(old, folder);
            shell.run("jofka config set --all-nodes log.retention.ms=-1 message.max.bytes=5000000")
                    .orFail();
            old.api()
                    .send(
                            "PUT",
                            "/users/ann",
                            BodyPublishers.ofString("{\"password\":\"ann-secret\"}"),
                            Map.of("Content-Type", "application/json"))
                    .orFail();
            shell.run(
                            "jofka acl allow ann read topic scans && jofka quota set --for-user ann producer_byte_rate=1000000")
                    .orFail();
            old.api().createTopic("scans", 1, Map.of());
            String cursor = old.api()
                    .send("PUT", "/transactions/slow", BodyPublishers.noBody(), Map.of())
                    .json()
                    .get("cursor")
                    .asText();
            old.api()
                    .post(
                            "/topics/scans/records/raw",
                            new byte[1],
                            Map.of("Content-Type", "application/octet-stream", "Jofka-Transaction", cursor))
                    .orFail();
            old.api()
                    .post(
                            "/topics/scans/records/raw",
                            new byte[2_000_000],
                            Map.of("Content-Type", "application/octet-stream"))
                    .orFail();
            assertThat(shell.run("jofka backup beside-open").orFail(), containsString("1 topic with 1 record,"));
            shell.run("jofka transaction abort slow  && jofka backup saved").orFail();

            shell = new Shell(fresh, folder);
            assertThat(
                    shell.run("jofka restore --source saved --dry-run -o json").orFail(),
                    stringContainsInOrder("\"code\":\"access-not-restored\"", "\"suggestions\":[\"access\"]"));
            assertThat(
                    shell.run("jofka restore saved").orFail(),
                    allOf(
                            containsString("Topics keep the old default retention.ms=-1"),
                            containsString(
                                    "1 user, 1 ACL and 1 quota. They are restored only on request. Use --access.")));
            assertThat(
                    configs(fresh, "scans").toString(),
                    is("{\"max.message.bytes\":\"5000000\",\"retention.ms\":\"-1\"}"));
            assertThat(records(fresh, "scans", 1), contains(startsWith("0@1 ")));
            shell.run("jofka restore --source saved --access").orFail();
            fresh.api()
                    .post("/session", "{\"user\":\"ann\",\"password\":\"ann-secret\"}")
                    .orFail();
            for (String path : List.of("/users/ann", "/acls", "/quotas")) {
                assertThat(fresh.api().get(path).json(), is(old.api().get(path).json()));
            }
        }
    }

    @Test
    @Tag("extended")
    void aUserWhoMayNotSeeEverythingHasToSelectTopics() throws IOException {
        Path folder = Files.createDirectory(scratch.resolve("restricted"));
        Path users = Files.writeString(folder.resolve("users"), "admin:admin-secret\nsaver:saver-secret\n");
        NodeOptions options = NodeOptions.fresh("backup-restricted")
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString());
        try (TestNode node = TestNode.start(options)) {
            Shell shell = new Shell(node, folder);
            for (String command :
                    List.of("topic create shop", "topic create payroll", "acl allow saver all topic shop")) {
                shell.run("JOFKA_PASSWORD=admin-secret jofka " + command + " -u admin")
                        .orFail();
            }
            String saver = "JOFKA_PASSWORD=saver-secret jofka ";
            assertThat(
                    shell.run(saver + "backup all -u saver").err(),
                    containsString("User:saver may not describe every topic"));
            assertThat(shell.run(saver + "backup some --topic shop -u saver").orFail(), startsWith("Saved 1 topic"));
            assertThat(
                    shell.run(saver + "restore some --prefix x -u saver").err(),
                    containsString("no right to write topic 'xshop'"));
            shell.run(
                            "JOFKA_PASSWORD=admin-secret jofka topic create app.state -c cleanup.policy=compact -u admin && JOFKA_PASSWORD=admin-secret jofka acl allow saver all topic app.state -u admin")
                    .orFail();
            assertThat(
                    shell.run(saver + "backup state --topic app.state -u saver").orFail(), startsWith("Saved 1 topic"));
        }
    }

    @Test
    @Tag("extended")
    void aTopicThatLacksRecordsOfTheBackupOrHasEarlierOnesIsNotTouched() {
        restore(" --prefix cut. --topic stamped").orFail();
        Shell shell = new Shell(target, scratch);
        shell.run("jofka backup whole --topic cut.stamped").orFail();
        target.api()
                .post("/topics/cut.stamped/partitions/0/truncate", "{\"beforeOffset\":7}")
                .orFail();
        assertThat(
                shell.run("jofka backup rest --topic cut.stamped && jofka restore whole")
                        .err(),
                containsString("has other records"));
        assertThat(
                shell.run("jofka restore whole --prefix 2 && jofka restore rest --prefix 2")
                        .err(),
                containsString("has other records"));
        assertThat(records(target, "2cut.stamped", 1), hasSize(50));
    }

    @Test
    @Tag("extended")
    void offsetsBeyondTheRangeOfSequenceNumbersAreKept() {
        source.api().createTopic("far", 1, Map.of());
        long gap = 20L << 28;
        new Shell(source, scratch)
                .run("jofka backup near --topic far && jofka topic delete far && jofka restore near --offset-gap "
                        + gap)
                .orFail();
        source.api()
                .post("/topics/far/records", "{\"records\":[{\"value\":1}]}")
                .orFail();
        new Shell(source, scratch).run("jofka backup far --topic far").orFail();
        new Shell(target, scratch).run("jofka restore far").orFail();
        assertThat(records(target, "far", 1), contains(startsWith("0@" + gap + " ")));
    }
}
