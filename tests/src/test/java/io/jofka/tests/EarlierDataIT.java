package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A data folder that version 0.1 wrote opens whole. The expected values were read from that version: nothing here is made
 * by the code under test.
 */
class EarlierDataIT {
    /** SHA-256 of all record batches of a partition; the compacted topic has none, since it may be compacted further. */
    private static final Map<String, String> BATCHES = Map.of(
            "codecs/0", "771435bed702d3401657f829184d1715f116e52a8d47dee099c3c03f2790cc4d",
            "forced/0", "88d5f19514d6c7a1e3b9b803ea2200fdbeda5922e9455b195e3c3b9b20a7e851",
            "plain/0", "194b1cfdaddd1340dd4c853dfb62e72ecaf5b33ead1649f9366038a7622c6f69",
            "plain/1", "e50a7a96e033e00c0875ff88d674491a35ea526a38dd4d8a11092c0ffe01d1a5",
            "plain/2", "140cb84786420e91042bd42ecc7a30fc4c972cb86ab150c5abd517c9b50465e5",
            "replicated/0", "56bc98bbcdc547e73e5908868f87ae6cbd4828b116865b5f78ea4ab3247b4ce4");

    private static final Map<String, Map<String, String>> CONFIGS = Map.of(
            "plain", Map.of("retention.ms", "-1", "segment.bytes", "1048576"),
            "codecs", Map.of("max.message.bytes", "2097152", "retention.ms", "-1", "segment.bytes", "1048576"),
            "forced", Map.of("durability", "forced", "retention.ms", "-1", "segment.bytes", "1048576"),
            "replicated",
                    Map.of(
                            "durability", "replicated",
                            "retention.bytes", "123456789",
                            "retention.ms", "-1",
                            "segment.bytes", "1048576"),
            "compacted",
                    Map.of(
                            "cleanup.policy", "compact",
                            "delete.retention.ms", "315360000000",
                            "durability", "replicated",
                            "min.cleanable.dirty.ratio", "0.0",
                            "retention.ms", "-1",
                            "segment.bytes", "1048576"));

    private static final Map<String, String> TOPIC_IDS = Map.of(
            "plain", "9a25a7bf-cf82-4a89-bac1-8d10a13fdfb0",
            "codecs", "b46c7b45-2e74-46aa-bfa0-b30c6e17222a",
            "forced", "fa25578c-19fd-4e1c-a9ee-143972231ec5",
            "replicated", "71e26111-a4d0-4213-9795-2336e1321141",
            "compacted", "592b75e5-4efd-4fac-9849-c89f2b632897");

    private static final String LARGE = "large: " + "x".repeat(700_000) + " content-type=text/plain";

    @Test
    void dataOfTheFirstVersionOpensWhole() throws Exception {
        try (TestNode node = TestNode.start(withEarlierData())) {
            assertWhole(node);
        }
    }

    private static NodeOptions withEarlierData() throws IOException {
        // committed offsets of an empty group expire, and this folder gets older
        NodeOptions options = NodeOptions.fresh("earlier").withProperty("jofka.groups.offset-retention", "3650d");
        Folders.unzip(Objects.requireNonNull(EarlierDataIT.class.getResourceAsStream("data-0.1.zip")), options.data());
        return options;
    }

    @Test
    @Tag("extended")
    void dataOfTheFirstVersionOpensWholeAndIsRecoveredAfterAKill() throws Exception {
        try (NodeProcess node = NodeProcess.start(withEarlierData())) {
            assertWhole(node);
            node.kill();
            try (NodeProcess again = node.again()) {
                assertWhole(again);
            }
        }
    }

