package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Retention empties each partition at the moment at which somebody writes to it again. {@code -Dretention.seconds=600} goes
 * on for longer.
 */
@Tag("extended")
class RetentionIT {
    private static final String TOPIC = "short-lived";
    private static final int PARTITIONS = 300;
    private static final long RETENTION_MS = 1_500;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("retention.seconds", 12));

    /** Create time of the newest acknowledged record of each partition, which is also its value. */
    private final AtomicLongArray acknowledged = new AtomicLongArray(PARTITIONS);

    private final Queue<String> refused = new ConcurrentLinkedQueue<>();
    private volatile boolean killing;

    @Test
    void whatIsYoungerThanItsRetentionSurvivesAKill() {
        NodeOptions options = NodeOptions.fresh("retention").withProperty("jofka.log.retention-interval", "100ms");
        NodeProcess node = NodeProcess.start(options);
        try {
            node.api().createTopic(TOPIC, PARTITIONS, Map.of("retention.ms", Long.toString(RETENTION_MS)));
            long killed = writeWheneverTheLastHasExpired(node);
            assertThat("refused writes", List.copyOf(refused), empty());

            // the first pass comes an hour after the start, so that what was young at the kill is still there
            node = NodeProcess.start(options.withProperty("jofka.log.retention-interval", "1h"));
            Map<Integer, Set<Long>> readable = readAll(node.kafka());
            int young = 0;
            for (int partition = 0; partition < PARTITIONS; partition++) {
                long newest = acknowledged.get(partition);
                if (newest > killed - RETENTION_MS) {
                    young++;
                    assertThat(
                            "record of " + newest + " in partition " + partition + ", " + (killed - newest)
                                    + " ms old at the kill",
                            readable.getOrDefault(partition, Set.of()).contains(newest),
                            is(true));
                }
            }
            assertThat("partitions with a young record", young, greaterThan(PARTITIONS / 3));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + node.logTail(), e);
        } finally {
            node.close();
        }
    }

    /** Kills the node as soon as the time is up and enough partitions have a young record; returns when that was. */
    private long writeWheneverTheLastHasExpired(NodeProcess node) {
        long end = System.nanoTime() + LENGTH.toNanos();
        long[] sent = new long[PARTITIONS];
        Set<String> unnamed = Set.of();
        long nextLook = System.nanoTime();
        try (KafkaProducer<Void, Long> producer = producer(node.kafka())) {
            while (refused.isEmpty() && (System.nanoTime() < end || young(RETENTION_MS / 2) <= PARTITIONS / 2)) {
                assertThat(
                        "enough young records to kill the node", System.nanoTime(), lessThan(end + PATIENCE.toNanos()));
                long now = System.currentTimeMillis();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    boolean answered = acknowledged.get(partition) == sent[partition];
                    if (answered && now - sent[partition] > RETENTION_MS) {
                        sent[partition] = now;
                        send(producer, partition, now);
                    }
                }
                if (System.nanoTime() > nextLook) {
                    Set<String> before = unnamed;
                    unnamed = openFilesWithoutName(node.pid());
                    Set<String> still = new HashSet<>(unnamed);
                    still.retainAll(before);
                    assertThat("files that are open for seconds and have no name", still, empty());
                    nextLook = System.nanoTime() + Duration.ofSeconds(3).toNanos();
                }
                LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
            }
            killing = true;
            node.kill();
            long killed = System.currentTimeMillis();
            producer.close(Duration.ZERO);
            return killed;
        }
    }

    private int young(long mostMs) {
        long oldest = System.currentTimeMillis() - mostMs;
        return (int) IntStream.range(0, PARTITIONS)
                .filter(partition -> acknowledged.get(partition) > oldest)
                .count();
    }

    private void send(KafkaProducer<Void, Long> producer, int partition, long now) {
        var _ = producer.send(new ProducerRecord<>(TOPIC, partition, now, null, now), (stored, failure) -> {
            if (failure == null) {
                acknowledged.set(partition, now);
            } else if (!killing) {
                refused.add("partition " + partition + ": " + failure);
            }
        });
    }

    /** What a process has open though it was deleted: the segments that retention has dropped a moment ago, and no others. */
    private static Set<String> openFilesWithoutName(long pid) {
        Set<String> found = new HashSet<>();
        Path folder = Path.of("/proc", Long.toString(pid), "fd");
        if (!Files.isDirectory(folder)) {
            return found;
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
            for (Path open : all) {
                try {
                    String target = Files.readSymbolicLink(open).toString();
                    if (target.endsWith(" (deleted)") && target.contains(TOPIC)) {
                        found.add(open.getFileName() + " " + target);
                    }
                } catch (IOException closedMeanwhile) {
                    // nothing to look at
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static KafkaProducer<Void, Long> producer(String address) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", address, "linger.ms", 0, "retries", 0, "enable.idempotence", false),
                (topic, key) -> null,
                new LongSerializer());
    }

    private static Map<Integer, Set<Long>> readAll(String address) {
        List<TopicPartition> all = new ArrayList<>();
        IntStream.range(0, PARTITIONS).forEach(partition -> all.add(new TopicPartition(TOPIC, partition)));
        Map<Integer, Set<Long>> values = new HashMap<>();
        try (KafkaConsumer<byte[], Long> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", address), (topic, key) -> key, new LongDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            Await.until(Duration.ofSeconds(60), "all records", () -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> values.computeIfAbsent(record.partition(), _ -> new HashSet<>())
                                .add(record.value()));
                return all.stream()
                        .allMatch(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L));
            });
        }
        return values;
    }
}
