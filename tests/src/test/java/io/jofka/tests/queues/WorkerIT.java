package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Job;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Worker;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The worker of the SDK. */
class WorkerIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    private final JofkaClient client = JofkaClient.connect(node.rest().toString());

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("worker").withProperty("jofka.groups.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void close() {
        client.close();
    }

    private static void handle(Job<String, Integer> job) throws InterruptedException {
        switch (Objects.requireNonNull(job.value())) {
            case 1 -> {
                job.reject("invalid");
                throw new IllegalArgumentException("after the decision");
            }
            case 2 -> throw new IllegalStateException("broken");
            case 3 -> new CountDownLatch(1).await();
            default -> {}
        }
    }

    public record Due(DayOfWeek day) {}

    @Test
    void aJobThatTheClassCannotHoldGetsAllItsAttempts() {
        TestQueue queue = TestQueue.create(node.api(), "upgraded", 1, "'share.delivery.count.limit':2");
        queue.produce(1, _ -> "{'value':{'day':'HOLIDAY'}}");
        try (Worker _ =
                client.worker("upgraded", Serde.text(), Serde.json(Due.class)).start(job -> job.reject("unexpected"))) {
            queue.awaitCount("dead", 1);
        }
        assertThat(
                client.admin().queues().peek("upgraded", "dead", 1).getFirst().deliveryCount(), is(2));
    }

    @Test
    void theEndOfAHandlerDecidesAboutItsRecord() throws InterruptedException {
        TestQueue queue = TestQueue.create(node.api(), "endings", 1, "'share.delivery.count.limit':1");
        queue.produce(5, i -> "{'value':'" + (i == 4 ? "text" : i) + "'}");
        try (var producer = client.producer(Serde.text(), Serde.text())) {
            producer.send(new ProducerRecord<String, String>("endings", null, "5")
                            .deliverAt(Instant.now().plusSeconds(3_600)))
                    .join();
        }
        Serde<Integer> numbers =
                Serde.of(_ -> new byte[0], bytes -> Integer.valueOf(new String(bytes, StandardCharsets.UTF_8)));
        try (Worker worker = client.worker("endings", Serde.text(), numbers)
                .concurrency(2)
                .maxJobTime(Duration.ofSeconds(2))
                .start(WorkerIT::handle)) {
            queue.awaitCount("dead", 4);
            assertThat(worker.await(Duration.ZERO), is(false));
        }
        assertThat(
                client.admin().queues().peek("endings", "dead", 10).stream()
                        .map(record -> record.reason())
                        .toList(),
                contains(
                        is("invalid"),
                        containsString("broken"),
                        containsString("longer than"),
                        containsString("deserialize")));
        assertThat(client.admin().queues().get("endings").delayed(), is(1L));
    }

    @Test
    void anInterruptOfCloseEndsTheJobsAndGivesTheirRecordsBack() {
        TestQueue queue = TestQueue.create(node.api(), "interrupted", 1, "'share.delivery.count.limit':1");
        queue.produce(1);
        try (Worker _ = client.worker("interrupted", Serde.text(), Serde.text())
                .lockTime(Duration.ofHours(1))
                .start(_ -> new CountDownLatch(1).await())) {
            queue.awaitCount("locked", 1);
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted(), is(true));
        assertThat(TestQueue.valuesOf(queue.receive(1)), contains("0"));
    }

    @Test
    void aWorkerTakesOnlyWhatItCanStartAndKeepsItsLock() throws InterruptedException {
        TestQueue queue = TestQueue.create(node.api(), "long", 1, "'queue.backoff.ms':''");
        queue.produce(2);
        CountDownLatch finish = new CountDownLatch(1);
        try (Worker worker = client.worker("long", Serde.text(), Serde.text())
                .lockTime(Duration.ofSeconds(6))
                .start(_ -> finish.await())) {
            try {
                queue.awaitCount("locked", 1);
                List<JsonNode> other = queue.receive(2);
                assertThat(TestQueue.valuesOf(other), contains("1"));
                queue.acknowledge(other, "").orFail();
                assertThat(queue.receive(1, 7_000), empty());
                assertThat(worker.await(Duration.ZERO), is(false));
            } finally {
                finish.countDown();
            }
        }
        assertThat(queue.describe().at("/partitions/0/lag").asInt(), is(0));
    }

    @Test
    @Tag("extended")
    void jobsThatComputeOnAllCoresKeepTheirLocks() {
        int cores = Runtime.getRuntime().availableProcessors();
        TestQueue queue = TestQueue.create(node.api(), "busy", 1, "'queue.backoff.ms':''");
        queue.produce(cores);
        // in a process of its own, whose virtual threads cannot starve those of this node
        List<String> command = Commands.java(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                BusyWorker.class.getName(),
                node.rest().toString()));
        assertThat(
                Commands.run(Duration.ofMinutes(3), command).orFail().lines().toList(),
                is(Collections.nCopies(cores, "1")));
        assertThat(queue.describe().at("/partitions/0/lag").asInt(), is(0));
    }

    /** Prints the delivery counts of jobs that compute for longer than their lock time, with a virtual thread for each core. */
    public static final class BusyWorker {
        private BusyWorker() {}

        public static void main(String[] args) throws InterruptedException {
            int cores = Runtime.getRuntime().availableProcessors();
            CountDownLatch done = new CountDownLatch(cores);
            try (JofkaClient own = JofkaClient.connect(args[0]);
                    Worker _ = own.worker("busy", Serde.text(), Serde.text())
                            .concurrency(1_000)
                            .lockTime(Duration.ofSeconds(6))
                            .start(job -> {
                                long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(7);
                                while (System.nanoTime() - end < 0) {
                                    Thread.onSpinWait();
                                }
                                System.out.println(job.deliveryCount());
                                done.countDown();
                            })) {
                done.await();
            }
        }
    }

    @Test
    void aJobThatExitsDoesNotBlockTheShutdownHook() {
        TestQueue queue = TestQueue.create(node.api(), "exiting", 1, "'share.delivery.count.limit':1");
        queue.produce(1);
        List<String> command = Commands.java(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                ExitingWorker.class.getName(),
                node.rest().toString()));
        assertThat(Commands.run(Duration.ofMinutes(3), command).exit(), is(7));
        assertThat(queue.peek("dead").getFirst().path("reason").asText(), containsString("System.exit"));
    }

    public static final class ExitingWorker {
        private ExitingWorker() {}

        public static void main(String[] args) throws InterruptedException {
            CountDownLatch hasHook = new CountDownLatch(1);
            Worker worker = JofkaClient.connect(args[0])
                    .worker("exiting", Serde.text(), Serde.text())
                    .start(_ -> {
                        hasHook.await();
                        System.exit(7);
                    });
            Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
            hasHook.countDown();
            worker.await();
        }
    }

    @Test
    void jobsKeepTheirAttemptWhenTheNodeIsAwayOrASchemaCannotBeLookedUp() {
        TestQueue queue = TestQueue.create(node.api(), "outage", 1, "'share.delivery.count.limit':1");
        queue.produce(1);
        AtomicInteger lookups = new AtomicInteger();
        Serde<byte[]> values = Serde.of(bytes -> bytes, bytes -> {
            if (lookups.getAndIncrement() == 0) {
                throw new UnreachableException("No node is reachable.", null);
            }
            return bytes;
        });
        CountDownLatch isAway = new CountDownLatch(1);
        AtomicInteger started = new AtomicInteger();
        AtomicInteger ended = new AtomicInteger();
        ClientConfig impatient = ClientConfig.of(node.rest().toString()).timeout(Duration.ofMillis(300));
        try (JofkaClient own = new JofkaClient(impatient);
                Worker _ = own.worker("outage", Serde.text(), values)
                        .lockTime(Duration.ofHours(1))
                        .start(_ -> {
                            started.incrementAndGet();
                            isAway.await();
                            ended.incrementAndGet();
                        })) {
            Await.until(TestQueue.DEADLINE, "the job", () -> started.get() == 1);
            node.stop();
            isAway.countDown();
            Await.until(TestQueue.DEADLINE, "its end", () -> ended.get() == 1);
            node = node.again();
            Await.until(
                    TestQueue.DEADLINE,
                    "its accept",
                    () -> client.admin().queues().get("outage").locked() == 0);
        }
        assertThat(client.admin().queues().get("outage").dead(), is(0L));
        assertThat(started.get(), is(1));
    }

    @Test
    void aWorkerOfAQueueThatDoesNotExistStops() {
        try (Worker worker =
                client.worker("absent", Serde.text(), Serde.text()).start(job -> job.reject("unexpected"))) {
            assertThat(
                    assertThrows(ProblemException.class, () -> worker.await(TestQueue.DEADLINE))
                            .getMessage(),
                    containsString("UNKNOWN_QUEUE"));
        }
    }

    @Test
    void aJobThatTakesTooLongKeepsItsRecordWhileItCleansUp() throws Exception {
        TestQueue queue = TestQueue.create(node.api(), "overrun", 1, "'share.delivery.count.limit':1");
        queue.produce(1);
        CompletableFuture<Integer> locked = new CompletableFuture<>();
        try (Worker _ = client.worker("overrun", Serde.text(), Serde.text())
                .maxJobTime(Duration.ofMillis(100))
                .start(_ -> {
                    assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
                    assertThat(queue.receive(1, 500), empty());
                    locked.complete(queue.describe().path("locked").asInt());
                })) {
            assertThat(locked.get(1, TimeUnit.MINUTES), is(1));
        }
    }

    @Test
    void theLastAttemptAfterACrashRunsAlone() {
        TestQueue queue =
                TestQueue.create(node.api(), "crashing", 1, "'queue.backoff.ms':'','share.delivery.count.limit':2");
        queue.produce(3);
        assertThat(
                TestQueue.records(queue.post("/receive", "{'maxRecords':3,'waitMs':20000,'lockMs':1000}"))
                        .size(),
                is(3));
        queue.awaitCount("locked", 0);
        List<Integer> locked = new CopyOnWriteArrayList<>();
        try (Worker _ = client.worker("crashing", Serde.text(), Serde.text())
                .concurrency(4)
                .start(_ -> {
                    var _ = Await.within(
                            Duration.ofMillis(300),
                            () -> queue.describe().path("locked").asInt() > 1);
                    locked.add(queue.describe().path("locked").asInt());
                })) {
            Await.until(TestQueue.DEADLINE, "all jobs", () -> locked.size() == 3);
        }
        assertThat(locked, contains(1, 1, 1));
    }
}
