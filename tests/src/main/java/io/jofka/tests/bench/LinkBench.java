package io.jofka.tests.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.ProcessFigures;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Benchmarks a link beside MirrorMaker 2, both from one Apache Kafka node to one node. See tests/README.md.
 *
 * <p>usage: LinkBench [runs=3] [mb=1000] [out=FILE] [copy] [lag] [promote]
 */
public final class LinkBench {
    private static final Duration DEADLINE = Duration.ofMinutes(10);
    private static final int HEAP_MIB = 1024;
    private static final int PARTITIONS = 12;
    private static final int RECORD_BYTES = 1024;
    private static final int PER_SECOND = 1_000;
    private static final int LAG_SECONDS = 10;
    private static final int PROMOTED_PARTITIONS = 1_000;
    private static final String LINK = "link";
    private static final List<String> COPIERS = List.of("mirror-maker", LINK);

    private final Figures figures;
    private final Path scratch;
    private final BenchTarget source;
    private final BenchTarget target;
    private final Rest api;
    private int mirrors;

    /** A link or a process of MirrorMaker. */
    private record Copying(DoubleSupplier ownCpuSeconds, Runnable stop) {}

    private LinkBench(Figures figures, Path scratch, KafkaNode kafka, NodeProcess node) {
        this.figures = figures;
        this.scratch = scratch;
        this.source = new BenchTarget("kafka", kafka, Optional.empty(), 1, Map.of(), Map.of());
        this.target = new BenchTarget("jofka", node, Optional.of(node.rest()), 1, Map.of(), Map.of());
        this.api = new Rest(node.rest(), DEADLINE);
        write("old.properties", List.of("bootstrap.servers=" + kafka.kafka()));
    }

    public static void main(String[] args) {
        BenchOptions options = new BenchOptions(args);
        Figures figures = new Figures(options.out(Folders.root().resolve("tests/results/links.tsv")));
        Path scratch = Folders.temporary("links");
        NodeOptions measured = NodeOptions.fresh("bench")
                .withHeap(HEAP_MIB)
                .withAllCompilers()
                .withJvm(LauncherOptions.of(options, Map.of()).toArray(String[]::new))
                .withProperty("jofka.links.dir", scratch.toString());
        try (KafkaNode kafka = KafkaNode.start(HEAP_MIB, Map.of());
                NodeProcess node = NodeProcess.start(measured)) {
            LinkBench bench = new LinkBench(figures, scratch, kafka, node);
            int records = options.number("mb", 1_000) * ((1 << 20) / RECORD_BYTES);
            String backlog = options.has("copy") ? bench.fill(PARTITIONS, records) : "";
            for (int run = 0; run < options.number("runs", 3); run++) {
                for (String copier : COPIERS) {
                    if (options.has("copy")) {
                        bench.copy(copier, backlog, records);
                    }
                    if (options.has("lag")) {
                        bench.lag(copier);
                    }
                }
                if (options.has("promote")) {
                    bench.promote();
                }
            }
        } finally {
            Folders.delete(scratch);
        }
        System.out.println(figures.table());
    }

