package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;

import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The topologies of {@link RandomTopologyTest} on a node. {@code -Dseeds=} sets their number. */
class RandomTopologyIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int AT_ONCE = 6;

    @Test
    void resultsAreThoseOfPlainLoops(@TempDir Path folder) {
        try (TestNode node = TestNode.start("random-topologies");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, Long> producer = client.producer(Serde.text(), Serde.int64())) {
            for (int first = 1; first <= Integer.getInteger("seeds", 12); first += AT_ONCE) {
                List<RandomTopology> all = LongStream.range(first, first + AT_ONCE)
                        .mapToObj(RandomTopology::new)
                        .toList();
                all.forEach(random -> load(client, producer, random));
                List<Streams> apps = all.stream()
                        .map(random -> Streams.start(
                                client,
                                random.topology,
                                new StreamsConfig().dir(folder).idle(Duration.ofSeconds(1))))
                        .toList();
                try {
                    for (RandomTopology random : all) {
                        Supplier<List<String>> results = () -> Committed.values(node, random.out.toString()).stream()
                                .sorted()
                                .toList();
                        Await.until(
                                DEADLINE,
                                () -> random.steps + " gives " + results.get() + " instead of " + random.expected(),
                                () -> results.get().equals(random.expected()));
                        assertThat(Committed.all(node, random.topology.plan().errorTopic(), "headers"), empty());
                    }
                } finally {
                    apps.forEach(Streams::close);
                }
            }
        }
    }

    private static void load(JofkaClient client, Producer<String, Long> producer, RandomTopology random) {
        Stream.of(random.in, random.side, random.empty, random.out)
                .forEach(topic -> client.admin()
                        .topics()
                        .create(new TopicSpec(topic.toString(), 2, null, null, Map.of("retention.ms", -1))));
        List<CompletableFuture<?>> sent = new ArrayList<>();
        Map.of(random.in, random.inputs, random.side, random.sideInputs)
                .forEach((topic, events) -> events.forEach(event -> sent.add(producer.send(new ProducerRecord<>(
                        topic.toString(),
                        null,
                        Instant.ofEpochMilli(event.timeMs()),
                        event.key(),
                        event.value(),
                        List.of())))));
        sent.forEach(CompletableFuture::join);
    }
}
