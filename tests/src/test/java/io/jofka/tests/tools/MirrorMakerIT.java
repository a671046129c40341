package io.jofka.tests.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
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
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/use/mirror-maker.md from a real Kafka to a node and back, with aborted transactions and a compacted topic. */
@Tag("cluster")
@Tag("extended")
class MirrorMakerIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String GROUP = "billing";
    private static final ConfigResource ORDERS = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    private static final List<TopicPartition> PARTITIONS = Stream.of("orders", "prices")
            .flatMap(topic -> Stream.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1)))
            .toList();

    private static final int BATCH = 10;
    private static final int TRANSACTIONS = 8;

    /** Half of the transactions, and what compaction leaves of the prices. */
    private static final int COMMITTED = TRANSACTIONS / 2 * BATCH + BATCH + 1;

    @Test
    void everyCommittedRecordMovesOnceAndGroupsResumeExactlyThereAndBack(@TempDir Path folder) throws Exception {
        assumeTrue(
                KafkaProgram.isThere() && KafkaNode.prepared(),
                "Kafka is not there (tests/bench/prepare): MirrorMaker is not run");
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is not installed: MirrorMaker is not run");
        try (KafkaNode kafka = KafkaNode.startQuickly(Map.of(
                        "offsets.topic.num.partitions", "3",
                        "transaction.state.log.num.partitions", "3",
                        "log.cleaner.backoff.ms", "200",
                        "log.cleaner.dedupe.buffer.size", "4000000"));
                TestNode jofka = TestNode.start("mirror")) {
            MovingGuide guide = new MovingGuide(folder, kafka.kafka(), jofka.kafka());
            fill(kafka.kafka());
            moveThere(guide, kafka.kafka(), jofka.kafka());
            moveBack(guide, kafka.kafka(), jofka.kafka());
        }
    }

    private static void moveThere(MovingGuide guide, String kafka, String jofka) throws Exception {
        try (KafkaProgram mirror = guide.startMirrorMaker("mirror-maker-there")) {
            configure(kafka, "retention.ms", "200000000");
            awaitCopy(mirror, kafka, jofka, "200000000");
            try (KafkaProducer<String, String> producer = transactional(kafka)) {
                producer.beginTransaction();
                send(producer, "orders", 2, "open", 1, System.currentTimeMillis());
                isRefused(guide.runSwitch("kafka", "jofka"), "orders-0 has an open transaction");
                producer.abortTransaction();
            }
            consume(kafka, 3);
            isRefused(guide.switchWhenCopied("kafka", "jofka"), "Group billing has not read offset 3 of orders-0");
            consume(kafka, Integer.MAX_VALUE);
            assertThat(guide.switchWhenCopied("kafka", "jofka").orFail(), containsString("Switched."));
            assertThat(faults(mirror), empty());
        }
        assertThat(texts(read(jofka, "nobody")), is(texts(read(kafka, "nobody"))));
        assertThat(read(jofka, "nobody"), hasSize(COMMITTED));
        isRefused(guide.runSwitch("kafka", "jofka"), "does not copy from kafka to jofka");
        resumesExactly(jofka, "new");
    }

    private static void moveBack(MovingGuide guide, String kafka, String jofka) throws Exception {
        isRefused(guide.runSwitch("jofka", "kafka"), "MirrorMaker has not read");
        configure(jofka, "durability", "forced");
        configure(jofka, "retention.ms", "300000000");
        try (KafkaProducer<String, String> producer = transactional(jofka)) {
            producer.beginTransaction();
            send(producer, "orders", 2, "aborted-in-jofka", BATCH, System.currentTimeMillis());
            producer.abortTransaction();
        }
        try (KafkaProgram mirror = guide.startMirrorMaker("mirror-maker-back")) {
            awaitCopy(mirror, jofka, kafka, "300000000");
            assertThat(guide.switchWhenCopied("jofka", "kafka").orFail(), containsString("Switched."));
            assertThat(faults(mirror), empty());
        }
        assertThat(texts(read(kafka, "nobody")), is(texts(read(jofka, "nobody"))));
        assertThat(read(kafka, "nobody"), hasSize(COMMITTED + 2 * BATCH));
        resumesExactly(kafka, "back");
    }

    /** The orders end with an aborted transaction, and one partition of the prices stays empty. */
    private static void fill(String at) throws Exception {
        Map<String, String> compacted =
                Map.of("cleanup.policy", "compact", "segment.ms", "60000", "min.cleanable.dirty.ratio", "0.01");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", at))) {
            admin.createTopics(List.of(
                            new NewTopic("orders", 2, (short) 1),
                            new NewTopic("prices", 2, (short) 1).configs(compacted)))
                    .all()
                    .get();
        }
        long now = System.currentTimeMillis();
        try (KafkaProducer<String, String> producer = transactional(at)) {
            for (int i = 0; i < TRANSACTIONS; i++) {
                producer.beginTransaction();
                send(producer, "orders", 2, (i % 2 == 0 ? "paid" : "aborted") + i, BATCH, now);
                if (i % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        try (KafkaProducer<String, String> producer = producer(Map.of("bootstrap.servers", at))) {
            long earlier = now - Duration.ofMinutes(5).toMillis();
            send(producer, "prices", 1, "price", BATCH, earlier);
            send(producer, "prices", 1, "price", BATCH, earlier + 1);
            send(producer, "prices", 1, "next-segment", 1, now);
        }
        Await.until(
                DEADLINE,
                "Kafka has compacted the prices",
                () -> read(at, "nobody").size() == COMMITTED);
    }

    private static void isRefused(Commands.Result result, String reason) {
        assertThat(result.err(), containsString(reason));
        assertThat(result.exit(), is(1));
    }

    /** After the move, the group gets what is produced from then on, and nothing else. */
    private static void resumesExactly(String at, String name) throws Exception {
        List<String> keys = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer(Map.of("bootstrap.servers", at))) {
            for (String topic : List.of("orders", "prices")) {
                keys.addAll(send(producer, topic, 2, name + "-" + topic, BATCH, System.currentTimeMillis()));
            }
        }
        assertThat(
                consume(at, Integer.MAX_VALUE).stream().map(ConsumerRecord::key).toList(),
                containsInAnyOrder(keys.toArray(String[]::new)));
    }

    private static void awaitCopy(KafkaProgram mirror, String source, String target, String retention) {
        List<String> records = texts(read(source, "nobody"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", target))) {
            Await.until(
                    DEADLINE,
                    () -> "records and configurations are copied\n" + faults(mirror) + "\n" + mirror.tail(),
                    () -> hasTopics(admin, retention)
                            && texts(read(target, "nobody")).containsAll(records));
        }
    }

    private static boolean hasTopics(Admin admin, String retention) {
        try {
            return admin.listTopics().names().get().containsAll(List.of("orders", "prices"))
                    && admin.describeConfigs(List.of(ORDERS)).all().get().values().stream()
                            .anyMatch(config ->
                                    retention.equals(config.get("retention.ms").value()));
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void configure(String at, String key, String value) throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", at))) {
            admin.incrementalAlterConfigs(Map.of(ORDERS, List.of(set))).all().get();
        }
    }

    /**
     * Errors, and what MirrorMaker itself could not do, which it only warns of. Harmless are the other warnings: that plugins have
     * manifests, that metadata of a topic that was just made is missing, that a worker's close timed out.
     */
    private static List<String> faults(KafkaProgram mirror) {
        return mirror.lines().stream()
                .filter(line -> line.contains("] ERROR ")
                        || (line.contains("] WARN ") && line.contains("(org.apache.kafka.connect.mirror.")))
                .toList();
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static KafkaProducer<String, String> transactional(String at) {
        KafkaProducer<String, String> producer = producer(
                Map.of("bootstrap.servers", at, "transactional.id", "shop", "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        return producer;
    }

    /** Returns the keys, once the records are stored. */
    private static List<String> send(
            KafkaProducer<String, String> producer, String topic, int partitions, String name, int count, long time)
            throws Exception {
        List<String> keys =
                IntStream.range(0, count).mapToObj(i -> name + "-" + i).toList();
        NumberedRecords.await(IntStream.range(0, count)
                .mapToObj(i -> {
                    var record = new ProducerRecord<>(topic, i % partitions, time, keys.get(i), "value " + i);
                    record.headers().add("number", Integer.toString(i).getBytes(UTF_8));
                    return producer.send(record);
                })
                .toList());
        return keys;
    }

    private static KafkaConsumer<String, String> consumer(String at, String group) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", at,
                        "group.id", group,
                        "isolation.level", "read_committed",
                        "auto.offset.reset", "earliest",
                        "fetch.max.wait.ms", "50",
                        "enable.auto.commit", "false",
                        "allow.auto.create.topics", "false"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    /** The committed records that the group has not read, in the order of their partitions. */
    private static List<ConsumerRecord<String, String>> read(String at, String group) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(at, group)) {
            consumer.assign(PARTITIONS);
            Map<TopicPartition, Long> ends = consumer.endOffsets(PARTITIONS);
            Await.until(DEADLINE, "the end of the topics at " + at, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        records.sort(Comparator.comparing(record -> record.topic() + record.partition()));
        return records;
    }

    /** Commits right after the last record that it takes, so markers and aborted records still count as lag. */
    private static List<ConsumerRecord<String, String>> consume(String at, int limit) {
        List<ConsumerRecord<String, String>> records =
                read(at, GROUP).stream().limit(limit).toList();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        records.forEach(record -> offsets.put(
                new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1)));
        try (KafkaConsumer<String, String> consumer = consumer(at, GROUP)) {
            consumer.commitSync(offsets);
        }
        return records;
    }

    /** All that must arrive with the records. */
    private static List<String> texts(List<ConsumerRecord<String, String>> records) {
        return records.stream()
                .map(record -> record.topic() + "-" + record.partition() + " " + record.timestamp() + " " + record.key()
                        + "=" + record.value() + " "
                        + new String(record.headers().lastHeader("number").value(), UTF_8))
                .toList();
    }
}
