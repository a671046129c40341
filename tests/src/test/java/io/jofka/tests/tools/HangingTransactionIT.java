package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka's own tool finds and ends a transaction whose coordinator has lost it. */
@Tag("extended")
class HangingTransactionIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String FIND = "kafka-transactions find-hanging --broker-id 1 --max-transaction-timeout 0";
    private static final String ABORT = "kafka-transactions abort --topic orders --partition 0 --start-offset 0";

    private static KafkaProducer<String, String> producer(TestNode node, String id) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", node.kafka(), "transactional.id", id),
                new StringSerializer(),
                new StringSerializer());
    }

    private static long stableOffset(Admin admin) {
        return admin.listOffsets(
                        Map.of(ORDERS, OffsetSpec.latest()), new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .partitionResult(ORDERS)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .offset();
    }

    @Test
    void operatorEndsATransactionThatItsCoordinatorHasLost() throws Exception {
        assumeTrue(KafkaProgram.isThere(), "Kafka's tools are not there (tests/bench/prepare): they are not run");
        try (TestNode node = TestNode.start("hanging");
                KafkaTools tools = new KafkaTools(node.kafka());
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
            node.api().createTopic("orders", 1, Map.of());
            KafkaProducer<String, String> lost = producer(node, "lost");
            lost.initTransactions();
            lost.beginTransaction();
            lost.send(new ProducerRecord<>("orders", "open")).get();

            assertThat(KafkaTools.rows(tools.run(FIND), "orders"), is(empty()));
            assertThat(tools.refuse(ABORT), containsString("transactional operation in an invalid state"));
            assertThat("the transaction is whole", stableOffset(admin), is(0L));

            admin.deleteTopics(List.of("__transaction_state")).all().get();
            lost.close(Duration.ZERO);
            assertThat(KafkaTools.rows(tools.run(FIND), "orders"), contains(hasItems("0", "orders")));
            tools.run(ABORT);
            assertThat("readers go on", stableOffset(admin), is(2L));
            assertThat(KafkaTools.rows(tools.run(FIND), "orders"), is(empty()));

            try (KafkaProducer<String, String> next = producer(node, "lost")) {
                next.initTransactions();
                next.beginTransaction();
                next.send(new ProducerRecord<>("orders", "next")).get();
                next.commitTransaction();
            }
            Await.until(Duration.ofSeconds(20), "the next transaction", () -> stableOffset(admin) == 4);
        }
    }
}
