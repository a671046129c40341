package io.jofka.tests.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.Await;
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

/** A Java producer commits and aborts transactions over all partitions of a topic. Each is visible as a whole or not at all. */
public final class KafkaTransactionsClient extends FailoverClient {
    static final int PARTITIONS = 6;

    /** The name of the topic and the transactional id. */
    private static final String NAME = "payments";

    private final Set<Integer> committed = new ConcurrentSkipListSet<>();
    private final Set<Integer> aborted = new ConcurrentSkipListSet<>();

    public KafkaTransactionsClient(TestCluster cluster) {
        super(cluster);
    }

    static KafkaProducer<String, String> producer(String bootstrap, String id) {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers", bootstrap,
                        "transactional.id", id,
                        "max.block.ms", TIMEOUT_MS,
                        "delivery.timeout.ms", TIMEOUT_MS,
                        "transaction.timeout.ms", TIMEOUT_MS),
                new StringSerializer(),
                new StringSerializer());
    }

    /** Begins a transaction and writes its number to all partitions. */
    static void begin(KafkaProducer<String, String> producer, String topic, int number) {
        producer.beginTransaction();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            var _ = producer.send(new ProducerRecord<>(topic, partition, null, Integer.toString(number)));
        }
        // aborted records must reach the log, and the client must not end the transaction ahead of them
        // (docs/use/kafka.md)
        producer.flush();
    }

    /** The client overcomes the loss of a node by itself, so any exception is a failure. */
    private void produce() {
        try (KafkaProducer<String, String> producer = producer(cluster.bootstrap(), NAME)) {
            producer.initTransactions();
            for (int number = 0; nextStep(); number++) {
                begin(producer, NAME, number);
                if (number % 5 == 0) {
                    producer.abortTransaction();
                    aborted.add(number);
                } else {
                    producer.commitTransaction();
                    committed.add(number);
                }
            }
        }
    }

    /** The number of partitions in which committed readers see each transaction. */
    static Map<Integer, Integer> read(String bootstrap, String topic) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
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

    @Override
    public void start() {
        createTopics(PARTITIONS, NAME);
        work.start("producer", this::produce);
        awaitProgress();
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(leader(NAME), coordinator("/transactions/" + NAME));
    }

    @Override
    protected void awaitProgress() {
        awaitMore("transactions", 3, committed::size);
    }

    @Override
    public void check() {
        setFast(true);
        work.await(DEADLINE, () -> "over 100 transactions", () -> committed.size() > 100);
        work.finish();
        // a commit is acknowledged before its markers are written
        Await.until(
                DEADLINE,
                "the last transaction is visible",
                () -> read(cluster.bootstrap(), NAME).getOrDefault(Collections.max(committed), 0) >= PARTITIONS);
        Map<Integer, Integer> seen = read(cluster.bootstrap(), NAME);
        System.out.println(committed.size() + " committed, " + aborted.size() + " aborted");
        assertThat("in all partitions, once", seen.values(), everyItem(is(PARTITIONS)));
        assertThat(seen.keySet(), hasItems(committed.toArray(Integer[]::new)));
        assertThat(seen.keySet(), everyItem(not(in(aborted))));
    }
}
