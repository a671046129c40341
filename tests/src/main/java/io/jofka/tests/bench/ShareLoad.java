package io.jofka.tests.bench;

import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Cluster;
import io.jofka.tests.harness.Rest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Measures Kafka's share consumers with records of 100 bytes in 12 partitions. */
record ShareLoad(Figures figures) {
    static final int BACKLOG = 4_000_000;

    private static final int PARTITIONS = 12;
    private static final int SIZE = 100;
    private static final int PER_SECOND = 1_000;
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    static void configure(BenchTarget target, ConfigResource resource, String key, String value) {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        target.admin(admin -> admin.incrementalAlterConfigs(Map.of(resource, List.of(set)))
                .all()
                .get());
    }

    private static KafkaProducer<byte[], byte[]> producer(BenchTarget target, int lingerMs) {
        Map<String, Object> settings = target.client();
        settings.put("linger.ms", lingerMs);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Returns the name of a new topic. */
    static String fill(BenchTarget target, int records) {
        String topic = target.createTopic(PARTITIONS);
        try (KafkaProducer<byte[], byte[]> producer = producer(target, 100)) {
            for (int i = 0; i < records; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, new byte[SIZE]));
                if (i == PARTITIONS) {
                    producer.flush();
                }
            }
        }
        Bench.sync();
        return topic;
    }

    /** Starts the consumers of a new group, and returns its name. */
    private static String consume(
            Background work,
            BenchTarget target,
            String topic,
            int consumers,
            boolean oneByOne,
            Consumer<ConsumerRecords<byte[], byte[]>> handler) {
        String group = "workers-" + System.nanoTime();
        configure(target, new ConfigResource(ConfigResource.Type.GROUP, group), "share.auto.offset.reset", "earliest");
        Map<String, Object> settings = target.client();
        settings.put("group.id", group);
        settings.putAll(oneByOne ? Map.of("max.poll.records", "1", "share.acquire.mode", "record_limit") : Map.of());
        for (int i = 0; i < consumers; i++) {
            work.start("consumer-" + i, () -> {
                KafkaShareConsumer<byte[], byte[]> consumer =
                        new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
                consumer.subscribe(List.of(topic));
                while (work.running()) {
                    handler.accept(consumer.poll(Duration.ofMillis(200)));
                    if (oneByOne) {
                        consumer.commitSync();
                    }
                }
                consumer.close(Duration.ofSeconds(2));
            });
        }
        return group;
    }

    /** The first and last tenth do not count: consumers are joining, or have nothing left. */
    void drain(BenchTarget target, String topic) {
        AtomicLong count = new AtomicLong();
        try (Background work = new Background()) {
            var _ = consume(work, target, topic, 8, false, records -> count.addAndGet(records.count()));
            long startNanos = System.nanoTime();
            work.await(DEADLINE, () -> "a record", () -> count.get() > 0);
            figures.add(target.name(), "first_record", "8 consumers", (System.nanoTime() - startNanos) / 1e6, "ms");
            work.await(DEADLINE, () -> "a tenth", () -> count.get() > BACKLOG / 10);
            measure(
                    target,
                    "8 consumers",
                    count,
                    () -> work.await(DEADLINE, () -> "the rest", () -> count.get() > BACKLOG / 10 * 9));
            work.finish();
        }
    }

    void commitEach(BenchTarget target, int runs) {
        AtomicLong count = new AtomicLong();
        try (Background work = new Background()) {
            var _ = consume(work, target, fill(target, 300_000), 32, true, records -> count.addAndGet(records.count()));
            work.await(DEADLINE, () -> "a record", () -> count.get() > 0);
            runFor(work, 25);
            for (int run = 0; run < runs; run++) {
                measure(target, "32 consumers commit each record", count, () -> runFor(work, 4));
            }
            work.finish();
        }
    }

    private static void runFor(Background work, int seconds) {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        work.await(DEADLINE, () -> "the end of the run", () -> System.nanoTime() - endNanos > 0);
    }

    private void measure(BenchTarget target, String config, AtomicLong count, Runnable run) {
        double cpuBefore = target.cpuSeconds();
        long before = count.get();
        long startNanos = System.nanoTime();
        run.run();
        long records = count.get() - before;
        figures.add(target.name(), "rate", config, records * 1e9 / (System.nanoTime() - startNanos), "records/s");
        figures.add(target.name(), "cpu", config, (target.cpuSeconds() - cpuBefore) * 1e6 / records, "us/record");
    }

    /** From the time at which a record was due to its first delivery. With a kill, also the longest such time after it. */
    void latency(BenchTarget target, boolean killsCoordinator) {
        String topic = fill(target, 0);
        int warm = 20 * PER_SECOND;
        int measured = warm + 10 * PER_SECOND;
        AtomicLongArray latency = new AtomicLongArray(measured + (killsCoordinator ? 4 * PER_SECOND : 0));
        AtomicLong count = new AtomicLong();
        try (Background work = new Background();
                KafkaProducer<byte[], byte[]> producer = producer(target, 0)) {
            String group = consume(
                    work,
                    target,
                    topic,
                    2,
                    false,
                    records -> records.forEach(record -> {
                        ByteBuffer value = ByteBuffer.wrap(record.value());
                        count.addAndGet(
                                latency.compareAndSet(value.getInt(), 0, System.nanoTime() - value.getLong()) ? 1 : 0);
                    }));
            long startNanos = System.nanoTime();
            for (int i = 0; i < latency.length(); i++) {
                long dueNanos = startNanos + i * (1_000_000_000L / PER_SECOND);
                OpenLoop.awaitInstant(dueNanos);
                var _ = producer.send(new ProducerRecord<>(
                        topic,
                        i % PARTITIONS,
                        null,
                        ByteBuffer.allocate(SIZE).putInt(i).putLong(dueNanos).array()));
                if (i == PARTITIONS - 1) {
                    // on a new partition, Kafka lets a second batch overtake the first, and then rejects that for ever
                    producer.flush();
                }
                if (i == measured + PER_SECOND) {
                    work.start("kill", () -> killCoordinator(target, group));
                }
            }
            work.await(DEADLINE, () -> "all records, not " + count, () -> count.get() == latency.length());
            work.finish();
        }
        long[] sorted =
                IntStream.range(warm, measured).mapToLong(latency::get).sorted().toArray();
        String config = "nodes=" + target.replicas();
        figures.add(target.name(), "delivery_p50", config, BenchTarget.quantile(sorted, 0.5) / 1e6, "ms");
        figures.add(target.name(), "delivery_p99", config, BenchTarget.quantile(sorted, 0.99) / 1e6, "ms");
        IntStream.range(measured, latency.length())
                .mapToLong(latency::get)
                .max()
                .ifPresent(nanos -> figures.add(target.name(), "longest_after_kill", config, nanos / 1e6, "ms"));
    }

    private static void killCoordinator(BenchTarget target, String group) {
        Cluster cluster = (Cluster) target.server();
        target.rest()
                .ifPresentOrElse(
                        rest -> cluster.kill(new Rest(rest)
                                .get("/queues/" + group)
                                .json()
                                .required("coordinator")
                                .asInt()),
                        () -> target.admin(admin -> admin.describeShareGroups(List.of(group))
                                .all()
                                .get()
                                .values()
                                .forEach(found ->
                                        cluster.kill(found.coordinator().id()))));
    }
}
