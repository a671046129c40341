package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.kafka.RawConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Kafka's share consumer, unchanged. */
class ShareConsumerIT {
    @SuppressWarnings("NullAway.Init")
    private static NodeProcess node;

    @BeforeAll
    static void start() {
        node = NodeProcess.start(NodeOptions.fresh("share").withProperty("jofka.groups.partitions", "1"));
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
                        "10"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(queue));
        return consumer;
    }

    private static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> consumer) {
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
        assertThat(TestQueue.values(queue.receive(1)), contains("0"));
        try (KafkaShareConsumer<String, String> consumer = consumer(node.kafka(), "shared")) {
            List<ConsumerRecord<String, String>> records = poll(consumer);
            assertThat(records.stream().map(ConsumerRecord::value).toList(), contains("1", "2", "3"));
            consumer.acknowledge(records.get(0), AcknowledgeType.ACCEPT);
            consumer.acknowledge(records.get(1), AcknowledgeType.REJECT);
            consumer.acknowledge(records.get(2), AcknowledgeType.RELEASE);
            assertThat(consumer.commitSync().values(), contains(Optional.empty()));
            assertThat(poll(consumer).getFirst().deliveryCount(), is(Optional.of((short) 2)));
            assertThat(node.api().delete("/queues/shared").problem(), is("NON_EMPTY_GROUP"));
        }
        assertThat(
                "released by the close",
                queue.receive(1).getFirst().path("deliveryCount").asInt(),
                is(3));
        assertThat(TestQueue.values(queue.peek("dead")), contains("2"));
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
}
