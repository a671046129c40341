package io.jofka.tests.streams;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import io.jofka.tests.harness.TimeGoal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a task gives no results when members come and go as planned. */
class MoveIT {
    private static final int TASKS = 4;
    private static final int ROWS = 20_000;
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Topic<String, String> EVENTS = Topic.of("events", Serde.text(), Serde.text());
    private static final Topic<String, Long> NUMBERS = Topic.of("numbers", Serde.text(), Serde.int64());

    private final Path scratch = Folders.temporary("move");

    private static Topology topology() {
        Topology topology = new Topology("moving");
        topology.stream(EVENTS)
                .count("count")
                .changes()
                .filter(change -> change.before() != null)
                .map(change -> change.after())
                .to(NUMBERS);
        return topology;
    }

    private Streams start(JofkaClient client, boolean exactlyOnce, String name) {
        StreamsConfig config = new StreamsConfig()
                .exactlyOnce(exactlyOnce)
                .dir(scratch.resolve(name))
                // a member that left without telling would hold its tasks beyond every deadline
                .sessionTimeout(Duration.ofMinutes(20));
        return Streams.start(client, topology(), config);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membersThatComeAndGoHoldUpResultsOnlyBriefly(boolean exactlyOnce) throws InterruptedException {
        AtomicBoolean isDone = new AtomicBoolean();
        try (TestNode node = TestNode.start("move");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            client.admin().topics().create("events", TASKS);
            client.admin().topics().create("numbers", 1);
            for (int i = 0; i < ROWS; i++) {
                producer.send("events", "row" + i, "x").exceptionally(e -> {
                    throw new AssertionError(e);
                });
            }
            Thread load = Thread.ofPlatform().start(() -> load(producer, isDone));
            try (Pauses pauses = new Pauses(client, NUMBERS, "numbers", TASKS)) {
                Streams stays = start(client, exactlyOnce, "a");
                pauses.next("the first member has started");
                long usual = pauses.next("nothing has happened");
                Streams comes = start(client, exactlyOnce, "b");
                awaitShared(client, 2);
                long added = pauses.next("a member was added");
                comes.close();
                long stopped = pauses.next("it was stopped");
                comes = start(client, exactlyOnce, "b");
                awaitShared(client, 2);
                long restarted = pauses.next("it was started again");
                stays.close();
                long handedOver = pauses.next("the other one was stopped");
                comes.close();
                System.out.println("Longest pause of a task" + (exactlyOnce ? " with transactions" : "")
                        + ", in ms: usually " + usual + ", a member added " + added + ", stopped " + stopped
                        + ", restarted " + restarted
                        + ", the other stopped " + handedOver);
                long longest = Math.max(Math.max(added, stopped), Math.max(restarted, handedOver));
                TimeGoal.report("the longest pause", longest, 2_000);
            } finally {
                isDone.set(true);
                load.join();
            }
        } finally {
            Folders.delete(scratch);
        }
    }

    private static void awaitShared(JofkaClient client, int members) {
        Await.until(
                DEADLINE,
                "all members have tasks",
                () -> client.admin().groups().members("moving").stream()
                                .filter(member -> !member.assignment().isEmpty())
                                .count()
                        == members);
    }

    /** Sends an event to each task every few milliseconds. */
    private static void load(Producer<String, String> producer, AtomicBoolean isDone) {
        while (!isDone.get()) {
            for (int task = 0; task < TASKS; task++) {
                producer.send(new ProducerRecord<>("events", task, null, "task" + task, "x", List.of()))
                        .exceptionally(e -> {
                            throw new AssertionError(e);
                        });
            }
            LockSupport.parkNanos(5_000_000);
        }
    }
}
