package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.S3Server;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.history.Checker;
import io.jofka.tests.history.History;
import io.jofka.tests.history.Verdict;
import io.jofka.tests.workload.Load;
import io.jofka.tests.workload.Readers;
import io.jofka.tests.workload.Target;
import io.jofka.tests.workload.Workload;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three nodes keep ten times their disk in MinIO, while nodes are killed and the store is slow, failing and down. Clients
 * of every kind run all the time. A bulk producer runs while the disks are less than half full.
 */
@Tag("cluster")
@Tag("extended")
class TieringIT {
    private static final long DISK_BYTES = Long.getLong("tier.disk", 32) << 20;
    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("tier.outage", 6));

    /** A folder with file systems of that size, named 1 to 3. Without it, the log folders are only measured. */
    private static final Optional<Path> DISKS =
            Optional.ofNullable(System.getProperty("tier.disks")).map(Path::of);

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Map<String, String> CONFIGS = Map.of(
            "remote.storage.enable",
            "true",
            "local.retention.bytes",
            "1",
            "segment.bytes",
            Long.toString(DISK_BYTES / 32),
            "min.insync.replicas",
            "2");

    private final AtomicInteger nodes = new AtomicInteger();
    private final AtomicLong fullestDisk = new AtomicLong();
    private final AtomicLong wantedBytes = new AtomicLong();
    private final History history = new History();

    @Test
    void everyAcknowledgedRecordIsReadBackAndNoOrphanStays() {
        try (S3Server store = S3Server.minio();
                TestCluster cluster = TestCluster.start(
                        "tiering", 3, options -> configure(store.configure(options.withLongSessions())));
                Background load = new Background()) {
            for (String topic : List.of(BulkRecords.TOPIC, "mixed")) {
                cluster.createTopic(topic, BulkRecords.PARTITIONS, 3, CONFIGS);
                cluster.awaitInSync(topic, 3);
            }
            Target mixed = new Target(cluster.rest(), cluster.bootstrap(), "mixed", BulkRecords.PARTITIONS, history);
            BulkRecords bulk = new BulkRecords(cluster);
            Workload clients = new Workload(mixed, "tiering", new Load(100, 3, 20));
            try {
                load.await(
                        PATIENCE,
                        () -> "all producers",
                        () -> clients.producers().equals(history.pace().clients()));
                load.start(
                        "bulk",
                        () -> bulk.produce(
                                load, () -> usedBytes(cluster) < DISK_BYTES / 2 && bulk.bytes() < wantedBytes.get()));
                storeFaults(store, cluster, load, bulk);
                nodeFaults(store, cluster, load, bulk);
                clients.end();
            } finally {
                clients.abandon();
            }
            load.finish();
            cluster.awaitInSync(BulkRecords.TOPIC, 3);
            cluster.awaitInSync("mixed", 3);
            bulk.checkOverKafka(() -> false);
            bulk.checkOverRest(cluster.node(1).api());
            for (History.FinalLog log : List.of(Readers.overRest(mixed), Readers.overKafka(mixed))) {
                Verdict verdict = Checker.check(history, log, true);
                assertThat(verdict.toString(), verdict.clean());
            }
            assertThat(fullestDisk.get(), lessThan(DISK_BYTES));
            Await.until(
                    PATIENCE,
                    () -> "no orphans: " + BucketAudit.differences(store),
                    () -> BucketAudit.differences(store).isEmpty());
            System.out.printf(
                    "%d MiB and %d other records; at most %d MiB on a disk; %d objects%n",
                    bulk.bytes() >> 20,
                    history.acked(),
                    fullestDisk.get() >> 20,
                    store.keys().size());
        }
    }

    private NodeOptions configure(NodeOptions options) {
        return DISKS.map(disks -> options.withData(disks.resolve(nodes.incrementAndGet() + "/data")))
                .orElseGet(() -> options.withProperty("jofka.log.journal-size", Long.toString(DISK_BYTES / 16)))
                .withProperty("jofka.tier.interval", "3s")
                // backups would keep the objects that this test expects to be deleted
                .withProperty("jofka.backup.interval", "0s")
                .withProperty("jofka.tier.delete-delay", "1s");
    }

    private void storeFaults(S3Server store, TestCluster cluster, Background load, BulkRecords bulk) {
        long failedBefore = history.refused() + history.unknown();
        store.delay(Duration.ofMillis(300));
        write(1, load, bulk);
        store.heal();
        store.failing(0.2);
        write(1, load, bulk);
        store.down();
        wantedBytes.addAndGet(DISK_BYTES);
        load.start("replay", () -> bulk.checkOverKafka(load::running));
        for (long began = System.nanoTime(); System.nanoTime() - began < OUTAGE.toNanos(); ) {
            Map<String, Long> before = history.pace().acknowledged();
            load.await(
                    Duration.ofSeconds(30),
                    () -> "acknowledgements during the outage",
                    () -> history.pace().acknowledged().entrySet().stream()
                            .allMatch(now -> now.getValue() > before.getOrDefault(now.getKey(), 0L)));
        }
        assertThat(
                cluster.node(1)
                        .api()
                        .get("/topics/bulk/partitions/0/records?offset=0")
                        .problem(),
                is("remote-unavailable"));
        assertThat("failed produce requests", history.refused() + history.unknown(), is(failedBefore));
    }

    /** The first node is killed while the store is still down. The second also loses its disk. */
    private void nodeFaults(S3Server store, TestCluster cluster, Background load, BulkRecords bulk) {
        cluster.process(1).kill();
        cluster.start(1);
        cluster.awaitInSync(BulkRecords.TOPIC, 3);
        cluster.awaitInSync("mixed", 3);
        store.heal();
        store.failing(0.1);
        write(2, load, bulk);
        cluster.process(2).kill();
        write(2, load, bulk);
        cluster.wipe(2);
        cluster.start(2);
        store.heal();
        write(3, load, bulk);
    }

    private void write(int disks, Background load, BulkRecords bulk) {
        long wanted = wantedBytes.addAndGet(disks * DISK_BYTES);
        load.await(PATIENCE, () -> wanted + " bytes, not " + bulk.bytes(), () -> bulk.bytes() >= wanted);
    }

    private long usedBytes(TestCluster cluster) {
        long used = cluster.ids().stream()
                .filter(cluster::runs)
                .mapToLong(id -> size(cluster.options(id).data().resolve("log").toFile()))
                .max()
                .orElse(0);
        fullestDisk.accumulateAndGet(used, Math::max);
        return used;
    }

    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(TieringIT::size).sum();
    }
}
