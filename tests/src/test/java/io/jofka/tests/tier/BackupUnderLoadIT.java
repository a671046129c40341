package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backups of three nodes that are killed in turn. Each transaction appends to a tiered topic, and stores its number in a
 * compacted one and as the offset of a group. In every restored cluster, the three must agree.
 */
@Tag("cluster")
@Tag("extended")
class BackupUnderLoadIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final int WRITERS = 3;

    private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(WRITERS);

    @Test
    void eachBackupHasEveryTransactionWholeOrNotAtAll(@TempDir Path store) {
        Map<String, Integer> backups = new TreeMap<>();
        try (TestCluster cluster = TestCluster.start(
                        "backup-load",
                        3,
                        options -> options.withProperty("jofka.tier.url", "file:" + store)
                                .withProperty("jofka.tier.interval", "2s")
                                .withProperty("jofka.tier.delete-delay", "2s")
                                .withProperty("jofka.backup.interval", "0s")
                                .withProperty("jofka.log.compaction-interval", "500ms")
                                .withProperty("jofka.groups.partitions", "3"));
                Background load = new Background()) {
            cluster.createTopic(
                    "entries", WRITERS, 3, Map.of("remote.storage.enable", "true", "min.insync.replicas", "2"));
            cluster.createTopic(
                    "totals",
                    WRITERS,
                    3,
                    Map.of("cleanup.policy", "compact", "segment.ms", "500", "min.insync.replicas", "2"));
            IntStream.range(0, WRITERS)
                    .forEach(writer -> load.start("writer " + writer, () -> write(cluster, writer, load)));
            for (int round = 0; round < ROUNDS; round++) {
                int wanted = acknowledged.get(0) + 20;
                load.await(DEADLINE, () -> "transactions", () -> acknowledged.get(0) >= wanted);
                int victim = round / 2 % 3 + 1;
                Rest api = cluster.node(victim % 3 + 1).api();
                var backup = CompletableFuture.supplyAsync(
                        () -> Await.served("a backup", () -> api.post("/backups", "")), Thread::startVirtualThread);
                if (round % 2 == 1) {
                    cluster.process(victim).kill();
                    cluster.start(victim);
                }
                backups.put(backup.join().json().path("createdAt").asText(), wanted);
                List.of("entries", "totals").forEach(topic -> cluster.awaitInSync(topic, 3));
            }
            load.finish();
        }
        backups.forEach((time, atLeast) -> {
            try (TestNode node = TestNode.start(
                    NodeOptions.fresh("backup-load-restored").withProperty("jofka.restore.url", "file:" + store))) {
                new EmbeddedCli(node.rest(), store)
                        .run("restore file:DIR --at " + time)
                        .ok();
                IntStream.range(0, WRITERS)
                        .forEach(writer -> assertAgreement(node, store, writer, writer == 0 ? atLeast : 0));
            }
        });
    }

    private static void assertAgreement(TestNode node, Path folder, int writer, int atLeast) {
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        List<String> entries = cli.run("consume entries --end --format value --partition " + writer)
                .ok()
                .lines()
                .toList();
        String total = cli.run("consume totals --end --format value --partition " + writer)
                .ok()
                .lines()
                .reduce("0", (_, later) -> later);

        assertThat(
                entries,
                is(IntStream.rangeClosed(1, Integer.parseInt(total))
                        .mapToObj(Integer::toString)
                        .toList()));
        assertThat(entries.size(), greaterThanOrEqualTo(atLeast));
        assertThat(
                node.api()
                        .get("/groups/g" + writer + "/offsets")
                        .json()
                        .findPath("offset")
                        .asInt(),
                is(entries.size()));
    }

    private void write(TestCluster cluster, int writer, Background load) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "transactional.id",
                "w" + writer,
                "max.block.ms",
                180_000,
                "transaction.timeout.ms",
                180_000);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                var group = new KafkaConsumer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(), "group.id", "g" + writer),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            producer.initTransactions();
            for (int turn = 0; load.running(); turn++) {
                int number = acknowledged.get(writer) + 1;
                producer.beginTransaction();
                for (String topic : List.of("entries", "totals")) {
                    var _ = producer.send(new ProducerRecord<>(topic, writer, "k", Integer.toString(number)));
                }
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition("entries", writer), new OffsetAndMetadata(number)),
                        group.groupMetadata());
                producer.flush();
                if (turn % 4 == 3) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    acknowledged.set(writer, number);
                }
            }
        }
    }
}
