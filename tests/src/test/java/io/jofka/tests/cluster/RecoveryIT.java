package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.ClusterSupervisor;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TimeGoal;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stopwatch of a node that is killed under a demo load, as the two others tell it. */
@Tag("cluster")
@Tag("extended")
class RecoveryIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    /** From the kill, which comes a moment after its answer, until every node shows the other one dead. */
    private static final long SHOWN_DEAD_MS = 2_300;

    private static JsonNode newest(Rest api) {
        return api.get("/metrics/live").orFail().json().path("items").path(0);
    }

    private static boolean answers(Rest api, int node) {
        return newest(api).path("nodes").path(node - 1).path("answers").asBoolean();
    }

    private static JsonNode incident(Rest api) {
        return api.get("/incidents").orFail().json().path("items").path(0);
    }

    @Test
    void everyNodeShowsWhoIsDeadAndHowTheClusterRecovers() {
        ClusterSupervisor supervisor = new ClusterSupervisor();
        try (TestCluster cluster = TestCluster.start(
                "recovery",
                3,
                options -> TimeGoal.sessions(options)
                        .withProperty("jofka.lab.enabled", "true")
                        .withProperty("jofka.lab.supervisor", supervisor.program()))) {
            supervisor.supervise(cluster);
            int victim = cluster.controller();
            Rest one = cluster.node(victim % 3 + 1).api();
            Rest other = cluster.node((victim + 1) % 3 + 1).api();
            Await.until(DEADLINE, "all answer", () -> answers(one, victim) && answers(other, victim));
            String load = one.post("/demo", "{\"recordsPerSecond\":200}")
                    .orFail()
                    .json()
                    .path("id")
                    .asText();
            Await.until(DEADLINE, "the load runs", () -> checked(one, load) > 100);

            one.post("/lab/nodes/" + victim + "/kill", "").orFail();
            long killed = System.nanoTime();
            Await.until(DEADLINE, "both show it dead", () -> !answers(one, victim) && !answers(other, victim));
            TimeGoal.report(
                    "until both show it dead",
                    Duration.ofNanos(System.nanoTime() - killed).toMillis(),
                    SHOWN_DEAD_MS);
            Await.until(
                    DEADLINE,
                    "others lead",
                    () -> incident(one).has("ledMs") && incident(other).has("ledMs"));
            // a start may take longer than a client waits
            cluster.start(victim);
            Await.until(
                    DEADLINE, "it is over", () -> incident(other).path("done").asBoolean());

            JsonNode over = incident(other);
            System.out.println("recovery: " + over);
            assertThat(over.path("cause").asText(), is("kill"));
            assertThat(over.path("wasController").asBoolean(), is(true));
            assertThat(over.path("detectedMs").asLong(-1), greaterThan(-1L));
            TimeGoal.report("until it is detected", over.path("detectedMs").asLong(), 2_000);
            assertThat(
                    over.path("inSyncMs").asLong(),
                    greaterThan(over.path("ledMs").asLong()));
            long before = checked(other, load);
            Await.until(DEADLINE, "the load goes on", () -> checked(other, load) > before + 100);
            JsonNode ended = other.delete("/demo/" + load).orFail().json();
            assertThat(ended.toString(), ended.path("lost").asLong(), is(0L));
        } finally {
            supervisor.close();
        }
    }

    private static long checked(Rest api, String load) {
        return api.get("/demo/" + load, Map.of())
                .orFail()
                .json()
                .path("checked")
                .asLong();
    }
}
