package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The queues of a release keep their jobs, outcomes and schedules while its nodes are upgraded under load: one by one, or all at once for an older release. */
@Tag("cluster")
@Tag("extended")
class QueueUpgradeIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int QUEUES = 3;

    /** By the address of each job, the state that its last answer implies. */
    private final Map<String, String> states = new ConcurrentHashMap<>();

    private final AtomicInteger calls = new AtomicInteger();
    private final List<Rest> nodes = new CopyOnWriteArrayList<>();

    /** Tries the nodes in turn until one has a definite answer. */
    private JsonNode send(Function<Rest, Rest.Answer> request) {
        List<Rest.Answer> answers = new ArrayList<>();
        Await.until(DEADLINE, () -> "an answer; " + answers, () -> {
            try {
                answers.add(request.apply(nodes.get(Math.floorMod(calls.incrementAndGet(), nodes.size()))));
                return answers.getLast().status() < 500;
            } catch (UncheckedIOException stopped) {
                return false;
            }
        });
        Rest.Answer last = answers.getLast();
        return (last.status() == 409 && last.json().has("results") ? last : last.orFail()).json();
    }

    private JsonNode post(String path, String body) {
        return send(api -> api.post(path, body.replace('\'', '"')));
    }

    private String produce(String queue, String record) {
        return "/queues/%s/jobs/%s/0/%s"
                .formatted(
                        queue,
                        queue,
                        post("/topics/" + queue + "/records", "{'records':[" + record + "]}")
                                .at("/results/0/offset"));
    }

    /** Accepts the jobs that are ready, but rejects those that ask for it. */
    private void work(String queue) {
        for (JsonNode job : post("/queues/" + queue + "/receive", "{'maxRecords':100,'waitMs':50,'lockMs':5000}")
                .path("records")) {
            String address = "/queues/%s/jobs/%s/0/%s".formatted(queue, queue, job.path("offset"));
            boolean fails = job.path("value").asText().equals("bad");
            assertThat(address, states.get(address), nullValue());
            String ack = "{'acks':[{'receipt':'" + job.path("receipt").asText() + "','action':'"
                    + (fails ? "reject" : "accept") + "'}]}";
            if (!post("/queues/" + queue + "/acknowledge", ack).at("/results/0").has("problem")) {
                states.put(address, fails ? "dead" : "done");
            }
        }
    }

    private static List<String> queues() {
        return IntStream.range(0, QUEUES).mapToObj(i -> "jobs-" + i).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {EarlierBuild.LAST, EarlierBuild.BEFORE_LAST})
    void jobsOutcomesAndSchedulesStay(String release) {
        Path earlier = EarlierBuild.jar(release);
        try (TestCluster cluster = TestCluster.start(
                "upgrade-queues",
                3,
                options -> options.withLongSessions().withProperty("jofka.queues.partitions", "3"),
                earlier)) {
            cluster.ids().forEach(id -> nodes.add(cluster.node(id).api()));
            queues().forEach(queue -> prepare(cluster, queue));
            AtomicBoolean isLoaded = new AtomicBoolean(true);
            List<String> produced = new CopyOnWriteArrayList<>();
            CompletableFuture<?> load = CompletableFuture.runAsync(
                    () -> {
                        while (isLoaded.get()) {
                            for (String queue : queues()) {
                                produced.add(produce(
                                        queue, produced.size() % 7 == 0 ? "{'value':'bad'}" : "{'value':'good'}"));
                                work(queue);
                            }
                        }
                    },
                    work -> Thread.ofVirtual().start(work));
            if (release.equals(EarlierBuild.BEFORE_LAST)) {
                Await.until(DEADLINE, "some jobs have ended", () -> load.isDone() || states.size() > 7 * QUEUES);
                UpgradeIT.stopAll(cluster);
                cluster.ids().forEach(id -> cluster.install(id, NodeProcess.jar()));
                cluster.startAll();
            }
            List<Integer> order = release.equals(EarlierBuild.LAST) ? List.of(1, 2, 2, 2, 3) : List.of(2, 3);
            for (int step = 0; step < order.size(); step++) {
                cluster.replace(order.get(step), step == 2 ? earlier : NodeProcess.jar());
                queues().forEach(queue -> cluster.awaitInSync(queue, 3));
                nodes.set(order.get(step) - 1, cluster.node(order.get(step)).api());
                int before = produced.size();
                Await.until(DEADLINE, "more jobs", () -> load.isDone() || produced.size() > before + 2 * QUEUES);
            }
            isLoaded.set(false);
            load.join();
            Await.until(DEADLINE, "all jobs have ended", () -> {
                queues().forEach(this::work);
                return states.keySet().containsAll(produced);
            });
            for (String queue : queues()) {
                checkSchedule(queue);
            }
            // the coordinators load the present format
            cluster.replace(1, NodeProcess.jar());
            states.forEach((job, state) ->
                    assertThat(job, send(api -> api.get(job)).path("state").asText(), is(state)));
        }
    }

    private void prepare(TestCluster cluster, String queue) {
        cluster.createTopic(queue, 1, 3, Map.of());
        var _ = send(api -> api.put("/queues/" + queue, "{\"topics\":[\"" + queue + "\"]}"));
        states.put(produce(queue, "{'value':null,'delayMs':86400000}"), "delayed");
        states.put(produce(queue, "{'key':'gone','value':null,'delayMs':86400000}"), "cancelled");
        var _ = post("/queues/" + queue + "/discard", "{'key':'gone'}");
        var _ = send(api ->
                api.put("/queues/" + queue + "/schedules/tick", "{\"cron\":\"* * * * * *\",\"value\":\"tick\"}"));
    }

    /** Each second has one record, also after the first change in the present format. */
    private void checkSchedule(String queue) {
        long lastMs = Instant.parse(
                        send(api -> api.put("/queues/" + queue + "/schedules/tick", "{\"cron\":\"@yearly\"}"))
                                .path("lastTime")
                                .asText())
                .toEpochMilli();
        List<Long> times = new ArrayList<>();
        for (JsonNode record : send(api -> api.get("/topics/" + queue + "/records?from=earliest&maxRecords=10000"))
                .path("records")) {
            if (record.has("headers") && record.at("/headers/1/name").asText().equals("jofka-scheduled-at")) {
                times.add(record.at("/headers/1/value").asLong());
            }
        }
        assertThat(
                times,
                is(LongStream.range(0, times.size())
                        .mapToObj(i -> times.getFirst() + 1_000 * i)
                        .toList()));
        assertThat(times.getLast(), both(greaterThanOrEqualTo(lastMs)).and(greaterThan(times.getFirst() + 5_000)));
    }
}
