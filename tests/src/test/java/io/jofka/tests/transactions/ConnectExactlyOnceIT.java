package io.jofka.tests.transactions;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.tools.ConnectWorker;
import io.jofka.tests.tools.KafkaProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A source of Kafka Connect with {@code exactly.once.support=required}, whose worker and whose node are killed. */
@Tag("cluster")
@Tag("extended")
class ConnectExactlyOnceIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int LINES = 2_000;

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    @Test
    void eachLineIsThereOnce() throws IOException {
        assumeTrue(KafkaProgram.isThere(), "Kafka's programs are not there (tests/bench/prepare): they are not run");
        Path folder = Folders.temporary("connect-once");
        TestCluster cluster = SHARED.get();
        try {
            cluster.createTopic("lines", 1, 3, Map.of("min.insync.replicas", "2"));
            Path file = Files.createFile(folder.resolve("in"));
            List<String> seen = new ArrayList<>();
            try (ConnectWorker first = worker(cluster, folder);
                    KafkaConsumer<String, String> reader = reader(cluster)) {
                first.connector(
                        "source",
                        Map.of(
                                "connector.class",
                                "FileStreamSource",
                                "file",
                                file,
                                "topic",
                                "lines",
                                "batch.size",
                                100,
                                "exactly.once.support",
                                "required"));
                write(file, 0);
                awaitLines(first, reader, seen, LINES / 2);
                first.kill();
                write(file, 1);
                try (ConnectWorker second = worker(cluster, folder)) {
                    awaitLines(second, reader, seen, LINES + LINES / 2);
                    int leader = cluster.leader("lines", 0);
                    cluster.process(leader).kill();
                    cluster.start(leader);
                    write(file, 2);
                    awaitLines(second, reader, seen, 3 * LINES);
                }
            }
            assertThat(
                    seen,
                    is(IntStream.range(0, 3 * LINES).mapToObj(i -> "line " + i).toList()));
        } finally {
            Folders.delete(folder);
        }
    }

    private static ConnectWorker worker(TestCluster cluster, Path folder) throws IOException {
        return ConnectWorker.start("once", cluster.bootstrap(), folder, "exactly.once.source.support=enabled");
    }

    private static KafkaConsumer<String, String> reader(TestCluster cluster) {
        KafkaConsumer<String, String> reader = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer());
        List<TopicPartition> lines = List.of(new TopicPartition("lines", 0));
        reader.assign(lines);
        reader.seekToBeginning(lines);
        return reader;
    }

    private static void write(Path file, int part) throws IOException {
        List<String> lines = IntStream.range(part * LINES, (part + 1) * LINES)
                .mapToObj(i -> "line " + i)
                .toList();
        Files.write(file, lines, StandardOpenOption.APPEND);
    }

    private static void awaitLines(
            ConnectWorker worker, KafkaConsumer<String, String> reader, List<String> seen, int count) {
        Await.until(DEADLINE, () -> seen.size() + " of " + count + " lines, " + worker, () -> {
            reader.poll(Duration.ofMillis(100)).forEach(record -> seen.add(record.value()));
            return seen.size() >= count;
        });
    }
}
