package io.jofka.tests.bench;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.ProcessFigures;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.S3Server;
import io.jofka.tests.harness.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Benchmarks tiered storage in MinIO, and reads from followers, on three nodes. See tests/README.md.
 *
 * <p>usage: TierBench [runs=3] [gb=10] [rate=10] [store=DIR] [out=FILE] [replica] [read] [latency] [racks] [partitions]
 */
public final class TierBench {
    private static final int VALUE_BYTES = 100_000;
    private static final int RECORDS_PER_GB = 10_000;
    private static final int MANY = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final TopicPartition HISTORY = new TopicPartition("history", 0);

    private final BenchOptions options;
    private final Figures figures;
    private final S3Server store;
    private final TestCluster cluster;
    private final byte[] value = new byte[VALUE_BYTES];
    private final int records;

    private TierBench(BenchOptions options, Figures figures, S3Server store, TestCluster cluster) {
        this.options = options;
        this.figures = figures;
        this.store = store;
        this.cluster = cluster;
        this.records = options.number("gb", 10) * RECORDS_PER_GB;
        new SplittableRandom(1).nextBytes(value);
    }

    public static void main(String[] args) {
        BenchOptions options = new BenchOptions(args);
        Figures figures = new Figures(options.out(Folders.root().resolve("tests/results/tiering.tsv")));
        String[] jvm = LauncherOptions.of(options, Map.of("JOFKA_HEAP", "256m")).toArray(String[]::new);
        AtomicInteger racks = new AtomicInteger();
        Path objects =
                Path.of(options.text("store", System.getProperty("java.io.tmpdir")), "jofka-s3-" + UUID.randomUUID());
        try (S3Server store = S3Server.minio(objects);
                TestCluster cluster = TestCluster.start(
                        "bench",
                        3,
                        node -> store.configure(node)
                                .withAllCompilers()
                                .withJvm(jvm)
                                .withProperty("jofka.rack", "r" + racks.incrementAndGet()))) {
            new TierBench(options, figures, store, cluster).run();
        }
        System.out.println(figures.table());
    }

    private void run() {
        if (Stream.of("replica", "read", "latency").anyMatch(options::has)) {
            fill();
        }
        repeat("replica", this::newReplica);
        repeat("read", this::coldRead);
        if (options.has("racks")) {
            new RackLoad(figures).run(cluster);
        }
        repeat("latency", () -> List.of(false, true).forEach(this::latency));
        if (options.has("partitions")) {
            manyPartitions();
        }
    }

    private void repeat(String part, Runnable work) {
        for (int run = 0; options.has(part) && run < options.number("runs", 3); run++) {
            work.run();
        }
    }

    private Rest api() {
        return cluster.process(1).api();
    }

    private void timed(String metric, String config, Runnable work) {
        long began = System.nanoTime();
        work.run();
        figures.add("jofka", metric, config, (System.nanoTime() - began) / 1e9, "s");
    }

    private void fill() {
        cluster.createTopicOn(
                "history", List.of(1), Map.of("remote.storage.enable", "true", "local.retention.bytes", "200000000"));
        timed("produce_and_upload", "GB=" + records / RECORDS_PER_GB, () -> {
            TypedLoad.produce(cluster.process(1), records, _ -> new ProducerRecord<>("history", value));
            Await.until(
                    PATIENCE,
                    "the upload",
                    () -> api().get("/topics/history/partitions/0")
                                    .orFail()
                                    .json()
                                    .findPath("localStartOffset")
                                    .asLong()
                            > records - RECORDS_PER_GB / 2);
        });
        Bench.sync();
    }

    private void newReplica() {
        timed("new_replica_in_sync", "GB=" + records / RECORDS_PER_GB, () -> move(List.of(1, 2)));
        move(List.of(1));
    }

    private void move(List<Integer> replicas) {
        api().post(
                        "/reassignments",
                        "{\"moves\":[{\"topic\":\"history\",\"partition\":0,\"replicas\":" + replicas + "}]}")
                .orFail();
        cluster.awaitInSync("history", replicas.size());
    }

    private KafkaConsumer<byte[], byte[]> consumer(TopicPartition partition) {
        var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(), "auto.offset.reset", "none"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        return consumer;
    }

