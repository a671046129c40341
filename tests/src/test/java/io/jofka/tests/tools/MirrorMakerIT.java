package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** MirrorMaker 2 between a real Kafka and a node, both ways at once, with the file that docs/use/moving.md tells to use. */
@Tag("cluster")
@Tag("share-5")
class MirrorMakerIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int PARTITIONS = 2;
    private static final int RECORDS = 200;

    private static final Pattern FILE = Pattern.compile("```properties\n(.*?)```", Pattern.DOTALL);

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @SuppressWarnings("NullAway.Init")
    private static KafkaNode kafka;

    @SuppressWarnings("NullAway.Init")
    private static TestNode jofka;

    @SuppressWarnings("NullAway.Init")
    private static KafkaProgram mirror;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                KafkaProgram.isThere() && KafkaNode.prepared(),
                "Kafka is not there (tests/bench/prepare): MirrorMaker is not run");
        scratch = Folders.temporary("mirror");
        kafka = KafkaNode.startQuickly(
                Map.of("group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "3"));
        jofka = TestNode.start("mirror");
        create(kafka.kafka(), "orders", Map.of("retention.ms", "100000000"));
        create(jofka.kafka(), "bills", Map.of("retention.ms", "100000000", "durability", "forced"));
        Path logging = Files.write(
                scratch.resolve("log4j2.properties"),
                List.of(
                        "appender.out.type=Console",
                        "appender.out.name=out",
                        "appender.out.layout.type=PatternLayout",
                        "appender.out.layout.pattern=[%d] %p %m (%c)%n",
                        "rootLogger.level=INFO",
                        "rootLogger.appenderRef.out.ref=out"));
        mirror = KafkaProgram.start(
                "mirror-maker",
                "-Dlog4j2.configurationFile=" + logging,
                "org.apache.kafka.connect.mirror.MirrorMaker",
                properties().toString());
    }

    private static Path properties() throws IOException {
        Matcher file = FILE.matcher(Files.readString(Folders.root().resolve("docs/use/moving.md")));
        assertThat("the page has the file", file.find());
        return Files.writeString(
                scratch.resolve("mirror.properties"),
                file.group(1).replace("kafka-1:9092", kafka.kafka()).replace("jofka-1:9092", jofka.kafka())
                        // scanning all classes for plugins takes many seconds
                        + "kafka.plugin.discovery=service_load\njofka.plugin.discovery=service_load\n");
    }

    @AfterAll
    static void stop() {
        Stream.of(mirror, jofka, kafka).filter(java.util.Objects::nonNull).forEach(one -> {
            try {
                one.close();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        if (scratch != null) {
            Folders.delete(scratch);
        }
    }

    private static void create(String at, String topic, Map<String, String> configs) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", at))) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1).configs(configs)))
                    .all()
                    .get(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void recordsConfigurationsAndOffsetsAreMirroredBothWays() {
        try (Background both = new Background()) {
            both.start("from Kafka", () -> isMirrored("orders", kafka.kafka(), jofka.kafka()));
            both.start("to Kafka", () -> isMirrored("bills", jofka.kafka(), kafka.kafka()));
            both.finish();
        }
    }

    private static void isMirrored(String topic, String source, String target) throws Exception {
        produce(source, topic);
        List<String> records = read(source, topic, true);
        assertThat(read(target, topic, false), is(records));
        try (Admin from = Admin.create(Map.of("bootstrap.servers", source));
                Admin to = Admin.create(Map.of("bootstrap.servers", target))) {
            awaitRetention(to, topic, "100000000");
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            from.incrementalAlterConfigs(Map.of(
                            resource,
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("retention.ms", "200000000"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get(1, TimeUnit.MINUTES);
            awaitRetention(to, topic, "200000000");
            Map<TopicPartition, Long> committed = committed(from, topic);
            assertThat(
                    "the group has read all",
                    committed.values().stream().mapToLong(offset -> offset).sum(),
                    is((long) RECORDS));
            Await.until(
                    DEADLINE,
                    () -> "offsets of the group are " + committed + ", not " + committed(to, topic) + tail(),
                    () -> committed(to, topic).equals(committed));
        }
        assertThat(faults(), empty());
    }

    /**
     * Errors, and what MirrorMaker itself could not do, which it only warns of. Harmless are the other warnings: that plugins have
     * manifests, that metadata of a topic that was just made is missing, that a worker's close timed out.
     */
    private static List<String> faults() {
        return mirror.lines().stream()
                .filter(line -> line.contains("] ERROR ")
                        || (line.contains("] WARN ") && line.contains("(org.apache.kafka.connect.mirror.")))
                .toList();
    }

    private static String tail() {
        return "\n" + String.join("\n", faults()) + "\n" + mirror.tail();
    }

    private static void produce(String at, String topic) throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (var producer =
                new KafkaProducer<>(Map.of("bootstrap.servers", at), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var record = new ProducerRecord<>(topic, "key " + i, "value " + i);
                record.headers().add("number", Integer.toString(i).getBytes(StandardCharsets.UTF_8));
                sent.add(producer.send(record));
            }
        }
        NumberedRecords.await(sent);
    }

    /** All records with all that is to arrive with them; as the group that has the name of the topic. */
    private static List<String> read(String at, String topic, boolean commit) {
        List<String> records = new ArrayList<>();
        List<TopicPartition> all =
                Stream.of(0, 1).map(i -> new TopicPartition(topic, i)).toList();
        try (var consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        at,
                        "group.id",
                        topic,
                        "enable.auto.commit",
                        "false",
                        "allow.auto.create.topics",
                        "false"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Await.until(DEADLINE, () -> records.size() + " of " + topic + " at " + at + tail(), () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(one -> records.add(text(one)));
                return records.size() >= RECORDS;
            });
            if (commit) {
                consumer.commitSync();
            }
        }
        return records.stream().sorted().toList();
    }

    private static String text(ConsumerRecord<String, String> record) {
        return record.partition() + ":" + record.offset() + " " + record.timestamp() + " " + record.key() + "="
                + record.value() + " "
                + new String(record.headers().lastHeader("number").value(), StandardCharsets.UTF_8);
    }

    private static void awaitRetention(Admin at, String topic, String wanted) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Await.until(DEADLINE, () -> "retention.ms of " + topic + " is " + wanted + tail(), () -> {
            try {
                var configs = at.describeConfigs(List.of(resource)).all().get(1, TimeUnit.MINUTES);
                return configs.values().stream()
                        .anyMatch(one -> one.entries().stream()
                                .anyMatch(
                                        entry -> entry.name().equals("retention.ms") && wanted.equals(entry.value())));
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    private static Map<TopicPartition, Long> committed(Admin at, String group) {
        try {
            return at
                    .listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get(1, TimeUnit.MINUTES)
                    .entrySet()
                    .stream()
                    .collect(java.util.stream.Collectors.toMap(Map.Entry::getKey, one -> offset(one.getValue())));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static long offset(OffsetAndMetadata committed) {
        return committed.offset();
    }
}
