package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.examples.streams.WordCount;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WordCountIT {
    private static final int LINES = 30_000;
    private static final int VOCABULARY = 500;

    /** Each line is counted once, although members that are killed repeat what they had not committed. */
    @Test
    void countsAreExactWhenMembersAreKilled() throws InterruptedException {
        Path scratch = Folders.temporary("word-count");
        try (TestNode node = TestNode.start("word-count");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text());
                Latest<String, Long> counts = new Latest<>(client, WordCount.COUNTS, "counts")) {
            client.admin().topics().create("lines", 4);
            client.admin().topics().create("counts", 2);
            Map<String, Long> expected = new HashMap<>();
            ExampleProcess first = new ExampleProcess("WordCount", node, scratch.resolve("first"));
            ExampleProcess second = new ExampleProcess("WordCount", node, scratch.resolve("second"));
            try {
                send(producer, expected, 1);
                Await.until(
                        Duration.ofSeconds(40),
                        () -> "counts of a first part; " + first.printed(),
                        () -> counts.read().size() == VOCABULARY);
                Await.until(
                        Duration.ofSeconds(20),
                        "both members have tasks",
                        () -> client.admin().groups().members("word-count").stream()
                                        .filter(member -> !member.assignment().isEmpty())
                                        .count()
                                == 2);
                send(producer, expected, 2);
                second.kill();
                send(producer, expected, 3);
                try (ExampleProcess third = new ExampleProcess("WordCount", node, scratch.resolve("second"))) {
                    Await.until(
                            Duration.ofSeconds(60),
                            () -> "all lines are counted; " + first.printed() + third.printed(),
                            () -> sum(counts.read()) >= sum(expected));
                    assertThat(counts.read(), is(expected));
                    assertThat(first.stop(), is(143));
                }
            } finally {
                first.close();
                second.close();
            }
        } finally {
            Folders.delete(scratch);
        }
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    private static void send(Producer<String, String> producer, Map<String, Long> expected, int seed) {
        Random random = new Random(seed);
        for (int i = 0; i < LINES / 3; i++) {
            StringBuilder line = new StringBuilder();
            for (int word = 0; word < 5; word++) {
                String next = "w" + random.nextInt(VOCABULARY);
                expected.merge(next, 1L, Long::sum);
                line.append(word == 0 ? "" : " ").append(next);
            }
            producer.send("lines", line.toString()).exceptionally(e -> {
                throw new AssertionError(e);
            });
        }
        producer.flush();
    }
}
