package io.jofka.tests.sdk;

import io.jofka.api.model.GroupOffset;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Tail;
import io.jofka.sdk.TailConfig;
import io.jofka.sdk.error.ProblemException;
import io.jofka.tests.harness.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A client, the steps that tests of the SDK share, and the warnings of the SDK. */
final class SdkFixture extends Handler implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofSeconds(90);
    static final Serde<Integer> NUMBERS = Serde.of(
            number -> number.toString().getBytes(StandardCharsets.UTF_8),
            bytes -> Integer.valueOf(new String(bytes, StandardCharsets.UTF_8)));

    private static final Logger SDK = Logger.getLogger("io.jofka.sdk");

    final JofkaClient client;
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    SdkFixture(JofkaClient client) {
        this.client = client;
        SDK.addHandler(this);
    }

    /** Creates a topic in which partition p has the numbers from 100 p on. */
    void numbers(String topic, int partitions, int each) {
        client.admin().topics().create(topic, partitions);
        for (int p = 0; p < partitions; p++) {
            send(
                    topic,
                    p,
                    IntStream.range(100 * p, 100 * p + each)
                            .mapToObj(Integer::toString)
                            .toArray(String[]::new));
        }
    }

    void send(String topic, int partition, String... values) {
        try (var producer = client.producer(Serde.text(), Serde.text())) {
            Stream.of(values)
                    .map(value -> producer.send(
                            new ProducerRecord<String, String>(topic, null, value).toPartition(partition)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    <V> List<ConsumerRecord<String, V>> read(String topic, Serde<V> values, int count) {
        try (Tail<String, V> tail = client.tail(TailConfig.of(topic).fromEarliest(), Serde.text(), values)) {
            return Stream.generate(() -> Objects.requireNonNull(tail.next(DEADLINE), "a record of " + topic))
                    .limit(count)
                    .toList();
        }
    }

    /** The sum of a group's offsets. */
    long committed(String group) {
        try {
            return client.admin().groups().offsets(group).stream()
                    .mapToLong(GroupOffset::offset)
                    .sum();
        } catch (ProblemException e) {
            if (e.problem().status() != 404) {
                throw e;
            }
            return 0;
        }
    }

    void awaitCommitted(String group, long sum) {
        Await.until(DEADLINE, () -> sum + " committed, not " + committed(group), () -> committed(group) == sum);
    }

    boolean hasWarned(String part) {
        return warnings.stream().anyMatch(warning -> warning.contains(part));
    }

    void awaitWarning(String part) {
        Await.until(DEADLINE, () -> part + " in " + warnings, () -> hasWarned(part));
    }

    @Override
    public void publish(LogRecord record) {
        warnings.add(record.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        client.close();
        SDK.removeHandler(this);
    }
}
