package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.aMapWithSize;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import io.jofka.api.model.StreamsApplication;
import io.jofka.api.model.StreamsRow;
import io.jofka.api.model.StreamsRowPage;
import io.jofka.api.model.StreamsStep;
import io.jofka.api.model.StreamsTask;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.admin.StreamsAdmin;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Table;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A word count with members at two of three nodes, seen and asked from both of them. */
@Tag("extended")
class StreamsViewIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int TASKS = 4;
    private static final int WORDS = 200;

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    private static final List<JofkaClient> CLIENTS = new ArrayList<>();
    private static final List<Streams> MEMBERS = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private static Table<String, Long> counts;

    @BeforeAll
    static void start() {
        scratch = Folders.temporary("streams-view");
        cluster = TestCluster.embedded("streams-view", 3);
        cluster.rest().subList(0, 2).forEach(node -> CLIENTS.add(JofkaClient.connect(node.toString())));
        CLIENTS.getFirst().admin().topics().create("lines", TASKS);
        CLIENTS.getFirst().admin().topics().create("counts", 1);
        Topology topology = wordCount();
        for (JofkaClient client : CLIENTS) {
            MEMBERS.add(Streams.start(client, topology, new StreamsConfig().dir(scratch)));
        }
        try (Producer<String, String> producer = CLIENTS.getFirst().producer(Serde.text(), Serde.text())) {
            for (int i = 0; i < WORDS; i++) {
                producer.send("lines", "word" + i + " to").join();
            }
            producer.send("lines", "fails").join();
        }
        // no task moves any more, and all words are counted
        for (int node = 0; node < CLIENTS.size(); node++) {
            StreamsAdmin admin = admin(node);
            Await.until(DEADLINE, () -> "" + admin.get("word-count"), () -> isSettled(admin.get("word-count")));
        }
        // not earlier: a lookup in a task that does not run yet gets 503, which moves the client to another node
        Await.until(
                DEADLINE,
                () -> "the application is " + admin(0).get("word-count"),
                () -> Objects.equals(MEMBERS.getFirst().get(counts, "to"), (long) WORDS));
    }

    private static boolean isSettled(StreamsApplication seen) {
        return seen.members().size() == 2
                && seen.members().stream().allMatch(member -> member.tasks() == TASKS / 2)
                && seen.tasks().size() == TASKS
                && seen.tasks().stream().allMatch(task -> task.state().equals("running"))
                && seen.tasks().stream().mapToLong(StreamsTask::rows).sum() > WORDS
                && seen.summary().lag() == 0;
    }

    private static Topology wordCount() {
        Topology topology = new Topology("word-count");
        counts = topology.stream(Topic.of("lines", Serde.text(), Serde.text()))
                .flatMap(line -> List.of(line.split(" ", -1)))
                .map(StreamsViewIT::checked)
                .keyBy(Topic.own("words", Serde.text(), Serde.text()), word -> word)
                .count("count");
        counts.to(Topic.of("counts", Serde.text(), Serde.int64()));
        return topology;
    }

    private static String checked(String word) {
        if (word.equals("fails")) {
            throw new IllegalArgumentException("This word fails.");
        }
        return word;
    }

    private static StreamsAdmin admin(int node) {
        return CLIENTS.get(node).admin().streams();
    }

    @AfterAll
    static void stop() {
        MEMBERS.forEach(Streams::close);
        CLIENTS.forEach(JofkaClient::close);
        cluster.close();
        Folders.delete(scratch);
    }

    private static StreamsStep step(StreamsApplication application, String name) {
        return application.steps().stream()
                .filter(step -> step.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not in " + application));
    }

    @Test
    void everyNodeShowsTheApplicationWithTheMembersOfAllNodes() {
        for (int node = 0; node < CLIENTS.size(); node++) {
            StreamsAdmin admin = admin(node);
            Await.until(DEADLINE, () -> "" + admin.get("word-count"), () -> isSettled(admin.get("word-count")));
            StreamsApplication seen = admin.get("word-count");
            assertThat(seen.leftOut(), nullValue());
            assertThat(seen.summary().running(), is(TASKS));
            assertThat(step(seen, "count").operation(), is("count"));
            assertThat(step(seen, "map").errors(), is(1L));
            assertThat(step(seen, "lines").lag(), is(0L));
            assertThat(seen.tasks().stream().mapToLong(StreamsTask::rows).sum(), greaterThan((long) WORDS));
            assertThat(seen.members().stream().map(member -> member.node()).collect(Collectors.toSet()), hasSize(2));
            assertThat(admin.list().stream().map(each -> each.application()).toList(), hasItem("word-count"));
        }
    }

    @Test
    void everyNodeFindsARowWhereverItsTaskRuns() {
        for (int node = 0; node < CLIENTS.size(); node++) {
            List<StreamsRow> rows = admin(node).row("word-count", "count", "to");
            assertThat(rows, hasSize(1));
            assertThat(rows.getFirst().value(), is("" + WORDS));
            assertThat(admin(node).row("word-count", "count", "absent"), hasSize(0));
        }
    }

    @Test
    void pagesHaveEveryRowOnce() {
        List<String> keys = new ArrayList<>();
        String token = null;
        do {
            StreamsRowPage page = admin(1).rows("word-count", "count", "text", 37, token);
            page.items().forEach(row -> keys.add(row.key()));
            token = page.nextPageToken();
        } while (token != null);
        assertThat(keys, hasSize(WORDS + 1));
        assertThat(new HashSet<>(keys), hasSize(WORDS + 1));
    }

    @Test
    void aMemberReadsItsTablesWhereverTheRowsAre() {
        for (Streams member : MEMBERS) {
            assertThat(member.get(counts, "word7"), is(1L));
            assertThat(member.get(counts, "absent"), nullValue());
            Map<String, Long> all = member.rows(counts, 1_000);
            assertThat(all, aMapWithSize(WORDS + 1));
            assertThat(all, hasEntry("to", (long) WORDS));
            assertThat(member.rows(counts, 5), aMapWithSize(5));
            assertThat(
                    member.get(counts.filter(count -> count > 1).map(count -> count + " times"), "to"),
                    is(WORDS + " times"));
        }
    }

    @Test
    void whatDoesNotExistIsNamedInTheProblem() {
        Rest rest = new Rest(cluster.rest().getFirst());
        Rest.Answer unknown = rest.get("/streams/word-count/tables/x/rows");
        assertThat(unknown.status(), is(404));
        assertThat(unknown.text(), containsString("word-count has no table 'x', only count."));
        assertThat(rest.get("/streams/absent").status(), is(404));
        assertThat(rest.get("/streams").text(), not(containsString("absent")));
    }
}
