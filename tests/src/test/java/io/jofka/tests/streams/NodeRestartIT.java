package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.examples.streams.WordCount;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.tests.Killable;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeRestartIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final int WORDS = 100;
    private static final int ROUNDS = 2;

    /** The application waits for the cluster and goes on by itself. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeThatFailsCostsTimeButNoCount(boolean exactlyOnce) {
        Path scratch = Folders.temporary("node-restart");
        try (TestCluster cluster = Killable.single("node-restart");
                JofkaClient client = JofkaClient.connect(cluster.node(1).rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text());
                Latest<String, Long> counts = new Latest<>(client, WordCount.COUNTS, "counts")) {
            client.admin().topics().create("lines", 3);
            client.admin().topics().create("counts", 1);
            StreamsConfig config = new StreamsConfig().dir(scratch).exactlyOnce(exactlyOnce);
            try (Streams app = Streams.start(client, WordCount.topology(), config)) {
                assertThat(app.awaitReady(DEADLINE), is(true));
                for (int round = 1; round <= ROUNDS; round++) {
                    for (int i = 0; i < 20 * WORDS; i++) {
                        producer.send("lines", "w" + i % WORDS + " w" + (i + 1) % WORDS)
                                .exceptionally(e -> {
                                    throw new AssertionError(e);
                                });
                    }
                    if (round < ROUNDS) {
                        // in the middle of the work
                        cluster.kill(1);
                        cluster.start(1);
                    }
                }
                Map<String, Long> expected = new HashMap<>();
                for (int i = 0; i < WORDS; i++) {
                    expected.put("w" + i, 40L * ROUNDS);
                }
                Await.until(
                        DEADLINE,
                        () -> "counts are " + counts.read(),
                        () -> counts.read().equals(expected));
                assertThat(app.awaitReady(DEADLINE), is(true));
            }
        } finally {
            Folders.delete(scratch);
        }
    }
}
