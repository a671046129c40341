package io.jofka.tests.bench;

import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.admin.BackupAdmin;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.MemoryBucket;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.S3Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Benchmarks backups and restores of one node with MinIO, or with a {@link MemoryBucket}. See tests/README.md.
 *
 * <p>usage: BackupBench [gb=10] [out=FILE] [local] [tiered] [idle] [week]
 */
public final class BackupBench {
    private static final int VALUE_BYTES = 100_000;
    private static final int RECORDS_PER_GB = 10_000;
    private static final int ROUNDS = 20;
    private static final int IDLE_PARTITIONS = 1_000;
    private static final int BACKUPS_OF_A_WEEK = 7 * 24 * 12;

    private final BenchOptions options;
    private final Figures figures;
    private final String kind;
    private final int records;
    private final byte[] value = new byte[VALUE_BYTES];

    private BackupBench(BenchOptions options, Figures figures, String kind) {
        this.options = options;
        this.figures = figures;
        this.kind = kind;
        this.records = options.number("gb", 10) * RECORDS_PER_GB;
        new SplittableRandom(1).nextBytes(value);
    }

    public static void main(String[] args) {
        BenchOptions options = new BenchOptions(args);
        Figures figures = new Figures(options.out(Folders.root().resolve("tests/results/backups.tsv")));
        Stream.of("local", "tiered")
                .filter(options::has)
                .forEach(kind -> new BackupBench(options, figures, kind).run());
        if (options.has("idle")) {
            new BackupBench(options, figures, "idle").idleWeek();
        }
        if (options.has("week")) {
            try (MemoryBucket store = new MemoryBucket()) {
                new BackupWeek(options, figures, store).run();
            }
        }
        System.out.println(figures.table());
    }

    private NodeProcess start(S3Server store) {
        return NodeProcess.start(store.configure(NodeOptions.fresh("backup-bench"))
                .withAllCompilers()
                .withJvm(LauncherOptions.of(options, Map.of("JOFKA_HEAP", "256m"))
                        .toArray(String[]::new))
                .withProperty("jofka.backup.interval", "0s"));
    }

    private void run() {
        try (S3Server store =
                S3Server.minio(Path.of(System.getProperty("java.io.tmpdir"), "jofka-s3-" + UUID.randomUUID()))) {
            try (NodeProcess node = start(store);
                    JofkaClient client = JofkaClient.connect(node.rest().toString())) {
                save(node, client.admin().backups());
            }
            try (NodeProcess node = start(store);
                    JofkaClient client = JofkaClient.connect(node.rest().toString())) {
                timed("restore_until_served", () -> {
                    client.admin()
                            .backups()
                            .restore(new BackupRestoreSpec(
                                    null, null, null, null, null, null, null, null, null, null, null, null, null, null,
                                    null));
                    node.api()
                            .get("/topics/history/partitions/0/records?offset=0&maxRecords=1")
                            .orFail();
                    produce(node, 1);
                });
            }
        }
    }

    private void idleWeek() {
        Path objects = Path.of(System.getProperty("java.io.tmpdir"), "jofka-s3-" + UUID.randomUUID());
        try (S3Server store = S3Server.minio(objects);
                NodeProcess node = start(store);
                JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            BackupAdmin backups = client.admin().backups();
            node.api().createTopic("idle", IDLE_PARTITIONS, Map.of());
            TypedLoad.produce(node, IDLE_PARTITIONS, i -> new ProducerRecord<>("idle", i, null, new byte[100]));
            IntStream.range(0, BACKUPS_OF_A_WEEK).forEach(_ -> backups.create());
            figures.add("jofka", "size_of_a_week", kind, bytes(objects) / 1e6, "MB");
            long began = System.nanoTime();
            int listed = backups.list(null).size();
            figures.add("jofka", "list", listed + " backups", (System.nanoTime() - began) / 1e9, "s");
        }
    }

    /** With the server's own metadata of each object. */
    private static long bytes(Path objects) {
        try (Stream<Path> files = Files.walk(objects)) {
            return files.filter(file ->
                            Files.isRegularFile(file) && !file.toString().contains(".minio.sys"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void save(NodeProcess node, BackupAdmin backups) {
        boolean isTiered = kind.equals("tiered");
        node.api()
                .createTopic(
                        "history",
                        1,
                        isTiered
                                ? Map.of("remote.storage.enable", "true", "local.retention.bytes", "200000000")
                                : Map.of());
        timed("produce", () -> produce(node, records));
        Await.until(
                Duration.ofMinutes(10),
                "the upload",
                () -> !isTiered
                        || node.api()
                                        .get("/topics/history/partitions/0")
                                        .json()
                                        .path("remoteEndOffset")
                                        .asLong()
                                > records - RECORDS_PER_GB / 10);
        timed("first_backup", backups::create);
        if (!isTiered) {
            produce(node, records / 100);
            figures.add(
                    "jofka",
                    "second_backup",
                    kind,
                    backups.create().addedBytes() / (records / 100.0 * VALUE_BYTES),
                    "of the new bytes");
            longestTransaction(node, backups);
        }
    }

    /** Each transaction is a produce request and a commit, and waits for the markers of the one before. */
    private void longestTransaction(NodeProcess node, BackupAdmin backups) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", node.kafka(), "transactional.id", "bench"),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.initTransactions();
            var _ = transactionMs(producer);
            figures.add(
                    "jofka",
                    "longest_transaction",
                    "alone",
                    DoubleStream.generate(() -> transactionMs(producer))
                            .limit(10L * ROUNDS)
                            .max()
                            .orElseThrow(),
                    "ms");
            var saving =
                    CompletableFuture.runAsync(() -> IntStream.range(0, ROUNDS).forEach(_ -> backups.create()));
            double longestMs = 0;
            while (!saving.isDone()) {
                longestMs = Math.max(longestMs, transactionMs(producer));
            }
            saving.join();
            figures.add("jofka", "longest_transaction", "beside backups", longestMs, "ms");
        }
    }

    private double transactionMs(KafkaProducer<byte[], byte[]> producer) {
        long began = System.nanoTime();
        producer.beginTransaction();
        var _ = producer.send(new ProducerRecord<>("history", value));
        producer.commitTransaction();
        return (System.nanoTime() - began) / 1e6;
    }

    private void produce(NodeProcess node, int count) {
        TypedLoad.produce(node, count, _ -> new ProducerRecord<>("history", value));
    }

    private void timed(String metric, Runnable work) {
        long began = System.nanoTime();
        work.run();
        figures.add("jofka", metric, kind + " GB=" + records / RECORDS_PER_GB, (System.nanoTime() - began) / 1e9, "s");
    }
}
