package io.jofka.tests.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes, each killed once while a producer commits and aborts transactions over all partitions of a topic. */
@Tag("cluster")
class TransactionFailoverIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final int PARTITIONS = 6;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final TestCluster cluster = SHARED.get();
    private final Set<Integer> committed = new ConcurrentSkipListSet<>();
    private final Set<Integer> aborted = new ConcurrentSkipListSet<>();

    private static KafkaProducer<String, String> producer(String bootstrap) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "transactional.id", "transfers", "max.block.ms", 60_000),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /** The client overcomes the loss of a node by itself, so any exception is a failure. */
    private void produce(Background load) {
        try (KafkaProducer<String, String> producer = producer(cluster.bootstrap())) {
            for (int number = 0; load.running(); number++) {
                transact(producer, number);
            }
        }
    }

    private void transact(KafkaProducer<String, String> producer, int number) {
        producer.beginTransaction();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            var _ = producer.send(new ProducerRecord<>("transfers", partition, null, Integer.toString(number)));
        }
        // aborted records must reach the log, and the client must not end the transaction ahead of them
        // (docs/use/kafka.md)
        producer.flush();
        if (number % 5 == 0) {
            producer.abortTransaction();
            aborted.add(number);
            return;
        }
        producer.commitTransaction();
        committed.add(number);
    }

    /** The number of partitions in which committed readers see each transaction. */
    private static Map<Integer, Integer> read(String bootstrap) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition("transfers", partition))
                .toList();
        Map<Integer, Integer> seen = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Await.until(DEADLINE, "the reader reaches " + ends, () -> {
                for (ConsumerRecord<String, String> one : consumer.poll(Duration.ofMillis(100))) {
                    seen.merge(Integer.valueOf(one.value()), 1, Integer::sum);
                }
                return partitions.stream().allMatch(one -> consumer.position(one) >= ends.getOrDefault(one, 0L));
            });
        }
        return seen;
    }

    @Test
    void transactionsStayWholeWhileNodesAreKilled() throws Exception {
        try (Background load = new Background()) {
            cluster.createTopic("transfers", PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            load.start("producer", () -> produce(load));
            for (int node : cluster.ids()) {
                int before = committed.size();
                load.await(DEADLINE, () -> "more transactions", () -> committed.size() > before + 20);
                cluster.process(node).kill();
                int during = committed.size();
                load.await(DEADLINE, () -> "transactions without node " + node, () -> committed.size() > during + 20);
                load.slowWhile(() -> cluster.start(node));
                cluster.awaitInSync("transfers", 3);
                cluster.awaitInSync("__transaction_state", 3);
            }
            load.finish();
            // a commit is acknowledged before its markers are written
            Await.until(
                    DEADLINE,
                    "the last transaction is visible",
                    () -> read(cluster.bootstrap()).getOrDefault(Collections.max(committed), 0) >= PARTITIONS);
            Map<Integer, Integer> seen = read(cluster.bootstrap());
            System.out.println(committed.size() + " committed, " + aborted.size() + " aborted");
            assertThat(committed.size(), greaterThan(100));
            assertThat("in all partitions, once", seen.values(), everyItem(is(PARTITIONS)));
            assertThat(seen.keySet(), hasItems(committed.toArray(Integer[]::new)));
            assertThat(seen.keySet(), everyItem(not(in(aborted))));
        }
    }

    /** Clients that keep their epoch have to repeat the request over a new connection. */
    @Test
    void openTransactionIsCommittedByTheNextCoordinator() throws Exception {

        cluster.createTopic("transfers", PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        try (KafkaProducer<String, String> producer = producer(cluster.bootstrap())) {
            transact(producer, 1);
            cluster.awaitInSync("__transaction_state", 3);
            producer.beginTransaction();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                var _ = producer.send(new ProducerRecord<>("transfers", partition, null, "2"));
            }
            producer.flush();
            int coordinator = cluster.coordinator("/transactions/transfers");
            cluster.process(coordinator).kill();
            producer.commitTransaction();
            Await.until(
                    DEADLINE,
                    "the transaction to be visible",
                    () -> read(cluster.bootstrap()).equals(Map.of(1, PARTITIONS, 2, PARTITIONS)));
            cluster.start(coordinator);
        }
    }

    @Test
    void openTransactionIsCommittedAfterARestartOfAllNodes() throws Exception {

        cluster.createTopic("transfers", PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        try (KafkaProducer<String, String> producer = producer(cluster.bootstrap())) {
            producer.beginTransaction();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                var _ = producer.send(new ProducerRecord<>("transfers", partition, null, "1"));
            }
            producer.flush();
            cluster.killAll();
            cluster.startAll();
            producer.commitTransaction();
            transact(producer, 2);
            Await.until(
                    DEADLINE,
                    "both transactions to be visible",
                    () -> read(cluster.bootstrap()).equals(Map.of(1, PARTITIONS, 2, PARTITIONS)));
        }
    }
}
