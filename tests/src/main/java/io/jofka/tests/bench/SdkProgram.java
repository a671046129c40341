package io.jofka.tests.bench;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Listener;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * A process that does with the SDK what Kafka's ProducerPerformance and {@link AssignConsumer} do, and prints records,
 * bytes and seconds.
 *
 * <p>usage: SdkProgram produce ADDRESS TOPIC RECORDS WARM PAYLOADS ACKS | SdkProgram consume ADDRESS TOPIC PARTITIONS
 * | SdkProgram group-loop ADDRESS TOPIC | SdkProgram group-listener ADDRESS TOPIC
 */
public final class SdkProgram {
    private static final long LONGEST_NANOS = Duration.ofMinutes(4).toNanos();

    private SdkProgram() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        try (JofkaClient client = JofkaClient.connect(args[1])) {
            if (args[0].equals("produce")) {
                produce(client, args);
            } else if (args[0].startsWith("group-")) {
                readAsGroup(client, args[2], args[0].equals("group-listener"));
            } else {
                consume(client, args[2], Integer.parseInt(args[3]));
            }
        }
    }

    private static void produce(JofkaClient client, String[] args) throws IOException {
        int records = Integer.parseInt(args[3]);
        int warm = Integer.parseInt(args[4]);
        List<byte[]> payloads = Files.readAllLines(Path.of(args[5])).stream()
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .toList();
        ProducerConfig config =
                new ProducerConfig().acks(args[6].equals("1") ? ProducerConfig.Acks.LEADER : ProducerConfig.Acks.ALL);
        AtomicLong failed = new AtomicLong();
        long bytes = 0;
        long started = System.nanoTime();
        Producer<byte[], byte[]> producer = client.producer(config, Serde.bytes(), Serde.bytes());
        for (int i = 0; i < warm + records; i++) {
            if (i == warm) {
                started = System.nanoTime();
                bytes = 0;
            }
            byte[] payload = payloads.get(i % payloads.size());
            bytes += payload.length;
            var _ = producer.send(new ProducerRecord<>(args[2], null, payload)).whenComplete((stored, failure) -> {
                if (failure != null) {
                    failed.incrementAndGet();
                }
            });
        }
        producer.close();
        if (failed.get() > 0) {
            throw new IllegalStateException(failed + " records failed");
        }
        print(records, bytes, started);
    }

    private static void consume(JofkaClient client, String topic, int partitions) {
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        long end = records(client, topic);
        try (Consumer<byte[], byte[]> consumer = client.consumer(new ConsumerConfig(), Serde.bytes(), Serde.bytes())) {
            consumer.assign(all);
            long records = 0;
            long bytes = 0;
            long started = System.nanoTime();
            while (records < end) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    byte[] value = record.value();
                    records++;
                    bytes += value == null ? 0 : value.length;
                }
                if (System.nanoTime() - started > LONGEST_NANOS) {
                    throw new IllegalStateException("only " + records + " of " + end);
                }
            }
            print(records, bytes, started);
        }
    }

    private static long records(JofkaClient client, String topic) {
        return client.admin().topics().offsets(topic, "latest").offsets().stream()
                .mapToLong(at -> at.offset() == null ? 0 : at.offset())
                .sum();
    }

    /** A handler that only counts, from its first record on. For one thread at a time. */
    private static final class Counter {
        private final long end;
        private final CountDownLatch done = new CountDownLatch(1);
        private long records;
        private long bytes;
        private long started;

        Counter(long end) {
            this.end = end;
        }

        void count(ConsumerRecord<byte[], byte[]> record) {
            started = records == 0 ? System.nanoTime() : started;
            bytes += record.value() == null ? 0 : record.value().length;
            if (++records == end) {
                print(records, bytes, started);
                done.countDown();
            }
        }
    }

    private static void readAsGroup(JofkaClient client, String topic, boolean listens) throws InterruptedException {
        Counter counter = new Counter(records(client, topic));
        String group = UUID.randomUUID().toString();
        if (listens) {
            try (Listener _ = client.listener(group, Serde.bytes(), Serde.bytes())
                    .topics(topic)
                    .start(counter::count)) {
                counter.done.await();
            }
            return;
        }
        try (Consumer<byte[], byte[]> consumer = client.consumer(group, Serde.bytes(), Serde.bytes())) {
            consumer.subscribe(topic);
            while (counter.done.getCount() > 0) {
                consumer.poll(Duration.ofSeconds(1)).forEach(counter::count);
            }
        }
    }

    private static void print(long records, long bytes, long started) {
        System.out.println(records + "\t" + bytes + "\t" + (System.nanoTime() - started) / 1e9);
    }
}
