package io.jofka.tests.product.clients;

import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.SeenRecord;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's Java clients. Their own timeouts are longer than any fault, so that they do all retries themselves. */
public final class KafkaClients {
    private static final int TIMEOUT_MS = 300_000;

    private KafkaClients() {}

    static Map<String, Object> config(World world, String user, Map<String, Object> more) {
        // the Kafka protocol cannot ask a node to catch up with the metadata
        if (world.site().hasNetworkFault()) {
            world.site().heal();
        }
        awaitMetadata(world);
        Map<String, Object> config = new HashMap<>(more);
        config.put("bootstrap.servers", world.site().kafkaAddresses());
        config.put("security.protocol", "SASL_PLAINTEXT");
        config.put("sasl.mechanism", "SCRAM-SHA-256");
        config.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + Site.PASSWORD + "\";");
        config.put("enable.metrics.push", false);
        config.put("metric.reporters", "");
        config.put("retry.backoff.ms", 20);
        config.put("retry.backoff.max.ms", 200);
        config.put("reconnect.backoff.max.ms", 200);
        config.put("request.timeout.ms", 5_000);
        return config;
    }

    public static void awaitMetadata(World world) {
        world.site().reachableNodes().forEach(_ -> world.api().get("/nodes"));
    }

    static KafkaProducer<String, String> producer(World world, Map<String, Object> more) {
        Map<String, Object> config = config(world, Site.ADMIN, more);
        config.putAll(Map.of("delivery.timeout.ms", TIMEOUT_MS, "max.block.ms", TIMEOUT_MS, "linger.ms", 0));
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    /** Passes a new consumer of committed records to a program. */
    public static <T> T consume(
            World world, String user, Map<String, Object> more, Function<KafkaConsumer<String, String>, T> program) {
        Map<String, Object> config = config(world, user, more);
        config.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                20,
                "default.api.timeout.ms",
                TIMEOUT_MS));
        return world.site().await("Kafka's consumer", () -> {
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                return program.apply(consumer);
            }
        });
    }

    public static List<TopicPartition> partitions(TopicFacts topic) {
        return IntStream.range(0, topic.partitions())
                .mapToObj(partition -> new TopicPartition(topic.name(), partition))
                .toList();
    }

    /** Polls until the consumer has passed the present end of a topic. */
    public static List<SeenRecord> pollToEnd(KafkaConsumer<String, String> consumer, TopicFacts topic) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions(topic));
        List<SeenRecord> seen = new ArrayList<>();
        while (!consumer.assignment().containsAll(ends.keySet())
                || ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(20))) {
                String id = new String(record.headers().lastHeader("id").value(), StandardCharsets.UTF_8);
                seen.add(new SeenRecord(
                        id, record.partition(), record.offset(), record.timestamp(), record.key(), record.value()));
            }
        }
        return seen;
    }

    /** Sends the records one at a time, and throws if one fails. */
    static void send(World world, KafkaProducer<String, String> producer, Batch batch) {
        for (int i = 0; i < batch.records().size(); i++) {
            RecordFacts facts = batch.records().get(i);
            var record = new org.apache.kafka.clients.producer.ProducerRecord<>(
                    batch.topicName(), batch.partition(), facts.timestampMs(), facts.key(), facts.value());
            record.headers().add("id", facts.id().getBytes(StandardCharsets.UTF_8));
            var stored = world.site()
                    .await("Kafka's producer", () -> producer.send(record).get());
            batch.acknowledge(i, stored.partition(), stored.offset());
        }
    }
}
