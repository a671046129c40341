package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.streams.Errors;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Records that are large, slow or of a strange time must not stop an application for good. */
class HardRecordsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final long SLOW_NANOS = Duration.ofMillis(20).toNanos();
    private static final int RECORDS = 10;
    private static TestNode node;
    private static JofkaClient client;
    private static Path scratch;

    @BeforeAll
    static void start() {
        scratch = Folders.temporary("hard");
        node = TestNode.start("hard");
        client = JofkaClient.connect(node.rest().toString());
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
        Folders.delete(scratch);
    }

    private static Topic<String, String> topic(String name, Map<String, Object> configs) {
        client.admin().topics().create(new TopicSpec(name, 1, null, null, configs));
        return Topic.of(name, Serde.text(), Serde.text());
    }

    @Test
    void recordsOfAnySizeAndTimeAreHandled() {
        Topic<String, String> documents = topic("documents", Map.of("max.message.bytes", 8 << 20))
                .timed(text -> text.startsWith("far") ? Instant.parse("9999-12-31T00:00:00Z") : Instant.now());
        Topic<String, String> out = topic("kinds", Map.of());
        Topology topology = new Topology("hard-records");
        topology.stream(documents)
                .keyBy(Topic.own("by-kind", Serde.text(), Serde.text()), text -> text.substring(0, 3))
                .map(text -> {
                    if (text.startsWith("bad")) {
                        throw new IllegalArgumentException("too bad");
                    }
                    return "ok";
                })
                .to(out);
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text());
                Streams app = Streams.start(client, topology, new StreamsConfig().dir(scratch))) {
            producer.send("documents", "bad" + "x".repeat(2 << 20)).join();
            producer.send("documents", "big" + "x".repeat(2 << 20)).join();
            producer.send("documents", "far").join();
            producer.send("documents", "end").join();
            try (Latest<String, String> latest = new Latest<>(client, out, "kinds")) {
                Await.until(
                        DEADLINE,
                        () -> "kinds: " + latest.read() + ", ended: " + !app.awaitReady(Duration.ZERO),
                        () -> latest.read().equals(Map.of("big", "ok", "far", "ok", "end", "ok")));
            }
            Topic<String, String> errors = Topic.of("hard-records.errors", Serde.text(), Serde.text());
            try (Latest<String, String> latest = new Latest<>(client, errors, "hard-records.errors")) {
                Await.until(
                        DEADLINE,
                        () -> "errors: " + latest.read().keySet(),
                        () -> latest.read().keySet().equals(Set.of("bad")));
            }
        }
    }

    /** The results of the others are visible while the last record waits for them. */
    @Test
    void slowStepsHoldBackNoOtherResults() throws Exception {
        Topic<String, String> in = topic("slow-in", Map.of());
        Topic<String, String> out = topic("slow-out", Map.of());
        CompletableFuture<Void> isVisible = new CompletableFuture<>();
        CompletableFuture<Boolean> hasWaited = new CompletableFuture<>();
        Topology topology = new Topology("slow");
        topology.stream(in)
                .onError(Errors.deadLetter().retry(1, Duration.ofMillis(1)))
                .map(number -> {
                    LockSupport.parkNanos(SLOW_NANOS);
                    if (number.equals(Integer.toString(RECORDS - 1))) {
                        isVisible.completeOnTimeout(null, 20, TimeUnit.SECONDS).join();
                        hasWaited.complete(true);
                    }
                    return number;
                })
                .to(out);
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send("slow-in", "k" + i, Integer.toString(i)).join();
            }
            StreamsConfig config = new StreamsConfig().dir(scratch).commitEvery(Duration.ofMillis(10));
            try (Streams app = Streams.start(client, topology, config);
                    Latest<String, String> latest = new Latest<>(client, out, "slow-out")) {
                assertThat(app.awaitReady(DEADLINE), is(true));
                Await.until(
                        DEADLINE,
                        () -> "slow: " + latest.read(),
                        () -> latest.read().containsKey("k0"));
                assertThat(hasWaited.isDone(), is(false));
                isVisible.complete(null);
                Await.until(
                        DEADLINE,
                        () -> "slow: " + latest.read(),
                        () -> latest.read().size() == RECORDS);
                // longer than the pauses of a retry
                assertThat(client.admin().transactions().get("slow.state-0").timeoutMs(), is(600_000));
            }
        }
    }
}
