package io.jofka.tests.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A program copies a topic in transactions, with the offsets that it has read. It also fails itself after each fault. */
public final class CopyClient extends FailoverClient {
    private static final int PARTITIONS = 3;
    private static final int COPIES = 2;

    /** Outlasts the writer, which is the load. */
    private final Background copier = new Background();

    /** Makes the program fail within its next transaction. */
    private final AtomicBoolean fails = new AtomicBoolean();

    private final AtomicInteger transactions = new AtomicInteger();
    private final AtomicInteger restarts = new AtomicInteger();
    private final Set<Integer> written = ConcurrentHashMap.newKeySet();

    public CopyClient(TestCluster cluster) {
        super(cluster);
    }

    private static KafkaConsumer<String, String> consumer(String bootstrap, Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(more);
        all.put("bootstrap.servers", bootstrap);
        all.put("isolation.level", "read_committed");
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** The failure of the program that the test asks for. */
    private static final class PlannedFailure extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private void write() throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = NumberedRecords.producer(cluster.bootstrap(), "all")) {
            for (int i = 0; nextStep(); i++) {
                sent.add(producer.send(new ProducerRecord<>("in", i % PARTITIONS, null, Integer.toString(i))));
                written.add(i);
            }
        }
        NumberedRecords.await(sent);
    }

    private void copy() {
        String bootstrap = cluster.bootstrap();
        while (copier.running()) {
            try (KafkaProducer<String, String> producer = KafkaTransactionsClient.producer(bootstrap, "copier");
                    KafkaConsumer<String, String> consumer = consumer(
                            bootstrap,
                            Map.of(
                                    "group.id",
                                    "copier",
                                    "auto.offset.reset",
                                    "earliest",
                                    "enable.auto.commit",
                                    false,
                                    "session.timeout.ms",
                                    10_000))) {
                producer.initTransactions();
                consumer.subscribe(List.of("in"));
                while (copier.running()) {
                    ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(200));
                    if (!records.isEmpty()) {
                        transact(producer, consumer, records);
                        transactions.incrementAndGet();
                    }
                }
            } catch (PlannedFailure | CommitFailedException failure) {
                // the second means that its session has expired; it starts again, as a program would
                restarts.incrementAndGet();
            }
        }
    }

    private void transact(
            KafkaProducer<String, String> producer,
            KafkaConsumer<String, String> consumer,
            ConsumerRecords<String, String> records) {
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        producer.beginTransaction();
        for (ConsumerRecord<String, String> one : records) {
            var _ = producer.send(new ProducerRecord<>("out", one.partition(), null, one.value()));
            next.put(new TopicPartition("in", one.partition()), new OffsetAndMetadata(one.offset() + 1));
        }
        producer.sendOffsetsToTransaction(next, consumer.groupMetadata());
        if (fails.getAndSet(false)) {
            throw new PlannedFailure();
        }
        producer.commitTransaction();
    }

    private static List<Integer> copies(String bootstrap) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition("out", partition))
                .toList();
        List<Integer> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(bootstrap, Map.of("max.poll.records", 100_000))) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Await.until(DEADLINE, "the reader reaches " + ends, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(one -> values.add(Integer.valueOf(one.value())));
                return partitions.stream().allMatch(one -> consumer.position(one) >= ends.getOrDefault(one, 0L));
            });
        }
        return values;
    }

    @Override
    public void start() {
        createTopics(PARTITIONS, "in", "out");
        work.start("writer", this::write);
        copier.start("copier", this::copy);
        awaitProgress();
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(leader("out"), coordinator("/groups/copier"), coordinator("/transactions/copier"));
    }

    @Override
    public void afterFault(int survivor) {
        fails.set(true);
        awaitProgress();
    }

    @Override
    protected void awaitProgress() {
        int before = transactions.get();
        copier.await(DEADLINE, () -> "more copies", () -> transactions.get() >= before + COPIES);
    }

    @Override
    public void check() {
        work.finish();
        copier.await(
                DEADLINE,
                () -> "all records to be copied",
                () -> new HashSet<>(copies(cluster.bootstrap())).containsAll(written));
        copier.finish();
        List<Integer> copied = copies(cluster.bootstrap());
        System.out.println(copied.size() + " records in " + transactions + " transactions, " + restarts + " restarts");
        assertThat("each once", copied.size(), is(new HashSet<>(copied).size()));
    }

    @Override
    public void close() {
        try (copier) {
            super.close();
        }
    }
}