    private static void assertWhole(TestNode node) throws GeneralSecurityException {
        Rest api = node.api();
        assertThat(api.get("/nodes").orFail().json().path("clusterId").asText(), equalTo("qxwabzBGRXKuNmmL_fNuLA"));
        assertTopics(api);
        for (Map.Entry<String, String> expected : BATCHES.entrySet()) {
            assertThat(expected.getKey(), digest(api, expected.getKey()), equalTo(expected.getValue()));
        }
        assertRecords(node.kafka());
        assertThat(
                offsets(api, "rest-readers"),
                equalTo(Map.of("codecs/0", 2L, "plain/0", 2L, "plain/1", 3L, "plain/2", 2L)));
        assertThat(offsets(api, "kcat-readers"), equalTo(Map.of("forced/0", 20L, "replicated/0", 20L)));
        assertThat(changed(api, "default"), equalTo(Map.of("log.retention.ms", "-1", "num.partitions", "4")));
        assertThat(changed(api, "1").get("log.segment.bytes"), equalTo("2097152"));
    }

    private static void assertTopics(Rest api) {
        Map<String, String> ids = new TreeMap<>();
        Map<String, Map<String, String>> configs = new TreeMap<>();
        for (JsonNode topic : items(api, "/topics")) {
            if (!topic.path("internal").asBoolean()) {
                String name = topic.path("name").asText();
                ids.put(name, topic.path("id").asText());
                Map<String, String> own = new TreeMap<>();
                topic.path("configs")
                        .properties()
                        .forEach(config ->
                                own.put(config.getKey(), config.getValue().asText()));
                configs.put(name, own);
            }
        }
        assertThat(ids, equalTo(TOPIC_IDS));
        assertThat(configs, equalTo(CONFIGS));
    }

    private static JsonNode items(Rest api, String path) {
        return api.get(path).orFail().json().path("items");
    }

