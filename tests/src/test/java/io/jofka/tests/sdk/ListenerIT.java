package io.jofka.tests.sdk;

import static io.jofka.tests.sdk.SdkFixture.DEADLINE;
import static io.jofka.tests.sdk.SdkFixture.NUMBERS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Listener;
import io.jofka.sdk.ListenerBuilder;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.TaggedMeter;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.TestNode;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The listener of the SDK, with handlers that fail, block and are interrupted. */
class ListenerIT {
    private static final Duration SHORT = Duration.ofMillis(10);

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    private final SdkFixture sdk =
            new SdkFixture(JofkaClient.connect(node.rest().toString()));
    private final JofkaClient client = sdk.client;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("listener").withProperty("jofka.groups.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void close() {
        sdk.close();
    }

    private ListenerBuilder<String, Integer> listener(String name) {
        return client.listener(name, Serde.text(), NUMBERS).topics(name).backoff(SHORT, SHORT);
    }

    private static List<Integer> from(List<Integer> all, int partition) {
        return all.stream().filter(number -> number / 100 == partition).toList();
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    @Test
    void aPatternLeavesOutTheDeadLetterTopic() {
        sdk.numbers("pay.eu", 1, 0);
        sdk.numbers("pay.dead", 1, 0);
        sdk.send("pay.eu", 0, "no number");
        try (Listener _ = listener("pay")
                .topicsMatching("pay\\..*")
                .deadLetterTopic("pay.dead")
                .start(_ -> {})) {
            // the group has passed the record and its copy
            sdk.awaitCommitted("pay", 2);
        }
        assertThat(
                client.admin()
                        .topics()
                        .offsets("pay.dead", "latest")
                        .offsets()
                        .getFirst()
                        .offset(),
                is(1L));
    }

    @Test
    void aListenerNamesAMissingTopicAWrongAddressAndItsEnd() {
        Listener listener = listener("misspelled").start(_ -> {});
        try (listener;
                JofkaClient elsewhere = JofkaClient.connect("http://127.0.0.1:" + Ports.pairsTenApart(1));
                Listener lost = elsewhere
                        .listener("lost", Serde.text(), NUMBERS)
                        .topics("lost")
                        .start(_ -> {})) {
            Await.until(
                    SdkFixture.DEADLINE,
                    "both have a problem",
                    () -> listener.problem().isPresent() && lost.problem().isPresent());
            assertThat(listener.problem().orElseThrow(), containsString("'misspelled', which does not exist"));
            assertThat(lost.problem().orElseThrow(), containsString("No node is reachable"));

            sdk.numbers("misspelled", 1, 0);
            Await.until(
                    SdkFixture.DEADLINE,
                    "the topic is found",
                    () -> listener.problem().isEmpty());
        }
        assertThat(listener.problem().orElseThrow(), is("It is closed."));
    }

    @Test
    void aRecordThatFailsHoldsUpOnlyItsPartitionAndIsNeverSkipped() {
        sdk.numbers("retried", 2, 10);
        AtomicBoolean isDown = new AtomicBoolean(true);
        AtomicInteger attempts = new AtomicInteger();
        List<Integer> handled = new CopyOnWriteArrayList<>();
        try (Listener _ = listener("retried").start(record -> {
            if (record.offset() == 3 && record.partition() == 0 && isDown.get()) {
                attempts.incrementAndGet();
                throw new IOException("the database is down");
            }
            handled.add(record.value());
        })) {
            Await.until(DEADLINE, "more than five attempts", () -> attempts.get() > 5);
            sdk.awaitCommitted("retried", 13);
            isDown.set(false);
            sdk.awaitCommitted("retried", 20);
        }
        assertThat(from(handled, 0), is(range(0, 10)));
        assertThat(from(handled, 1), is(range(100, 110)));
        assertThat(sdk.hasWarned("offset 3 of retried-0"), is(true));
        assertThat(client.admin().groups().members("retried"), empty());
    }

    private static void failSome(ConsumerRecord<String, Integer> record) throws InterruptedException {
        switch (Objects.requireNonNull(record.value())) {
            case 1 -> throw new IllegalStateException("always");
            case 2 -> throw new IllegalArgumentException("invalid");
            case 3 -> Thread.currentThread().interrupt();
            default -> {}
        }
    }

    @Test
    void recordsThatUseUpTheirAttemptsWaitForTheirDeadLetterTopic() {
        sdk.numbers("dying", 1, 4);
        sdk.send("dying", 0, "text", "5");
        try (Listener _ = listener("dying")
                .maxAttempts(2)
                .retryIf(failure -> !(failure instanceof IllegalArgumentException))
                .deadLetterTopic("dead")
                .start(ListenerIT::failSome)) {
            sdk.awaitWarning("needs the topic 'dead'");
            sdk.awaitWarning("cannot be copied to the dead-letter topic 'dead'");
            sdk.awaitCommitted("dying", 1);
            client.admin().topics().create("dead", 1);
            sdk.awaitCommitted("dying", 6);
        }
        assertThat(
                sdk.read("dead", Serde.text(), 4).stream()
                        .map(copy -> copy.value() + " " + copy.header("__dlq.errors.offset") + " "
                                + copy.header("__dlq.errors.delivery.count") + " "
                                + copy.header("__dlq.errors.message"))
                        .toList(),
                contains(
                        is("1 1 2 java.lang.IllegalStateException: always"),
                        is("2 2 1 java.lang.IllegalArgumentException: invalid"),
                        startsWith("3 3 2 java.lang.InterruptedException"),
                        allOf(startsWith("text 4 1 "), containsString("Cannot deserialize the value"))));
    }

    @Test
    void aRecordThatFillsItsBatchIsStillCopied() {
        List.of("large", "large-dead")
                .forEach(topic -> node.api().createTopic(topic, 1, Map.of("max.message.bytes", "10000")));
        byte[] value = new byte[9_900];
        new Random(1).nextBytes(value);
        try (Producer<String, byte[]> producer = client.producer(Serde.text(), Serde.bytes());
                Listener _ = listener("large").deadLetterTopic("large-dead").start(_ -> {})) {
            producer.send("large", value).join();
            sdk.awaitCommitted("large", 1);
        }
        assertThat(sdk.read("large-dead", Serde.bytes(), 1).getFirst().value(), is(value));
    }

    @Test
    void withoutADeadLetterTopicTheListenerStopsBeforeTheRecord() {
        sdk.numbers("stopping", 1, 1);
        sdk.send("stopping", 0, "text", "1", "5");
        try (Listener listener = listener("stopping").start(ListenerIT::failSome)) {
            assertThat(
                    assertThrows(DataException.class, () -> listener.await(DEADLINE))
                            .unreadableRecord()
                            .orElseThrow()
                            .offset(),
                    is(1L));
            assertThat(listener.isRunning(), is(false));
        }
        assertThat(sdk.committed("stopping"), is(1L));
        try (Listener listener = listener("stopping")
                .unreadable(Listener.Unreadable.SKIP)
                .maxAttempts(2)
                .start(ListenerIT::failSome)) {
            assertThat(
                    assertThrows(IllegalStateException.class, () -> listener.await(DEADLINE))
                            .getMessage(),
                    allOf(containsString("offset 2"), containsString("always")));
        }
        assertThat(sdk.committed("stopping"), is(2L));
        assertThat(sdk.hasWarned("skips a record"), is(true));
    }

    @Test
    void aLookUpThatFailsUsesNoAttempt() {
        sdk.numbers("lookup", 1, 2);
        AtomicInteger lookups = new AtomicInteger();
        Serde<byte[]> values = Serde.of(bytes -> bytes, bytes -> switch (lookups.incrementAndGet()) {
            case 1 -> throw new UnreachableException("No node is reachable.", null);
            case 2 -> throw new UncheckedIOException(new ConnectException("the registry is down"));
            default -> bytes;
        });
        try (Listener listener = client.listener("lookup", Serde.text(), values)
                .topics("lookup")
                .backoff(SHORT, SHORT)
                .maxAttempts(1)
                .start(_ -> {})) {
            sdk.awaitCommitted("lookup", 2);
            assertThat(listener.isRunning(), is(true));
        }
    }

    @Test
    void aHandlerThatTakesTooLongIsInterruptedAndItsRecordTriedAgain() {
        sdk.numbers("slow", 1, 1);
        AtomicInteger attempts = new AtomicInteger();
        try (Listener _ = listener("slow")
                .maxHandlerTime(Duration.ofMillis(300))
                .start(_ -> {
                    if (attempts.incrementAndGet() == 1) {
                        // swallows the interrupt, and returns
                        assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
                    }
                })) {
            sdk.awaitCommitted("slow", 1);
        }
        assertThat(attempts.get(), greaterThan(1));
    }

    @Test
    void closeWaitsForTheRunningHandlerAndStartsNoOther() {
        sdk.numbers("clean", 1, 10);
        CompletableFuture<Listener> self = new CompletableFuture<>();
        CompletableFuture<Boolean> running = new CompletableFuture<>();
        try (Listener listener = listener("clean").stopTimeout(DEADLINE).start(record -> {
            if (record.offset() == 3) {
                running.complete(true);
                Await.until(DEADLINE, "close", () -> !self.join().isRunning());
            }
        })) {
            self.complete(listener);
            running.orTimeout(DEADLINE.toSeconds(), TimeUnit.SECONDS).join();
        }
        assertThat(sdk.committed("clean"), is(4L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "interrupt", "client"})
    void aHandlerThatIsCutShortIsNotCommittedEvenIfItReturns(String cause) throws InterruptedException {
        sdk.numbers(cause, 1, 10);
        CountDownLatch running = new CountDownLatch(1);
        try (JofkaClient own = JofkaClient.connect(node.rest().toString())) {
            Listener listener = own.listener(cause, Serde.text(), NUMBERS)
                    .topics(cause)
                    .stopTimeout(cause.equals("timeout") ? SHORT : Duration.ofMillis(Long.MAX_VALUE))
                    .start(record -> {
                        if (record.offset() == 3) {
                            running.countDown();
                            assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
                        }
                    });
            assertThat(running.await(DEADLINE.toSeconds(), TimeUnit.SECONDS), is(true));
            if (cause.equals("interrupt")) {
                Thread.currentThread().interrupt();
            }
            if (!cause.equals("client")) {
                listener.close();
            }
            assertThat(Thread.interrupted(), is(cause.equals("interrupt")));
        }
        sdk.awaitCommitted(cause, 3);
    }

    @Test
    void listenersThatComeAndGoHandleEachRecordOnceAndInOrder() {
        sdk.numbers("shared", 6, 90);
        List<Integer> handled = new CopyOnWriteArrayList<>();
        Semaphore pace = new Semaphore(0);
        List<Listener> listeners = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            listeners.add(listener("shared")
                    .concurrency(3)
                    .stopTimeout(DEADLINE)
                    .start(record -> {
                        var _ = pace.tryAcquire(100, TimeUnit.MILLISECONDS);
                        handled.add(record.value());
                    }));
            Await.until(DEADLINE, "a record", () -> !handled.isEmpty());
        }
        Await.until(
                DEADLINE,
                "three members",
                () -> client.admin().groups().members("shared").size() == 3);
        Await.until(
                DEADLINE,
                "a stable group",
                () -> client.admin().groups().get("shared").state().equals("stable"));
        listeners.removeFirst().close();
        pace.release(1_000);
        sdk.awaitCommitted("shared", 540);
        listeners.forEach(Listener::close);
        for (int p = 0; p < 6; p++) {
            assertThat(from(handled, p), is(range(100 * p, 100 * p + 90)));
        }
    }

    @Test
    void theLagGrowsWhileAHandlerIsStuckAndTheTraceGoesOn() {
        Map<String, DoubleSupplier> gauges = new ConcurrentHashMap<>();
        Map<String, Long> counts = new ConcurrentHashMap<>();
        ClientMetrics metrics = new ClientMetrics() {
            @Override
            public void count(TaggedMeter counter, Map<String, String> tags, long amount) {
                counts.merge(counter + " " + new TreeSet<>(tags.values()), amount, Long::sum);
            }

            @Override
            public Runnable gauge(TaggedMeter gauge, Map<String, String> tags, DoubleSupplier value) {
                gauges.put(tags.get("group") + " " + tags.get("topic") + " " + tags.get("partition"), value);
                return gauges::clear;
            }
        };
        client.admin().topics().create("watched", 1);
        String trace = "0af7651916cd43dd8448eb211c80319c";
        List<String> traces = new CopyOnWriteArrayList<>();
        try (JofkaClient own =
                        new JofkaClient(ClientConfig.of(node.rest().toString()).metrics(metrics));
                Listener _ = own.listener("g", Serde.text(), NUMBERS)
                        .topics("watched")
                        .start(record -> {
                            traces.add(Span.current().getSpanContext().getTraceId());
                            assertThat(record.offset(), is(0L));
                        });
                Producer<String, Integer> producer = own.producer(Serde.text(), NUMBERS)) {
            try (var _ = Span.wrap(SpanContext.create(
                            trace, "b7ad6b7169203331", TraceFlags.getSampled(), TraceState.getDefault()))
                    .makeCurrent()) {
                producer.send("watched", 0).join();
            }
            producer.send("watched", 1).join();
            sdk.awaitWarning("offset 1 of watched-0");
            sdk.send("watched", 0, "2", "3");
            Await.until(
                    DEADLINE,
                    "a lag of 3",
                    () -> gauges.getOrDefault("g watched 0", () -> 0).getAsDouble() == 3);
        }
        assertThat(gauges.keySet(), empty());
        assertThat(traces.subList(0, 2), contains(trace, "0".repeat(32)));
        assertThat(counts.get("TOPIC_RECORDS_SENT [watched]"), is(2L));
        assertThat(counts.get("HANDLER_RECORDS [g, handled, watched]"), is(1L));
    }
}
