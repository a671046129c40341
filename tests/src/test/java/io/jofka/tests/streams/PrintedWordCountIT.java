package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.streams.Topic;
import io.jofka.tests.PageCode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.ReplayingProxy;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The word count of docs/use/streams.md as it is printed, while requests are repeated and members and nodes are killed. */
@Tag("cluster")
@Tag("extended")
class PrintedWordCountIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final Topic<String, String> COUNTS = Topic.of("counts", Serde.text(), Serde.text());

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.common();

    private final Map<String, Long> sent = new HashMap<>();
    private final Random random = new Random(1);
    private final List<ExampleProcess> members = new ArrayList<>();

    @AfterEach
    void stopMembers() {
        members.forEach(ExampleProcess::close);
    }

    private void startMember(Path folder, String address) throws IOException {
        Path own = Files.createDirectory(folder.resolve("member-" + members.size()));
        String program = PageCode.between("docs/use/streams.md", "<<'JAVA'\n", "\nJAVA\n");
        Files.writeString(own.resolve("WordCount.java"), program.replace("http://localhost:8080", address));
        members.add(new ExampleProcess("WordCount.java", own, List.of()));
    }

    private void send(Producer<String, String> producer) {
        for (int line = 0; line < 300; line++) {
            List<String> words = random.ints(5, 0, 40).mapToObj(n -> "w" + n).toList();
            words.forEach(word -> sent.merge(word, 1L, Long::sum));
            var _ = producer.send("lines", "k" + line, String.join(" ", words));
        }
        producer.flush();
    }

    private void awaitCounts(Latest<String, String> counts) {
        Map<String, String> expected = new HashMap<>();
        sent.forEach((word, count) -> expected.put(word, count.toString()));
        Await.until(
                DEADLINE,
                () -> "the counts are " + counts.read() + " instead of " + expected + "; "
                        + members.stream().map(ExampleProcess::printed).toList(),
                () -> counts.read().equals(expected));
    }

    @Test
    void eachWordIsCountedOnce(@TempDir Path folder) throws IOException, InterruptedException {
        TestCluster cluster = SHARED.get();
        List.of("lines", "counts")
                .forEach(topic -> cluster.createTopic(topic, 3, 3, Map.of("min.insync.replicas", "2")));
        try (JofkaClient client = JofkaClient.connect(
                        cluster.rest().stream().map(URI::toString).toArray(String[]::new));
                ReplayingProxy proxy = new ReplayingProxy(cluster.rest());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text());
                Latest<String, String> counts = new Latest<>(client, COUNTS, "counts")) {
            startMember(folder, proxy.address());
            send(producer);
            awaitCounts(counts);

            startMember(folder, proxy.address());
            send(producer);
            int killed = cluster.leader("word-count.state", 0);
            cluster.process(killed).kill();
            send(producer);
            awaitCounts(counts);

            send(producer);
            members.getFirst().kill();
            cluster.start(killed);
            send(producer);
            awaitCounts(counts);
            assertThat(proxy.replayed(), greaterThan(0));
        }
        TestNode node = cluster.node(1);
        Map<String, Long> last = new HashMap<>();
        Iterator<String> values = Committed.values(node, "counts").iterator();
        for (String word : Committed.all(node, "counts", "key")) {
            long count = Long.parseLong(values.next());
            assertThat("no result is written twice: " + word, count, greaterThan(last.getOrDefault(word, 0L)));
            last.put(word, count);
        }
    }
}
