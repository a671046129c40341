package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.KafkaJs;
import io.jofka.tests.Killable;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups of Java consumers of every protocol on one node: sharing, joining late, leaving, commits over a restart. */
class GroupsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int PARTITIONS = 12;
    private static final int RECORDS = 3_000;

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        cluster = Killable.single("groups");
        node = cluster.node(1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void create(String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
    }

    private static KafkaProducer<byte[], byte[]> producer() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", node.kafka()), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static void produce(KafkaProducer<byte[], byte[]> producer, String topic, int records) {
        for (int i = 0; i < records; i++) {
            var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, new byte[10]));
        }
        producer.flush();
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "Range", "Sticky", "CooperativeSticky"})
    void membersShareAndEveryRecordIsReadOnceWhileTheyComeAndGo(String protocol) throws Exception {
        String topic = "shared-" + protocol;
        create(topic);
        Queue<String> seen = Member.nothingSeen();
        Map<String, Object> config = Member.config(node.kafka(), "g-" + protocol, protocol);
        try (KafkaProducer<byte[], byte[]> producer = producer();
                Member first = new Member("first", config, topic, seen)) {
            long alone = Member.awaitShared(DEADLINE, PARTITIONS, first);
            produce(producer, topic, RECORDS);
            try (Member second = new Member("second", config, topic, seen)) {
                long two = Member.awaitShared(DEADLINE, PARTITIONS, first, second);
                produce(producer, topic, RECORDS);
                try (Member third = new Member("third", config, topic, seen)) {
                    long three = Member.awaitShared(DEADLINE, PARTITIONS, first, second, third);
                    produce(producer, topic, RECORDS);
                    System.out.println(
                            "rebalance ms, " + protocol + ": first " + alone + ", second " + two + ", third " + three);
                }
                Member.awaitShared(DEADLINE, PARTITIONS, first, second);
                produce(producer, topic, RECORDS);
                Await.until(DEADLINE, () -> "all records, not " + seen.size(), () -> seen.size() >= 4 * RECORDS);
            }
        }
        assertThat("each once", new HashSet<>(seen), hasSize(seen.size()));
        assertThat(seen, hasSize(4 * RECORDS));
    }

    @Test
    void twoMembersOfKafkajsReadATopicAndDeleteTheirGroup() throws Exception {
        create("js");
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            produce(producer, "js", RECORDS);
        }
        JsonNode seen = KafkaJs.run("group.js", node.kafka(), "js", "js-group", Integer.toString(RECORDS));
        System.out.println("kafkajs: " + seen);
        assertThat(seen.get("distinct").asInt(), is(RECORDS));
        assertThat(seen.get("partitions").get(0).asInt(), is(PARTITIONS / 2));
        assertThat(seen.get("committed").asInt(), is(RECORDS));
        assertThat(seen.get("state").asText(), is("Empty"));
        assertThat(seen.get("listed").asBoolean() && seen.get("deleted").asBoolean(), is(true));
    }

    @Test
    void kcatReadsAsAGroupAndGoesOnWhereItStopped() throws Exception {
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is not installed: its test is skipped");
        create("kcat");
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            produce(producer, "kcat", RECORDS);
            assertThat(kcat(RECORDS), hasSize(RECORDS));
            produce(producer, "kcat", 60);
            assertThat(kcat(60), hasSize(60));
        }
    }

    /** So many records as kcat reads them in the group. */
    private static List<String> kcat(int records) {
        List<String> command = List.of(
                "kcat",
                "-b",
                node.kafka(),
                "-q",
                "-c",
                Integer.toString(records),
                "-f",
                "%p:%o\\n",
                "-X",
                "auto.offset.reset=earliest",
                "-G",
                "kcat-group",
                "kcat");
        return Commands.run(DEADLINE, command).orFail().lines().toList();
    }

    @Test
    void committedOffsetsAreThereAfterARestart() throws Exception {
        create("kept");
        TopicPartition partition = new TopicPartition("kept", 3);
        Map<String, Object> config = Member.config(node.kafka(), "keeper", "Range");
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(42, "why")));
        }
        node.kill();
        cluster.start(1);
        node = cluster.node(1);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            var offsets = admin.listConsumerGroupOffsets("keeper")
                    .partitionsToOffsetAndMetadata()
                    .get();
            assertThat(offsets, is(Map.of(partition, new OffsetAndMetadata(42, "why"))));
        }
    }
}
