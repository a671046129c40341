package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.notNullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.RebalanceListener;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Tail;
import io.jofka.sdk.TailConfig;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the SDK promises, with one node. */
class SdkIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static JofkaClient client;

    @BeforeAll
    static void start() {
        node = TestNode.start("sdk");
        client = JofkaClient.connect(node.rest().toString());
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    private static Producer<String, String> producer() {
        return client.producer(Serde.text(), Serde.text());
    }

    private static void produce(String topic, String... values) {
        try (Producer<String, String> producer = producer()) {
            for (String value : values) {
                var _ = producer.send(topic, "key", value);
            }
        }
    }

    /** Polls until so many records came. */
    private static List<String> values(Consumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        Await.until(DEADLINE, () -> count + " records; " + values, () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.size() >= count;
        });
        return values;
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void recordsComeBackAsTheyWereSent(Compression codec) {
        String topic = "whole-" + codec;
        client.admin().topics().create(topic, 3);
        ProducerRecord<String, String> sent = new ProducerRecord<String, String>(topic, "k", "größer")
                .toPartition(2)
                .at(Instant.ofEpochMilli(1_000))
                .with("source", "test");
        try (Producer<String, String> producer =
                client.producer(new ProducerConfig().compression(codec), Serde.text(), Serde.text())) {
            assertThat(producer.send(sent).join().offset(), is(0L));
            producer.send(new ProducerRecord<String, String>(topic, null, null).toPartition(2))
                    .join();
        }
        try (Consumer<String, String> consumer = client.consumer(new ConsumerConfig(), Serde.text(), Serde.text())) {
            consumer.assign(List.of(new TopicPartition(topic, 2)));
            List<ConsumerRecord<String, String>> read = new ArrayList<>();
            Await.until(DEADLINE, "both", () -> read.addAll(consumer.poll(Duration.ofSeconds(1))) && read.size() == 2);
            ConsumerRecord<String, String> first = read.getFirst();
            assertThat(first.header("source"), is("test"));
            assertThat(
                    List.of(first.key(), first.value(), first.timestampMs(), first.offset()),
                    equalTo(List.of("k", "größer", 1_000L, 0L)));
            assertThat(first.headers().stream().map(Header::name).toList(), contains("source"));
            assertThat(read.getLast().value() == null && read.getLast().key() == null, is(true));
        }
    }

    @Test
    void membersShareTheWorkAndGoOnWhereTheGroupStopped() {
        client.admin().topics().create("work", 4);
        Set<TopicPartition> first =
                new ConcurrentSkipListSet<>(java.util.Comparator.comparing(TopicPartition::toString));
        RebalanceListener listener = new RebalanceListener() {
            @Override
            public void onAssigned(Set<TopicPartition> partitions) {
                first.addAll(partitions);
            }

            @Override
            public void onRevoked(Set<TopicPartition> partitions) {
                first.removeAll(partitions);
            }
        };
        produce("work", "a", "b", "c");
        try (Consumer<String, String> one = client.consumer("team", Serde.text(), Serde.text())) {
            one.subscribe(List.of("work"), listener);
            assertThat(values(one, 3), contains("a", "b", "c"));
            assertThat(first, hasSize(4));
            try (Consumer<String, String> two = client.consumer("team", Serde.text(), Serde.text())) {
                two.subscribe("work");
                Await.until(DEADLINE, () -> "half each: " + first + " and " + two.assignment(), () -> {
                    one.poll(Duration.ofMillis(50));
                    two.poll(Duration.ofMillis(50));
                    return first.size() == 2 && two.assignment().size() == 2;
                });
            }
            Await.until(DEADLINE, "all again", () -> {
                one.poll(Duration.ofMillis(50));
                return first.size() == 4;
            });
        }
        assertThat(client.admin().groups().get("team").state(), is("empty"));
        produce("work", "d");
        try (Consumer<String, String> later = client.consumer("team", Serde.text(), Serde.text())) {
            later.subscribeMatching("wor.", new RebalanceListener() {});
            assertThat(values(later, 1), contains("d"));
        }
    }

    @Test
    void seekPauseAndExplicitCommits() {
        client.admin().topics().create("seeks", 1);
        produce("seeks", "a", "b", "c");
        TopicPartition only = new TopicPartition("seeks", 0);
        try (Consumer<String, String> consumer = client.consumer(
                new ConsumerConfig("seeker").autoCommit(false).maxRecords(1), Serde.text(), Serde.text())) {
            consumer.assign(List.of(only));
            consumer.seek(only, 1);
            assertThat(values(consumer, 1), contains("b"));
            consumer.seekToBeginning(List.of(only));
            assertThat(values(consumer, 2), contains("a", "b"));
            consumer.commit();
            assertThat(consumer.committed(), equalTo(Map.of(only, 2L)));
            consumer.seekToBeginning(List.of(only));
            assertThat(values(consumer, 1), contains("a"));
            consumer.pause(List.of(only));
            assertThat(consumer.poll(Duration.ofMillis(50)), empty());
            consumer.resume(List.of(only));
            assertThat(values(consumer, 2), contains("b", "c"));
            consumer.seekToEnd(List.of(only));
            assertThat(consumer.position(only), is(3L));
            consumer.wakeUp();
            assertThat(consumer.poll(DEADLINE), empty());
        }
    }

    private static ConsumerRecord<String, String> next(Tail<String, String> tail) {
        return Objects.requireNonNull(tail.next(DEADLINE), "a record in time");
    }

    @Test
    void aTailFollowsAndAnotherGoesOnAtItsCursor() {
        client.admin().topics().create("live", 2);
        produce("live", "a", "b", "c");
        TailConfig all = TailConfig.of("live").fromEarliest();
        String cursor;
        try (Tail<String, String> tail = client.tail(all, Serde.text(), Serde.text())) {
            assertThat(tail.next(DEADLINE), notNullValue());
            assertThat(next(tail).value(), is("b"));
            cursor = tail.cursor();
        }
        try (Tail<String, String> tail = client.tail(all.cursor(cursor), Serde.text(), Serde.text())) {
            assertThat(next(tail).value(), is("c"));
            produce("live", "d");
            assertThat(next(tail).value(), is("d"));
        }
    }

    @Test
    void whatIsRefusedSaysWhy() {
        ProblemException unknown = assertThrows(
                ProblemException.class, () -> client.admin().topics().get("nowhere"));
        assertThat(unknown.is(Fault.UNKNOWN_TOPIC_OR_PARTITION), is(true));
        try (Producer<String, String> producer = producer()) {
            CompletionException failed = assertThrows(
                    CompletionException.class,
                    () -> producer.send("nowhere", "x").join());
            assertThat(
                    Objects.requireNonNull((JofkaException) failed.getCause()).isRetriable(), is(false));
        }
    }

    @Test
    void administrationReadsBackWhatItHasDone() {
        client.admin().topics().create("managed", 2);
        client.admin().topics().updateConfigs("managed", Map.of("retention.ms", 86_400_000));
        assertThat(client.admin().topics().get("managed").configs(), equalTo(Map.of("retention.ms", "86400000")));
        produce("managed", "a", "b");
        assertThat(
                client.admin().topics().offsets("managed", "latest").offsets().stream()
                        .map(at -> at.offset())
                        .toList(),
                containsInAnyOrder(0L, 2L));
        assertThat(client.admin().nodes().list().items(), hasSize(1));
        assertThat(client.admin().events().after(0, "topic.").items().isEmpty(), is(false));
        client.admin().topics().delete("managed");
        assertThrows(ProblemException.class, () -> client.admin().topics().partitions("managed"));
    }
}
