package io.jofka.messaging;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.model.GroupOffset;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** A topic with one partition. */
record TopicFixture(JofkaClient client, String name) {
    static TopicFixture create(JofkaClient client, String name) {
        client.admin().topics().create(name, 1);
        return new TopicFixture(client, name);
    }

    void write(String... values) {
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            List.of(values)
                    .forEach(value -> producer.send(name, "key " + value, value).join());
        }
    }

    List<ConsumerRecord<String, String>> read(int count) {
        try (Consumer<String, String> consumer = client.consumer(new ConsumerConfig(), Serde.text(), Serde.text())) {
            consumer.assign(List.of(new TopicPartition(name, 0)));
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            await(count, () -> {
                records.addAll(consumer.poll(Duration.ofMillis(100)));
                return records.size();
            });
            return records;
        }
    }

    /** The group must exist. */
    List<Long> committed(String group) {
        return client.admin().groups().offsets(group).stream()
                .map(GroupOffset::offset)
                .toList();
    }

    static <T> void await(T expected, Supplier<T> actual) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Inbox.DEADLINE_SECONDS);
        T last = actual.get();
        while (!expected.equals(last) && end - System.nanoTime() > 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            last = actual.get();
        }
        assertThat(last, is(expected));
    }
}
