package io.jofka.tests.links;

import io.jofka.tests.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A Kafka or Jofka cluster as Kafka's clients see it. */
final class Site implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofMinutes(3);

    final Map<String, Object> settings;
    final Admin admin;

    Site(String bootstrap, Map<String, String> login) {
        settings = new HashMap<>(login);
        settings.put("bootstrap.servers", bootstrap);
        admin = Admin.create(settings);
    }

    static <T> T get(Future<T> result) {
        try {
            return result.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Writes the file with which a link reaches this cluster. */
    void saveConnection(Path directory, String link) throws IOException {
        Files.createDirectories(directory);
        Files.write(
                directory.resolve(link + ".properties"),
                settings.entrySet().stream()
                        .map(one -> one.getKey() + "=" + one.getValue())
                        .toList());
    }

    Map<String, Object> with(Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(more);
        return all;
    }

    void createTopic(String name, int partitions, Map<String, String> configs) {
        get(admin.createTopics(List.of(new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(configs)))
                .all());
    }

    KafkaProducer<String, String> producer(Map<String, ?> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    KafkaProducer<String, String> transactional(String id) {
        KafkaProducer<String, String> producer =
                producer(Map.of("transactional.id", id, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        return producer;
    }

    /** Sends each value to partition 0 in a batch of its own. */
    static void send(KafkaProducer<String, String> producer, String topic, String... values) {
        for (String value : values) {
            get(producer.send(new ProducerRecord<>(topic, 0, value, value)));
        }
    }

    void produce(String topic, String... values) {
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            send(producer, topic, values);
        }
    }

    KafkaConsumer<String, String> consumer(Map<String, ?> more) {
        Map<String, Object> all = with(Map.of(
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", "50",
                "enable.auto.commit", "false",
                "allow.auto.create.topics", "false"));
        all.putAll(more);
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** The committed records up to the last stable offsets, in the order of their partitions. */
    List<ConsumerRecord<String, String>> records(String topic) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(Map.of())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(one -> new TopicPartition(topic, one.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Await.until(DEADLINE, "the end of " + topic, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        records.sort(Comparator.comparingInt(ConsumerRecord::partition));
        return records;
    }

    /** Such as {@code 3=paid}: the offset and the value of each committed record. */
    List<String> read(String topic) {
        return records(topic).stream()
                .map(record -> record.offset() + "=" + record.value())
                .toList();
    }

    long offset(String topic, OffsetSpec spec) {
        TopicPartition first = new TopicPartition(topic, 0);
        return get(admin.listOffsets(Map.of(first, spec)).partitionResult(first))
                .offset();
    }

    /** Waits until no transaction is open in a partition. The markers are written after the producer has got its response. */
    void awaitStable(String topic, int partition) {
        TopicPartition id = new TopicPartition(topic, partition);
        Await.until(
                DEADLINE,
                "the transactions in " + id + " have ended",
                () -> end(id, IsolationLevel.READ_COMMITTED) == end(id, IsolationLevel.READ_UNCOMMITTED));
    }

    private long end(TopicPartition id, IsolationLevel level) {
        return get(admin.listOffsets(Map.of(id, OffsetSpec.latest()), new ListOffsetsOptions(level))
                        .partitionResult(id))
                .offset();
    }

    void commit(String group, String topic, long offset) {
        get(admin.alterConsumerGroupOffsets(
                        group,
                        Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset, Optional.of(7), "note")))
                .all());
    }

    Optional<OffsetAndMetadata> committed(String group, String topic) {
        return Optional.ofNullable(get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .get(new TopicPartition(topic, 0)));
    }

    @Override
    public void close() {
        admin.close();
    }
}