    /** Reads ten times the cache, so each run starts without cached records. */
    private void coldRead() {
        store.delay(Duration.ofMillis(100));
        timed(
                "first_record",
                "delay=100ms",
                () -> api().get("/topics/history/partitions/0/records?offset=0&maxRecords=1")
                        .orFail());
        try (var consumer = consumer(HISTORY)) {
            long began = System.nanoTime();
            long count = 0;
            while (count < RECORDS_PER_GB / 2 && System.nanoTime() - began < PATIENCE.toNanos()) {
                count += consumer.poll(Duration.ofSeconds(1)).count();
            }
            figures.add(
                    "jofka",
                    "remote_read",
                    "delay=100ms",
                    count * VALUE_BYTES * 1e3 / (System.nanoTime() - began),
                    "MB/s");
        }
        store.heal();
    }

    /** Beside the measured producer, one client writes and one reads at a fixed rate: with the store, or locally. */
    private void latency(boolean tiered) {
        cluster.createTopicOn(
                "beside",
                List.of(1),
                Map.of("remote.storage.enable", Boolean.toString(tiered), "segment.bytes", "16777216"));
        long recordNanos = VALUE_BYTES * 1_000L / options.number("rate", 10);
        try (var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrap()),
                        new ByteArraySerializer(),
                        new ByteArraySerializer());
                var consumer = consumer(tiered ? HISTORY : new TopicPartition("beside", 0));
                Background beside = new Background()) {
            beside.start("writer", () -> {
                for (long due = System.nanoTime(); beside.running(); due += recordNanos) {
                    OpenLoop.awaitInstant(due);
                    producer.send(new ProducerRecord<>("beside", value)).get();
                }
            });
            beside.start("reader", () -> {
                for (long due = System.nanoTime() + 1_000_000_000L; beside.running(); ) {
                    OpenLoop.awaitInstant(due);
                    due += consumer.poll(Duration.ofSeconds(1)).count() * recordNanos;
                }
            });
            new OpenLoop(figures)
                    .run(
                            new BenchTarget(
                                    tiered ? "tiered" : "local",
                                    cluster.process(1),
                                    Optional.empty(),
                                    3,
                                    Map.of(),
                                    Map.of()),
                            200,
                            100,
                            10);
            beside.finish();
        }
        cluster.deleteTopic("beside");
    }

    private void manyPartitions() {
        cluster.createTopic("many", MANY, 3, Map.of());
        cluster.awaitInSync("many", 3);
        TypedLoad.produce(cluster.process(1), MANY, i -> new ProducerRecord<>("many", i, null, value));
        repeat("partitions", () -> restart("1,000 local partitions"));
        api().patch(
                        "/topics/many/configs",
                        "{\"configs\":{\"remote.storage.enable\":\"true\",\"local.retention.ms\":\"1000\"}}")
                .orFail();
        timed(
                "upload",
                "1,000 partitions",
                () -> IntStream.range(0, MANY)
                        .forEach(i -> Await.until(
                                PATIENCE,
                                "the upload",
                                () -> api().get("/topics/many/partitions/" + i)
                                                .json()
                                                .findPath("localStartOffset")
                                                .asLong()
                                        == 1)));
        repeat("partitions", () -> restart("1,000 tiered partitions"));
        try (var consumer = consumer(HISTORY)) {
            consumer.assign(IntStream.range(0, MANY)
                    .mapToObj(i -> new TopicPartition("many", i))
                    .toList());
            consumer.seekToBeginning(List.of());
            AtomicInteger count = new AtomicInteger();
            timed(
                    "remote_read",
                    "1,000 partitions",
                    () -> Await.until(
                            PATIENCE,
                            "all records",
                            () -> count.addAndGet(
                                            consumer.poll(Duration.ofSeconds(1)).count())
                                    == MANY));
        }
    }

    private void restart(String config) {
        cluster.process(3).stop();
        cluster.start(3);
        figures.add(
                "jofka",
                "start_to_ready",
                config,
                cluster.process(3).readyAfter().toNanos() / 1e9,
                "s");
        figures.add(
                "jofka",
                "start_cpu",
                config,
                ProcessFigures.of(cluster.process(3).pid()).cpuSeconds(),
                "s");
        cluster.awaitInSync("many", 3);
    }
}
