package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.jofka.api.model.TopicPatch;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Transaction;
import io.jofka.sdk.Transactions;
import io.jofka.streams.KeyedStream;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.StreamsException;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.Window;
import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application notices what is wrong with its input and its results. */
@Tag("extended")
class DisturbedInputIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static JofkaClient client;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @BeforeAll
    static void start() {
        node = TestNode.start("disturbed-input");
        client = JofkaClient.connect(node.rest().toString());
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    private static Topology topology(String name, UnaryOperator<KeyedStream<String, String>> steps) {
        client.admin().topics().create(name + "-in", 1);
        client.admin().topics().create(name + "-out", 1);
        Topology topology = new Topology(name);
        steps.apply(topology.stream(Topic.of(name + "-in", Serde.text(), Serde.text())))
                .to(Topic.of(name + "-out", Serde.text(), Serde.text()));
        return topology;
    }

    private Streams run(Topology topology) {
        return Streams.start(client, topology, new StreamsConfig().dir(folder).idle(Duration.ofSeconds(1)));
    }

    private static void send(String name, String... values) {
        for (String value : values) {
            node.api()
                    .post(
                            "/topics/" + name + "-in/records",
                            "{\"records\":[{\"key\":\"k\",\"value\":\"" + value + "\"}]}")
                    .orFail();
        }
    }

    private static void awaitValues(String topic, String... values) {
        Await.until(
                DEADLINE,
                () -> topic + " has " + Committed.values(node, topic),
                () -> Committed.values(node, topic).equals(List.of(values)));
    }

    private static String failure(Streams app) {
        return String.valueOf(assertTimeoutPreemptively(DEADLINE, () -> assertThrows(StreamsException.class, app::join))
                .getMessage());
    }

    @Test
    void anOversizedResultAndAStackOverflowAreErrorsOfTheirRecords() {
        Topology topology = topology(
                "hard",
                stream -> stream.map(value -> switch (value) {
                    case "large" -> "x".repeat(2 << 20);
                    case "deep" -> throw new StackOverflowError();
                    default -> value;
                }));
        send("hard", "a", "large", "deep", "b");
        try (Streams _ = run(topology)) {
            awaitValues("hard-out", "a", "b");
            awaitValues("hard.errors", "large", "deep");
        }
    }

    @Test
    void anyOtherErrorStopsTheApplication() {
        try (Streams app = run(topology(
                "broken",
                stream -> stream.map(_ -> {
                    throw new NoClassDefFoundError("Missing");
                })))) {
            send("broken", "a");
            assertThat(failure(app), containsString("NoClassDefFoundError: Missing"));
        }
    }

    @Test
    void inputThatWasDeletedUnreadIsReportedOnce() {
        Topology topology = topology("gone", stream -> stream);
        send("gone", "a");
        try (Streams _ = run(topology)) {
            awaitValues("gone-out", "a");
        }
        send("gone", "b", "c", "d");
        client.admin().topics().truncate("gone-in", 0, 3);
        try (Streams _ = run(topology)) {
            awaitValues("gone-out", "a", "d");
        }
        assertThat(
                Committed.all(node, "gone.errors", "headers"),
                contains(containsString("Offsets 1 to 2 of gone-in-0 were deleted")));
    }

    @Test
    void inputThatWasDeletedBeforeTheFirstRecordWasProcessedIsReported() throws InterruptedException {
        Topology topology = topology("unread", stream -> stream);
        try (Streams app = run(topology)) {
            assertThat(app.awaitReady(DEADLINE), is(true));
        }
        send("unread", "a", "b", "c");
        client.admin().topics().truncate("unread-in", 0, 2);
        try (Streams _ = run(topology)) {
            awaitValues("unread-out", "c");
        }
        assertThat(
                Committed.all(node, "unread.errors", "headers"),
                contains(containsString("Offsets 0 to 1 of unread-in-0 were deleted")));
    }

    @Test
    void anInputThatWasReplacedBeforeTheFirstRecordWasProcessedIsReportedOnce() throws InterruptedException {
        Topology topology = topology("early", stream -> stream);
        try (Streams app = run(topology)) {
            assertThat(app.awaitReady(DEADLINE), is(true));
        }
        client.admin().topics().delete("early-in");
        client.admin().topics().create("early-in", 1);
        send("early", "a", "b");
        client.admin().topics().truncate("early-in", 0, 1);
        try (Streams _ = run(topology)) {
            awaitValues("early-out", "b");
        }
        assertThat(
                Committed.all(node, "early.errors", "headers"),
                contains(containsString("continues at 1; earlier records were deleted")));
    }

    @Test
    void anInputThatWasCreatedAgainAndTruncatedNamesItsUnreadRecords() {
        Topology topology = withReplacedInput("cut");
        send("cut", "c", "d", "e", "f");
        try (Streams _ = run(topology)) {
            awaitValues("cut-out", "a", "b", "c", "d", "e", "f");
        }
        client.admin().topics().delete("cut-in");
        client.admin().topics().create("cut-in", 1);
        send("cut", "g", "h");
        client.admin().topics().truncate("cut-in", 0, 1);
        try (Streams _ = run(topology)) {
            awaitValues("cut-out", "a", "b", "c", "d", "e", "f", "h");
        }
        assertThat(
                Committed.all(node, "cut.errors", "headers").getLast(),
                containsString("deleted before they were read"));
    }

    @Test
    void anAddedPartitionStopsTheApplicationUntilItIsStartedAgain() {
        Topology topology = topology("grown", stream -> stream);
        try (Streams app = run(topology)) {
            client.admin().topics().update("grown-in", new TopicPatch(2, null));
            assertThat(failure(app), containsString("grown-in now has 2 partitions"));
        }
        node.api()
                .post("/topics/grown-in/partitions/1/records", "{\"records\":[{\"value\":\"new\"}]}")
                .orFail();
        try (Streams _ = run(topology)) {
            awaitValues("grown-out", "new");
        }
    }

    @Test
    void timeWaitsForRecordsBehindAnOpenTransaction() throws InterruptedException {
        Topology topology = topology(
                "waiting",
                stream -> stream.window(Window.tumbling(Duration.ofSeconds(1)))
                        .count("seconds")
                        .map(result -> "" + result.value()));
        // a second application shows when time would have passed the record
        Topology witness = topology(
                "witness",
                stream -> stream.window(Window.session(Duration.ofSeconds(3)))
                        .count("seconds")
                        .map(result -> "" + result.value()));
        try (Transactions<String, String> other = client.transactions("other")) {
            Transaction<String, String> open = other.begin();
            open.send("waiting-in", "k", "aborted");
            Await.until(
                    DEADLINE,
                    "the transaction is open",
                    () -> !client.admin().topics().producers("waiting-in", 0).isEmpty());
            try (Streams app = run(topology);
                    Streams _ = run(witness)) {
                assertThat(app.awaitReady(DEADLINE), is(true));
                send("waiting", "on time");
                send("witness", "a");
                awaitValues("witness-out", "1");
                open.abort();
                awaitValues("waiting-out", "1");
            }
        }
    }

    @Test
    void anInputThatIsCreatedAgainUnderARunningApplicationIsReadFromItsBeginning() {
        try (Streams _ = run(topology("running", stream -> stream))) {
            send("running", "a");
            awaitValues("running-out", "a");
            client.admin().topics().delete("running-in");
            Await.until(
                    DEADLINE,
                    "the task has restarted",
                    () -> client.admin()
                            .transactions()
                            .get("running.state-0")
                            .state()
                            .equals("empty"));
            client.admin().topics().create("running-in", 1);
            node.api()
                    .post("/topics/running-in/records", "{\"records\":[{\"value\":\"b\"},{\"value\":\"c\"}]}")
                    .orFail();
            awaitValues("running-out", "a", "b", "c");
        }
    }

    @Test
    void anInputThatWasCreatedAgainIsReadFromItsBeginning() {
        long beganMs = System.currentTimeMillis();
        Topology topology = topology("again", stream -> stream);
        send("again", "a", "b");
        try (Streams _ = run(topology)) {
            awaitValues("again-out", "a", "b");
        }
        client.admin().topics().delete("again-in");
        client.admin().topics().create("again-in", 1);
        send("again", "c", "d", "e");
        try (Streams _ = run(topology)) {
            awaitValues("again-out", "a", "b", "c", "d", "e");
        }
        assertThat(
                Committed.all(node, "again.errors", "headers"),
                contains(containsString("the topic was created again")));

        client.admin().topics().delete("again-in");
        client.admin().topics().create("again-in", 1);
        node.api()
                .post("/topics/again-in/records", "{\"records\":[{\"value\":\"c\",\"timestampMs\":" + beganMs + "}]}")
                .orFail();
        // its marker takes the offset of the last record that was processed
        node.api()
                .post("/transactions", "{\"records\":[{\"topic\":\"again-in\",\"value\":\"f\"}]}")
                .orFail();
        Await.until(
                DEADLINE,
                "the marker is written",
                () -> Objects.equals(
                        client.admin().topics().partition("again-in", 0).lastStableOffset(), 3L));
        try (Streams app = run(topology)) {
            assertThat("as from an older backup", failure(app), containsString("could count twice"));
        }
    }

    @Test
    void aSmallerInputThatHasGrownDoesNotMoveKeysAwayFromTheirRows() {
        Topology topology =
                topology("moved", stream -> stream.count("count").changes().map(change -> "" + change.after()));
        client.admin().topics().create("moved-wide", 2);
        topology.stream(Topic.of("moved-wide", Serde.text(), Serde.text()));
        send("moved", "a");
        try (Streams _ = run(topology)) {
            awaitValues("moved-out", "1");
        }
        client.admin().topics().update("moved-in", new TopicPatch(2, null));
        try (Streams app = run(topology)) {
            assertThat(
                    failure(app), containsString("moved-in now has 2 partitions, but the state is partitioned for 1"));
        }
    }

    /** Processes two records, and replaces the input by an empty topic. */
    private Topology withReplacedInput(String name) {
        Topology topology = topology(name, stream -> stream);
        send(name, "a", "b");
        try (Streams _ = run(topology)) {
            awaitValues(name + "-out", "a", "b");
        }
        client.admin().topics().delete(name + "-in");
        client.admin().topics().create(name + "-in", 1);
        return topology;
    }

    @Test
    void olderRecordsBeforeAMarkerAtTheLastProcessedOffsetAreNotSkipped() {
        Topology topology = withReplacedInput("marked");
        node.api()
                .post(
                        "/transactions",
                        "{\"records\":[{\"topic\":\"marked-in\",\"value\":\"old\",\"timestampMs\":"
                                + (System.currentTimeMillis() - 600_000) + "}]}")
                .orFail();
        Await.until(
                DEADLINE,
                "the marker is written",
                () -> Objects.equals(
                        client.admin().topics().partition("marked-in", 0).lastStableOffset(), 2L));
        send("marked", "new");
        try (Streams app = run(topology)) {
            assertThat(failure(app), containsString("could count twice"));
        }
    }

    @Test
    void aReplacedInputThatCannotBeComparedIsReportedOnce() {
        Topology topology = withReplacedInput("blind");
        send("blind", "c", "d", "e");
        client.admin().topics().truncate("blind-in", 0, 2);
        try (Streams _ = run(topology)) {
            awaitValues("blind-out", "a", "b", "e");
        }
        send("blind", "f");
        try (Streams _ = run(topology)) {
            awaitValues("blind-out", "a", "b", "e", "f");
        }
        assertThat(
                Committed.all(node, "blind.errors", "headers"),
                contains(containsString("was restored or created again")));
    }

    @Test
    void aReplacedGlobalTableStopsTheApplication() {
        Topology topology = topology("global", stream -> stream);
        client.admin().topics().create("global-rows", 1);
        topology.globalTable(Topic.of("global-rows", Serde.text(), Serde.text()));
        try (Streams app = run(topology)) {
            send("global", "a");
            awaitValues("global-out", "a");
            client.admin().topics().delete("global-rows");
            client.admin().topics().create("global-rows", 1);
            assertThat(failure(app), containsString("reloads the global table"));
        }
    }

    @Test
    void aRestoredStateDoesNotHideThatItsInputWasReplaced() {
        Topology topology = withReplacedInput("hidden");
        send("hidden", "c", "d", "e");
        new Shell(node, folder)
                .run("jofka backup saved -t hidden.state && jofka topic delete hidden.state && jofka restore saved")
                .orFail();
        try (Streams _ = run(topology)) {
            awaitValues("hidden-out", "a", "b", "c", "d", "e");
        }
    }

    @Test
    void offsetsThatWereSkippedAreReadIfARestoredInputHasThem() {
        Topology topology = topology("back", stream -> stream);
        Shell shell = new Shell(node, folder);
        send("back", "a");
        try (Streams _ = run(topology)) {
            awaitValues("back-out", "a");
        }
        shell.run("jofka backup saved -t back-in").orFail();
        send("back", "lost", "lost");
        client.admin().topics().truncate("back-in", 0, 3);
        try (Streams _ = run(topology)) {
            Await.until(
                    DEADLINE,
                    "the gap is reported",
                    () -> Committed.values(node, "back.errors").size() == 1);
        }
        shell.run("jofka topic delete back-in && jofka restore saved").orFail();
        send("back", "b", "c", "d");
        try (Streams _ = run(topology)) {
            awaitValues("back-out", "a", "b", "c", "d");
        }
    }
}