    static String digest(Rest api, String partition) throws GeneralSecurityException {
        String path = "/topics/" + partition.replace("/", "/partitions/");
        JsonNode bounds = api.get(path).orFail().json();
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        long next = bounds.path("logStartOffset").asLong();
        while (next < bounds.path("highWatermark").asLong()) {
            Rest.Answer batches = api.get(
                            path + "/batches?offset=" + next, Map.of("Accept", "application/vnd.jofka.record-batches"))
                    .orFail();
            digest.update(batches.body());
            next = Long.parseLong(batches.header("Jofka-Next-Offset").orElseThrow());
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static Map<String, Long> offsets(Rest api, String group) {
        Map<String, Long> offsets = new TreeMap<>();
        items(api, "/groups/" + group + "/offsets")
                .forEach(item -> offsets.put(
                        item.path("topic").asText() + "/"
                                + item.path("partition").asInt(),
                        item.path("offset").asLong()));
        return offsets;
    }

    private static Map<String, String> changed(Rest api, String node) {
        return StreamSupport.stream(items(api, "/nodes/" + node + "/configs").spliterator(), false)
                .filter(config -> !config.path("isDefault").asBoolean())
                .collect(Collectors.toMap(
                        config -> config.path("name").asText(),
                        config -> config.path("value").asText()));
    }

    // ---------------------------------------------------------------- records

    private static void assertRecords(String bootstrap) {
        Map<String, List<String>> found = read(bootstrap);
        assertThat(
                found.get("plain/0"), equalTo(List.of("0 1797821084205 o-18: Grüße 漢字 👩‍🎨", "1 1797821084205 : ")));
        assertThat(
                found.getOrDefault("plain/1", List.of()).stream().skip(1).toList(),
                equalTo(List.of(
                        "1 1797821084205 tombstone: null",
                        "2 1767225600000 old: 1 source=web empty=null source=twice",
                        "3 1797821093881 once: kept for a day")));
        assertThat(
                found.get("plain/2"),
                equalTo(List.of("0 1797821084205 o-17: {\"total\": 12.50}", "1 1797821084205 null: no key")));
        assertThat(
                found.get("replicated/0"),
                equalTo(IntStream.range(0, 20)
                        .mapToObj(i -> i + " 1797821084624 k" + (i + 1) + ": replicated " + (i + 1))
                        .toList()));
        assertThat(
                found.get("forced/0"),
                equalTo(Stream.concat(
                                IntStream.range(5, 20)
                                        .mapToObj(i -> i + " 1797821084391 k" + (i + 1) + ": forced " + (i + 1)),
                                Stream.of("20 1797821093628 null: a", "21 1797821093628 null: b"))
                        .toList()));
        assertCodecs(found.getOrDefault("codecs/0", List.of()));
        assertCompacted(found.getOrDefault("compacted/0", List.of()));
    }

    private static void assertCodecs(List<String> found) {
        List<String> expected = new ArrayList<>();
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            for (int i = 1; i <= 200; i++) {
                expected.add(codec + "-" + i + ": a line that compresses well, " + codec + ", " + codec + ", " + codec
                        + ", number " + i);
            }
        }
        for (int i = 0; i < 4; i++) {
            expected.add(LARGE);
        }
        assertThat(found.stream().map(line -> line.split(" ", 3)[2]).toList().equals(expected), equalTo(true));
    }

    private static void assertCompacted(List<String> found) {
        List<String> expected = new ArrayList<>();
        for (int i = 490; i < 499; i++) {
            expected.add(i + " 1797821085995 k" + (i - 489) + ": " + (i + 1));
        }
        expected.add("500 1797821086058 k0: null");
        expected.add("502 1797821086311 " + LARGE);
        expected.add("503 1797821086502 " + LARGE);
        assertThat(found, equalTo(expected));
    }

    /** Every record, as a Kafka consumer gets it. */
    private static Map<String, List<String>> read(String bootstrap) {
        List<TopicPartition> all = Stream.concat(
                        Stream.of("codecs", "forced", "replicated", "compacted")
                                .map(topic -> new TopicPartition(topic, 0)),
                        IntStream.range(0, 3).mapToObj(i -> new TopicPartition("plain", i)))
                .toList();
        Map<String, List<String>> found = new TreeMap<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            Await.until(Duration.ofMinutes(1), () -> "the end of " + ends, () -> {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    found.computeIfAbsent(record.topic() + "/" + record.partition(), partition -> new ArrayList<>())
                            .add(line(record));
                }
                return all.stream()
                        .allMatch(partition ->
                                consumer.position(partition) >= ends.getOrDefault(partition, Long.MAX_VALUE));
            });
        }
        return found;
    }

    private static String line(ConsumerRecord<byte[], byte[]> record) {
        StringBuilder line = new StringBuilder(
                record.offset() + " " + record.timestamp() + " " + text(record.key()) + ": " + text(record.value()));
        record.headers()
                .forEach(header ->
                        line.append(' ').append(header.key()).append('=').append(text(header.value())));
        return line.toString();
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void aBackupOfTheFirstVersionIsRestoredWithItsOffsets(@TempDir Path folder) throws IOException {
        Folders.unzip(Objects.requireNonNull(EarlierDataIT.class.getResourceAsStream("backup-0.1.zip")), folder);
        try (TestNode node = TestNode.start("earlier-backup")) {
            assertThat(
                    new Shell(node, folder).run("jofka restore backup").orFail(),
                    containsString(": 6 topics with 1,064 records, 2 groups."));
            for (JsonNode topic : new ObjectMapper()
                    .readTree(folder.resolve("backup/backup.json").toFile())
                    .get("topics")) {
                for (int i = 0; i < topic.get("partitions").size(); i++) {
                    JsonNode saved = topic.get("partitions").get(i);
                    JsonNode page = node.api()
                            .get("/topics/" + topic.get("name").asText() + "/partitions/" + i
                                    + "/records?offset=earliest&maxRecords=2000&maxBytes=16000000")
                            .orFail()
                            .json();
                    assertThat(
                            topic.toString(),
                            List.of(page.get("logStartOffset"), page.get("highWatermark")),
                            contains(saved.get("startOffset"), saved.get("endOffset")));
                    assertThat(
                            topic.toString(),
                            page.get("records").size(),
                            is(saved.get("records").asInt()));
                }
            }
            assertThat(
                    node.api().get("/groups/kcat-readers/offsets").json().findValuesAsText("offset"),
                    contains("20", "20"));
        }
    }
}