    private KafkaProducer<byte[], byte[]> producer() {
        return new KafkaProducer<>(source.client(), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        Map<String, Object> settings = target.client();
        settings.put("allow.auto.create.topics", false);
        settings.put("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private String fill(int partitions, int records) {
        String topic = source.createTopic(partitions);
        byte[] value = new byte[RECORD_BYTES];
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            for (int i = 0; i < records; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, i % partitions, null, value));
            }
        }
        return topic;
    }

    /** The time counts from the first copied record on, so that it does not include the start of MirrorMaker. */
    private void copy(String copier, String topic, int records) {
        Bench.sync();
        Copying copying = start(copier, topic);
        Await.until(DEADLINE, "the first record is copied", () -> copied(topic) > 0);
        long first = copied(topic);
        long beganNanos = System.nanoTime();
        double cpuBefore = target.cpuSeconds() + copying.ownCpuSeconds().getAsDouble();
        Await.until(DEADLINE, "all records are copied", () -> copied(topic) >= records);
        double seconds = (System.nanoTime() - beganNanos) / 1e9;
        double cpu = target.cpuSeconds() + copying.ownCpuSeconds().getAsDouble() - cpuBefore;
        double megabytes = (double) (records - first) * RECORD_BYTES / (1 << 20);
        figures.add(copier, "copy_mb", "parts=" + PARTITIONS, megabytes / seconds, "MB/s");
        figures.add(copier, "copy_cpu_per_mb", "parts=" + PARTITIONS, cpu * 1_000 / megabytes, "ms/MB");
        copying.stop().run();
    }

    private long copied(String topic) {
        return api.get("/topics/" + topic + "/offsets?at=latest").json().findValues("offset").stream()
                .mapToLong(JsonNode::asLong)
                .sum();
    }

    /** From the time at which a record is due at the source's producer until a consumer of the copy has it. */
    private void lag(String copier) {
        String topic = fill(1, 1);
        Copying copying = start(copier, topic);
        Await.until(DEADLINE, "the first record is copied", () -> copied(topic) > 0);
        long[] lag = new long[2 * LAG_SECONDS * PER_SECOND];
        try (KafkaProducer<byte[], byte[]> producer = producer();
                KafkaConsumer<byte[], byte[]> consumer = consumer();
                Background load = new Background()) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            long beganNanos = System.nanoTime();
            LongUnaryOperator due = number -> beganNanos + TimeUnit.SECONDS.toNanos(number) / PER_SECOND;
            load.start("the producer", () -> {
                for (int i = 0; i < lag.length; i++) {
                    OpenLoop.awaitInstant(due.applyAsLong(i));
                    var _ = producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES]));
                }
            });
            while (lag[lag.length - 1] == 0 && System.nanoTime() - beganNanos < DEADLINE.toNanos()) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    int number = (int) Math.max(0, record.offset() - 1);
                    lag[number] = System.nanoTime() - due.applyAsLong(number);
                }
            }
            load.finish();
        }
        long[] warm = BenchTarget.sorted(Arrays.copyOfRange(lag, lag.length / 2, lag.length));
        figures.add(copier, "lag_p50", "rate=" + PER_SECOND, BenchTarget.quantile(warm, 0.5) / 1e6, "ms");
        figures.add(copier, "lag_p99", "rate=" + PER_SECOND, BenchTarget.quantile(warm, 0.99) / 1e6, "ms");
        copying.stop().run();
    }

    private void promote() {
        String topic = fill(PROMOTED_PARTITIONS, PROMOTED_PARTITIONS);
        Copying copying = start(LINK, topic);
        Await.until(DEADLINE, "all records are copied", () -> copied(topic) == PROMOTED_PARTITIONS);
        long beganNanos = System.nanoTime();
        api.post("/links/old/promote?waitMs=300000", "{}").orFail();
        figures.add(LINK, "promotion", "parts=" + PROMOTED_PARTITIONS, (System.nanoTime() - beganNanos) / 1e9, "s");
        copying.stop().run();
        source.deleteTopic(topic);
    }

    private Copying start(String copier, String topic) {
        if (copier.equals(LINK)) {
            api.post("/links", "{\"name\":\"old\",\"topics\":[\"" + topic + "\"]}")
                    .orFail();
            return new Copying(() -> 0, () -> {
                api.post("/links/old/promote", "{\"acceptLoss\":true}").orFail();
                api.delete("/links/old").orFail();
                target.deleteTopic(topic);
            });
        }
        Process mirror = startMirrorMaker(topic);
        return new Copying(() -> ProcessFigures.of(mirror.pid()).cpuSeconds(), () -> {
            mirror.destroyForcibly().onExit().join();
            target.deleteTopic(topic);
        });
    }

    /** With Kafka's defaults. Each run has another name for the source, and so starts at the first record. */
    private Process startMirrorMaker(String topic) {
        String from = "kafka" + ++mirrors;
        List<String> settings = new ArrayList<>(List.of(
                "clusters=" + from + ",jofka",
                from + ".bootstrap.servers=" + source.server().kafka(),
                "jofka.bootstrap.servers=" + target.server().kafka(),
                from + "->jofka.enabled=true",
                from + "->jofka.topics=" + topic,
                "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
                "emit.heartbeats.enabled=false",
                "jofka.plugin.discovery=service_load",
                "replication.factor=1"));
        Stream.of("offset-syncs.topic", "checkpoints.topic", "config.storage", "offset.storage", "status.storage")
                .forEach(key -> settings.add(key + ".replication.factor=1"));
        try {
            return new ProcessBuilder(List.of(
                            KafkaLoad.java(),
                            "-Xmx" + HEAP_MIB + "m",
                            "-XX:+UseG1GC",
                            "-cp",
                            Folders.target().resolve("kafka/tools") + "/*",
                            "org.apache.kafka.connect.mirror.MirrorMaker",
                            write("mirror.properties", settings).toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(scratch.resolve("mirror.log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path write(String name, List<String> lines) {
        try {
            return Files.write(scratch.resolve(name), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
