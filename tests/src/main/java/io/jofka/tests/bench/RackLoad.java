package io.jofka.tests.bench;

import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** End-to-end latency of a consumer that reads from the leader, and of one that reads from a follower in its rack. */
final class RackLoad {
    private static final TopicPartition PARTITION = new TopicPartition("rack-load", 0);
    private static final int WARM_UP = 2_000;
    private static final int RECORDS = 4_000;
    private static final long INTERVAL_NANOS = 5_000_000;

    private final Figures figures;

    RackLoad(Figures figures) {
        this.figures = figures;
    }

    /** @param cluster nodes 1 to 3 have the racks r1 to r3 */
    void run(TestCluster cluster) {
        cluster.createTopicOn(PARTITION.topic(), List.of(1, 2, 3), Map.of());
        // both read the same records, so that a slow flush counts for both
        try (Background readers = new Background();
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(), "linger.ms", 0),
                        new LongSerializer(),
                        new LongSerializer())) {
            long[] fromLeader = new long[WARM_UP + RECORDS];
            long[] fromFollower = new long[WARM_UP + RECORDS];
            readers.start("leader", () -> read(cluster, "r1", -1, fromLeader));
            readers.start("follower", () -> read(cluster, "r2", 2, fromFollower));
            long start = System.nanoTime();
            for (int i = 0; i < WARM_UP + RECORDS; i++) {
                long due = start + i * INTERVAL_NANOS;
                OpenLoop.awaitInstant(due);
                var _ = producer.send(new ProducerRecord<>(PARTITION.topic(), due));
            }
            readers.finish();
            report("from the leader", fromLeader);
            report("from a follower", fromFollower);
        }
        cluster.deleteTopic(PARTITION.topic());
    }

    private static void read(TestCluster cluster, String rack, int readReplica, long[] latencies) {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "client.rack", rack);
        try (var consumer = new KafkaConsumer<>(settings, new LongDeserializer(), new LongDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            int count = 0;
            while (count < latencies.length) {
                var records = consumer.poll(Duration.ofSeconds(30));
                if (records.isEmpty()) {
                    throw new IllegalStateException("no records after " + count + " in rack " + rack);
                }
                for (ConsumerRecord<Long, Long> record : records) {
                    latencies[count++] = System.nanoTime() - record.value();
                }
            }
            if (consumer.metrics().values().stream()
                    .noneMatch(metric -> metric.metricName().name().equals("preferred-read-replica")
                            && metric.metricValue().equals(readReplica))) {
                throw new IllegalStateException("the consumer in " + rack + " read from another rack");
            }
        }
    }

    private void report(String source, long[] latencies) {
        long[] sorted = Arrays.stream(latencies).skip(WARM_UP).sorted().toArray();
        for (int percent : List.of(50, 99)) {
            figures.add("jofka", "end-to-end p" + percent, source, sorted[RECORDS * percent / 100] / 1e6, "ms");
        }
    }
}
