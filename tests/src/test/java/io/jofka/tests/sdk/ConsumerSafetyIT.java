package io.jofka.tests.sdk;

import static io.jofka.tests.sdk.SdkFixture.DEADLINE;
import static io.jofka.tests.sdk.SdkFixture.NUMBERS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Interceptor;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Listener;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.RebalanceListener;
import io.jofka.sdk.RecordMetadata;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Tail;
import io.jofka.sdk.TailConfig;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.Worker;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.UnreadableRecord;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers and producers of applications that take no care: nothing is skipped or dropped without a word. */
class ConsumerSafetyIT {
    private static final Duration ENDLESS = Duration.ofMillis(Long.MAX_VALUE);

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    private final SdkFixture sdk =
            new SdkFixture(JofkaClient.connect(node.rest().toString()));
    private final JofkaClient client = sdk.client;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("consumer-safety").withProperty("jofka.groups.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void close() {
        sdk.close();
    }

    private static List<Integer> poll(Consumer<String, Integer> consumer) {
        List<Integer> values = new ArrayList<>();
        Await.until(DEADLINE, "records", () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return !values.isEmpty();
        });
        return values;
    }

    @Test
    void aLoopThatCatchesTheExceptionOfItsHandlerSkipsNothing() {
        sdk.numbers("caught", 1, 8);
        TopicPartition partition = new TopicPartition("caught", 0);
        List<Integer> saved = new ArrayList<>();
        AtomicInteger calls = new AtomicInteger();
        try (Consumer<String, Integer> consumer =
                client.consumer(new ConsumerConfig("caught").maxRecords(3), Serde.text(), NUMBERS)) {
            consumer.subscribe("caught");
            Await.until(DEADLINE, "the last record", () -> {
                try {
                    consumer.poll(Duration.ofMillis(100), records -> {
                        List<Integer> values =
                                records.stream().map(ConsumerRecord::value).toList();
                        records.clear();
                        if (calls.incrementAndGet() % 2 == 0) {
                            throw new ArithmeticException("the handler fails");
                        }
                        saved.addAll(values);
                    });
                } catch (ArithmeticException expected) {
                    consumer.commit();
                    assertThat(consumer.committed(), is(Map.of(partition, (long) saved.size())));
                }
                return saved.contains(7);
            });
        }
        assertThat(saved, contains(0, 1, 2, 3, 4, 5, 6, 7));
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "commit-on-revoke", "other-thread", "interrupt", "subscribe"})
    void theLastPollIsNotCommittedUnlessItIsConfirmed(String end) {
        sdk.numbers(end, 1, 10);
        try (Consumer<String, Integer> consumer =
                client.consumer(new ConsumerConfig(end).maxRecords(4), Serde.text(), NUMBERS)) {
            consumer.subscribe(List.of(end), new RebalanceListener() {
                @Override
                public void onRevoked(Set<TopicPartition> partitions) {
                    if (end.equals("commit-on-revoke")) {
                        consumer.commit();
                    }
                }
            });
            assertThat(poll(consumer), contains(0, 1, 2, 3));
            assertThat(poll(consumer), contains(4, 5, 6, 7));
            switch (end) {
                case "other-thread" ->
                    CompletableFuture.runAsync(consumer::close).join();
                case "subscribe" -> consumer.subscribe("another");
                case "interrupt" -> {
                    Thread.currentThread().interrupt();
                    assertThrows(CancellationException.class, () -> consumer.poll(ENDLESS));
                }
                default -> {}
            }
        }
        assertThat(Thread.interrupted(), is(end.equals("interrupt")));
        assertThat(sdk.committed(end), is(4L));
    }

    @Test
    void closeKeepsWhatTheApplicationHasCommittedAndEndsAWaitingPoll() {
        sdk.numbers("partly", 1, 10);
        try (Consumer<String, Integer> consumer = client.consumer("partly", Serde.text(), NUMBERS)) {
            consumer.subscribe("partly");
            assertThat(consumer.poll(ENDLESS), hasSize(10));
            consumer.commit(Map.of(new TopicPartition("partly", 0), 6L));
        }
        assertThat(sdk.committed("partly"), is(6L));
        Consumer<String, Integer> idle =
                client.consumer(new ConsumerConfig("idle").from(ConsumerConfig.From.LATEST), Serde.text(), NUMBERS);
        idle.subscribe("partly");
        var polling = CompletableFuture.supplyAsync(() -> idle.poll(ENDLESS), task -> new Thread(task).start());
        // a successor must not start at a later end
        sdk.awaitCommitted("idle", 10);
        idle.close();
        assertThat(polling.join(), empty());
    }

    @Test
    void anUnreadableRecordHasItsAddressAndCanBeParked() {
        sdk.numbers("unreadable", 1, 1);
        sdk.send("unreadable", 0, "text", "2");
        try (Consumer<String, Integer> consumer = client.consumer("seeking", Serde.text(), NUMBERS)) {
            consumer.subscribe("unreadable");
            assertThat(poll(consumer), contains(0));
            UnreadableRecord e = assertThrows(DataException.class, () -> poll(consumer))
                    .unreadableRecord()
                    .orElseThrow();
            assertThat(e.value(), is("text".getBytes(StandardCharsets.UTF_8)));
            consumer.seek(new TopicPartition(e.topic(), e.partition()), e.offset() + 1);
            assertThat(poll(consumer), contains(2));
        }
        List<Long> parked = new ArrayList<>();
        ConsumerConfig parking = new ConsumerConfig("parking").onUnreadable(e -> parked.add(e.offset()));
        try (Consumer<String, Integer> consumer = client.consumer(parking, Serde.text(), NUMBERS)) {
            consumer.subscribe("unreadable");
            Await.until(DEADLINE, "the last record", () -> poll(consumer).contains(2));
        }
        assertThat(parked, contains(1L));
    }

    @Test
    void anInterceptorThatThrowsLosesNoRecord() {
        sdk.numbers("intercepted", 1, 3);
        AtomicInteger failures = new AtomicInteger(2);
        ConsumerConfig config = new ConsumerConfig("intercepted").interceptor(new Interceptor() {
            @Override
            public ConsumerRecord<byte[], byte[]> afterRead(ConsumerRecord<byte[], byte[]> record) {
                if (record.offset() == 1 && failures.getAndDecrement() > 0) {
                    throw new IllegalStateException("the key store is down");
                }
                return record;
            }
        });
        try (Consumer<String, Integer> consumer = client.consumer(config, Serde.text(), NUMBERS)) {
            consumer.subscribe("intercepted");
            assertThat(poll(consumer), contains(0));
            assertThrows(IllegalStateException.class, () -> poll(consumer));
            assertThat(poll(consumer), contains(1, 2));
        }
    }

    @Test
    void recordsThatWereDeletedUnreadAreLogged() {
        sdk.numbers("deleted", 1, 5);
        client.admin().topics().truncate("deleted", 0, 3);
        TopicPartition only = new TopicPartition("deleted", 0);
        try (Consumer<String, Integer> consumer = client.consumer(new ConsumerConfig(), Serde.text(), NUMBERS)) {
            consumer.assign(List.of(only));
            consumer.seek(only, 1);
            assertThat(poll(consumer), contains(3, 4));
        }
        assertThat(sdk.hasWarned("Offset 1 of deleted-0 was deleted"), is(true));
        TailConfig config = TailConfig.of("deleted").fromEarliest();
        try (Tail<String, Integer> tail = client.tail(config, Serde.text(), NUMBERS)) {
            assertThat(Objects.requireNonNull(tail.next(DEADLINE)).value(), is(3));
            config = config.cursor(tail.cursor());
        }
        client.admin().topics().truncate("deleted", 0, 5);
        try (Tail<String, Integer> _ = client.tail(config, Serde.text(), NUMBERS)) {
            sdk.awaitWarning("were deleted before the tail read them");
        }
    }

    @Test
    void aRecordThatWouldBeDeletedBeforeItIsDueFails() {
        node.api().createTopic("delayed", 1, Map.of("retention.ms", "86400000", "cleanup.policy", "compact,delete"));
        ProducerRecord<String, Integer> job = new ProducerRecord<>("delayed", "key", 1);
        try (Producer<String, Integer> producer = client.producer(Serde.text(), NUMBERS)) {
            producer.send(job.deliverAt(Instant.now().plus(Duration.ofHours(23))))
                    .join();
            CompletableFuture<?> late =
                    producer.send(job.deliverAt(Instant.now().plus(Duration.ofHours(25))));
            assertThat(
                    assertThrows(CompletionException.class, late::join).getMessage(), containsString("retention.ms"));
        }
    }

    @Test
    void aLackOfMemoryInAThreadOfTheSdkLosesNothingAndStallsNothing() {
        sdk.numbers("memory", 1, 3);
        Set<ClientMetrics.Meter> failed = ConcurrentHashMap.newKeySet();
        ClientMetrics failing = new ClientMetrics() {
            @Override
            public void count(Meter counter, long amount) {
                if (amount > 0 && counter != Meter.REBALANCES && failed.add(counter)) {
                    throw new OutOfMemoryError("once, at " + counter);
                }
            }
        };
        ClientConfig config = ClientConfig.of(node.rest().toString());
        try (JofkaClient own = new JofkaClient(config.metrics(failing));
                Producer<String, Integer> producer = own.producer(Serde.text(), NUMBERS);
                Consumer<String, Integer> consumer = own.consumer("memory", Serde.text(), NUMBERS)) {
            assertThat(producer.send("memory", 3).join().offset(), is(3L));
            consumer.subscribe("memory");
            assertThrows(OutOfMemoryError.class, () -> poll(consumer));
            assertThat(poll(consumer), contains(0, 1, 2, 3));
        }
        try (JofkaClient own = new JofkaClient(config.credentials(() -> {
                    throw new OutOfMemoryError("always");
                }));
                Worker worker = own.worker("memory", Serde.text(), NUMBERS).start(_ -> {})) {
            assertThat(
                    assertThrows(IllegalStateException.class, () -> worker.await(DEADLINE))
                            .getMessage(),
                    containsString("always"));
        }
    }

    @Test
    void everyFailedSendIsLoggedByTheEndOfClose() {
        try (Producer<String, Integer> producer = client.producer(Serde.text(), NUMBERS)) {
            var _ = producer.send("misspelled", 1);
            assertThat(sdk.hasWarned("for topic 'misspelled'"), is(true));
            var _ = producer.send("forgotten", 2);
        }
        assertThat(sdk.hasWarned("for topic 'forgotten'"), is(true));
    }

    @Test
    void queuedRecordsSurviveAnInterruptAndAProducerThatIsNeverClosed() {
        client.admin().topics().create("queued", 1);
        ProducerConfig config =
                new ProducerConfig().linger(ENDLESS).deliveryTimeout(ENDLESS).maxBlock(ENDLESS);
        List<CompletableFuture<RecordMetadata>> sent = new ArrayList<>();
        try (JofkaClient own =
                new JofkaClient(ClientConfig.of(node.rest().toString()).timeout(ENDLESS))) {
            Producer<String, Integer> closed = own.producer(config, Serde.text(), NUMBERS);
            Producer<String, Integer> open = own.producer(config, Serde.text(), NUMBERS);
            for (Producer<String, Integer> producer : List.of(closed, open)) {
                producer.send("queued", 0).join();
                sent.add(producer.send("queued", 1));
            }
            Thread.currentThread().interrupt();
            closed.close(ENDLESS);
            assertThat(Thread.interrupted(), is(true));
        }
        assertThat(sent.stream().map(record -> record.join().offset()).toList(), contains(2L, 3L));
    }

    @Test
    void allClientsWaitForANodeThatStartsLate() {
        sdk.numbers("late", 1, 1);
        client.admin().queues().set("late-jobs", "late");
        ClientConfig impatient = ClientConfig.of(node.rest().toString()).timeout(Duration.ofMillis(500));
        Producer<String, Integer> abandoned = client.producer(Serde.text(), NUMBERS);
        abandoned.send("late", 1).join();
        node.stop();
        Set<String> handled = ConcurrentHashMap.newKeySet();
        try (JofkaClient own = new JofkaClient(impatient);
                Consumer<String, Integer> consumer = own.consumer("late-loop", Serde.text(), NUMBERS);
                Tail<String, Integer> tail = own.tail(TailConfig.of("late").fromEarliest(), Serde.text(), NUMBERS);
                Producer<String, Integer> producer = own.producer(Serde.text(), NUMBERS);
                Listener _ = own.listener("late", Serde.text(), NUMBERS)
                        .topics("late")
                        .start(record -> handled.add("listener " + record.value()));
                Worker _ = own.worker("late-jobs", Serde.text(), NUMBERS)
                        .start(job -> handled.add("worker " + job.value()))) {
            var sent = CompletableFuture.supplyAsync(
                    () -> producer.send("late", 2).join(), task -> new Thread(task).start());
            try {
                var _ = abandoned.send("late", 9);
                abandoned.close(Duration.ZERO);
                assertThat(sdk.hasWarned("Records given up: 1"), is(true));
                consumer.subscribe("late");
                Await.until(
                        DEADLINE,
                        "a warning",
                        () -> consumer.poll(Duration.ofMillis(300)).isEmpty()
                                && sdk.hasWarned("Group 'late-loop' waits"));
                assertThat(tail.next(Duration.ofSeconds(1)), nullValue());
            } finally {
                node = node.again();
            }
            assertThat(sent.join().offset(), is(2L));
            assertThat(poll(consumer), hasItem(0));
            assertThat(Objects.requireNonNull(tail.next(ENDLESS)).value(), is(0));
            Await.until(DEADLINE, () -> "all records in " + handled, () -> handled.size() == 6);
        }
    }
}
