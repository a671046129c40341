package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ExactlyOnceIT {
    private static final int KEYS = 20;
    private static final int ROUNDS = 3;
    private static final int EVENTS = 10_000;

    /** Who reads committed records sees the numbers 1, 2, 3 and so on of each key, without a gap or a repetition. */
    @Test
    void everyResultIsThereOnceWhenMembersAreKilled() throws InterruptedException {
        Path scratch = Folders.temporary("exactly-once");
        List<ExampleProcess> members = new ArrayList<>();
        try (TestNode node = TestNode.start("exactly-once");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text());
                Consumer<String, Long> reader = client.consumer("readers", Serde.text(), Serde.int64())) {
            client.admin().topics().create("events", 3);
            client.admin().topics().create("numbers", 1);
            reader.assign(List.of(new TopicPartition("numbers", 0)));
            Map<String, List<Long>> numbers = new TreeMap<>();
            members.add(start(node, scratch, 0));
            members.add(start(node, scratch, 1));
            for (int round = 1; round <= ROUNDS; round++) {
                for (int i = 0; i < EVENTS; i++) {
                    producer.send("events", "key" + i % KEYS).exceptionally(e -> {
                        throw new AssertionError(e);
                    });
                }
                int half = (round * 2 - 1) * EVENTS / 2;
                Await.until(
                        Duration.ofSeconds(90),
                        () -> "half of a round is there; " + members.getLast().printed(),
                        () -> read(reader, numbers) >= half);
                members.get(round % 2).kill();
                members.set(round % 2, start(node, scratch, round + 1));
            }
            Await.until(
                    Duration.ofSeconds(90),
                    () -> "all numbers are there; " + members.getLast().printed(),
                    () -> read(reader, numbers) >= ROUNDS * EVENTS);
            List<Long> each =
                    LongStream.rangeClosed(1, ROUNDS * EVENTS / KEYS).boxed().toList();
            numbers.forEach((key, found) -> assertThat(key, found, is(each)));
        } finally {
            members.forEach(ExampleProcess::close);
            Folders.delete(scratch);
        }
    }

    private static ExampleProcess start(TestNode node, Path scratch, int number) {
        return new ExampleProcess(RunningNumbers.class.getName(), node, scratch.resolve("member" + number));
    }

    /** Reads what is new. Returns how many numbers there are. */
    private static int read(Consumer<String, Long> reader, Map<String, List<Long>> numbers) {
        for (ConsumerRecord<String, Long> record : reader.poll(Duration.ofMillis(200))) {
            numbers.computeIfAbsent(String.valueOf(record.key()), any -> new ArrayList<>())
                    .add(record.value());
        }
        return numbers.values().stream().mapToInt(List::size).sum();
    }
}
