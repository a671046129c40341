package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.Killable;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import io.jofka.tests.kafka.RawConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's share consumer, unchanged. */
class ShareConsumerIT {
    static final int MAX_POLL_RECORDS = 10;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("share").withProperty("jofka.groups.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Subscribes to the topic that has the name of the queue. */
    static KafkaShareConsumer<String, String> consumer(String bootstrap, String queue) {
        KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "group.id",
                        queue,
                        "share.acknowledgement.mode",
                        "explicit",
                        "max.poll.records",
                        MAX_POLL_RECORDS),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(queue));
        return consumer;
    }

    static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> consumer) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Await.until(TestQueue.DEADLINE, "records", () -> {
            consumer.poll(Duration.ofMillis(500)).forEach(records::add);
            return !records.isEmpty();
        });
        return records;
    }

    @Test
    void aConsumerSharesAQueueWithRestWorkers() {
        TestQueue queue = TestQueue.create(node.api(), "shared", 1, "'queue.backoff.ms':100");
        queue.produce(5, i -> "{'value':'" + i + "'" + (i == 4 ? ",'delayMs':3600000}" : "}"));
        assertThat(TestQueue.valuesOf(queue.receive(1)), contains("0"));
        try (KafkaShareConsumer<String, String> consumer = consumer(node.kafka(), "shared")) {
            List<ConsumerRecord<String, String>> records = poll(consumer);
            assertThat(records.stream().map(ConsumerRecord::value).toList(), contains("1", "2", "3"));
            consumer.acknowledge(records.get(0), AcknowledgeType.ACCEPT);
            consumer.acknowledge(records.get(1), AcknowledgeType.REJECT);
            consumer.acknowledge(records.get(2), AcknowledgeType.RELEASE);
            assertThat(consumer.commitSync().values(), contains(Optional.empty()));
            assertThat(poll(consumer).getFirst().deliveryCount(), is(Optional.of((short) 2)));
            assertThat(node.api().delete("/queues/shared").problem(), is("non-empty-group"));
        }
        assertThat(
                "released by the close",
                queue.receive(1).getFirst().path("deliveryCount").asInt(),
                is(3));
        assertThat(TestQueue.valuesOf(queue.peek("dead")), contains("2"));
    }

    @Test
    void theFirstHeartbeatAssignsAndNoLaterRecordIsSkipped() {
        node.api().createTopic("latest", 2, Map.of());
        TestQueue queue = new TestQueue(node.api(), "latest");
        queue.produce(1, _ -> "{'value':'before'}");
        try (RawConnection connection = new RawConnection(node.kafka())) {
            JsonNode joined = connection.call(
                    ApiKeys.SHARE_GROUP_HEARTBEAT,
                    "{groupId: \"latest\", memberId: \"m\", subscribedTopicNames: [\"latest\"]}");
            assertThat(
                    joined.toString(),
                    joined.at("/assignment/topicPartitions/0/partitions").size(),
                    is(2));
        }
        queue.produce(1, _ -> "{'value':'after'}");
        try (KafkaShareConsumer<String, String> consumer = consumer(node.kafka(), "latest")) {
            assertThat(poll(consumer).stream().map(ConsumerRecord::value).toList(), contains("after"));
        }
    }

    @Test
    void aWrongSubscriptionDoesNotChangeTopicsThatWereNamed() {
        TestQueue queue = TestQueue.create(node.api(), "named", 1, "");
        try (RawConnection connection = new RawConnection(node.kafka())) {
            JsonNode refused = connection.call(
                    ApiKeys.SHARE_GROUP_HEARTBEAT,
                    "{groupId: \"named\", memberId: \"m\", subscribedTopicNames: [\"typo\"]}");
            assertThat(refused.path("errorCode").shortValue(), is(Errors.INVALID_REQUEST.code()));
        }
        assertThat(queue.describe().path("topics").size(), is(1));
    }

    /** Small batches are copied into the response, large ones are sent from their files, and distant ones are joined. */
    @ParameterizedTest
    @ValueSource(ints = {10, 900, 30_000})
    void batchesOfEverySizeArriveWithTheirFirstDelivery(int size) {
        TestQueue queue = TestQueue.create(node.api(), "sized-" + size, 12, "");
        for (int batch = 0; batch < 12; batch++) {
            String delay = batch % 4 == 3 ? ",'delayMs':3600000}" : "}";
            queue.produce(12, i -> "{'partition':" + i + ",'value':'" + "x".repeat(size) + "'" + delay);
        }
        try (var consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", node.kafka(), "group.id", queue.name()),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of(queue.name()));
            List<String> got = new ArrayList<>();
            while (got.size() < 108) {
                poll(consumer)
                        .forEach(record -> got.add(record.value().length() + " #"
                                + record.deliveryCount().orElseThrow()));
            }
            assertThat(got, is(Collections.nCopies(108, size + " #1")));
        }
    }

    @Test
    void deletingTheGroupKeepsItsConfiguration() throws Exception {
        TestQueue queue = TestQueue.create(node.api(), "again", 1, "");
        queue.produce(1);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            admin.deleteShareGroups(List.of("again")).all().get();
        }
        try (KafkaShareConsumer<String, String> consumer = consumer(node.kafka(), "again")) {
            assertThat(poll(consumer).getFirst().value(), is("0"));
        }
    }

    @Test
    void aNewSessionAfterARestartGivesBackWhatTheOldOneHeld() {
        try (TestCluster cluster = Killable.single("share-restart", "jofka.groups.partitions", "1")) {
            TestNode first = cluster.node(1);
            TestQueue.create(first.api(), "held", 1, "'share.record.lock.duration.ms':600000")
                    .produce(1);
            try (KafkaShareConsumer<String, String> consumer = consumer(first.kafka(), "held")) {
                ConsumerRecord<String, String> running = poll(consumer).getFirst();
                first.kill();
                cluster.start(1);
                consumer.acknowledge(running, AcknowledgeType.ACCEPT);
                assertThat(poll(consumer).getFirst().deliveryCount(), is(Optional.of((short) 1)));
                consumer.close(Duration.ofSeconds(1));
            }
        }
    }
}
