package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Many large records whose content follows from partition and offset, so that they can be checked without a history. */
final class BulkRecords {
    static final String TOPIC = "bulk";
    static final int PARTITIONS = 3;

    private static final int VALUE_BYTES = 32 << 10;
    private static final int ROUND = 8;
    private static final Duration PROGRESS = Duration.ofSeconds(90);

    private final TestCluster cluster;
    private final AtomicLong acknowledged = new AtomicLong();

    BulkRecords(TestCluster cluster) {
        this.cluster = cluster;
    }

    long bytes() {
        return acknowledged.get() * PARTITIONS * VALUE_BYTES;
    }

    private static byte[] value(int partition, long offset) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(offset * PARTITIONS + partition).nextBytes(value);
        return value;
    }

    /** Fails if any record is not acknowledged. */
    void produce(Background load, BooleanSupplier allowed) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "batch.size", 300_000);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            while (load.running()) {
                if (Await.within(Duration.ofSeconds(1), allowed)) {
                    List<Future<RecordMetadata>> sent = new ArrayList<>();
                    for (int i = 0; i < ROUND * PARTITIONS; i++) {
                        int partition = i / ROUND;
                        sent.add(producer.send(new ProducerRecord<>(
                                TOPIC, partition, null, value(partition, acknowledged.get() + i % ROUND))));
                    }
                    for (Future<RecordMetadata> record : sent) {
                        record.get();
                    }
                    acknowledged.addAndGet(ROUND);
                }
            }
        }
    }

    /** Reads from offset 0 until it has all records and no more are expected. A reset of its position fails. */
    void checkOverKafka(BooleanSupplier expectsMore) {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "auto.offset.reset", "none");
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(i -> new TopicPartition(TOPIC, i))
                    .toList());
            consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
            long[] next = new long[PARTITIONS];
            BooleanSupplier done = () -> Arrays.stream(next).allMatch(offset -> offset >= acknowledged.get());
            while (expectsMore.getAsBoolean() || !done.getAsBoolean()) {
                Await.until(PROGRESS, () -> "records after " + Arrays.toString(next), () -> {
                    var records = consumer.poll(Duration.ofSeconds(1));
                    records.forEach(record ->
                            check(record.partition(), next[record.partition()]++, record.offset(), record.value()));
                    return !records.isEmpty() || expectsMore.getAsBoolean() || done.getAsBoolean();
                });
            }
        }
    }

    void checkOverRest(Rest api) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            for (long next = 0; next < acknowledged.get(); ) {
                JsonNode records = api.get(
                                "/topics/bulk/partitions/" + partition + "/records?format=base64&offset=" + next)
                        .orFail()
                        .json()
                        .path("records");
                assertThat("records at " + next, records.size(), greaterThan(0));
                for (JsonNode record : records) {
                    check(
                            partition,
                            next++,
                            record.path("offset").asLong(),
                            Base64.getDecoder()
                                    .decode(record.path("valueBase64").asText()));
                }
            }
        }
    }

    private static void check(int partition, long expected, long offset, byte[] value) {
        assertThat(offset, is(expected));
        assertThat("first wrong byte at offset " + offset, Arrays.mismatch(value, value(partition, offset)), is(-1));
    }
}
