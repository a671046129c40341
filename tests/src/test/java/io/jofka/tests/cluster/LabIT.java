package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.oneOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.ClusterSupervisor;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.harness.TimeGoal;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The failure lab of the REST API on three nodes under load, every verb; and what an isolated leader still does. */
@Tag("cluster")
@Tag("extended")
class LabIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int BRIEF_ISOLATION_S = 2;

    /** A session of 1.5 s, and an election. The benchmarks measure the median. */
    private static final long OTHERS_GO_ON_MS = 3_000;

    private static final ClusterSupervisor SUPERVISOR = new ClusterSupervisor();

    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.ofClass(LabIT::start);

    private final TestCluster cluster = SHARED.get();

    private static TestCluster start() {
        TestCluster started = TestCluster.start(
                "lab",
                3,
                options -> TimeGoal.sessions(options)
                        .withProperty("jofka.lab.enabled", "true")
                        .withProperty("jofka.lab.supervisor", SUPERVISOR.program()));
        SUPERVISOR.supervise(started);
        return started;
    }

    @AfterAll
    static void close() {
        SUPERVISOR.close();
    }

    private Rest api(int node) {
        return cluster.node(node).api();
    }

    private JsonNode lab(int asked, String verb, int node, String body) {
        return api(asked).post("/lab/nodes/" + node + "/" + verb, body).orFail().json();
    }

    private void awaitNoFault(int asked) {
        Await.until(DEADLINE, "all faults have ended", () -> {
            JsonNode lab = api(asked).get("/lab").orFail().json();
            return lab.path("faults").isEmpty() && lab.path("silent").isEmpty();
        });
    }

    private static long sinceMs(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }

    private Rest.Answer produce(int at, String value, String acks) {
        return api(at).post(
                        "/topics/probe/partitions/0/records?timeoutMs=1000&acks=" + acks,
                        "{\"records\":[{\"value\":\"" + value + "\"}]}");
    }

    @Test
    void aLeaderThatIsIsolatedAcknowledgesNothingAndIsReplaced() {
        UnderLoad.run(cluster, "isolated", clients -> {
            // else the quorum elects first, and that takes its time too
            int other = cluster.controller();
            int leader = cluster.others(other).getFirst();
            // a topic beside the load, whose history knows every record
            cluster.createTopicOn(
                    "probe",
                    List.of(leader, other, cluster.others(other).getLast()),
                    Map.of("min.insync.replicas", "2"));
            assertThat(cluster.leader("probe", 0), is(leader));
            clients.burst();
            long began = System.nanoTime();
            lab(other, "isolate", leader, "{\"ttlSeconds\":600}");
            cluster.awaitDeposed(other, leader);
            long electedMs = sinceMs(began);
            Await.until(
                    DEADLINE,
                    "the others acknowledge",
                    () -> produce(other, "of the others", "all").served());
            long goneOnMs = sinceMs(began);
            System.out.println("another led after " + electedMs + " ms, and acknowledged after " + goneOnMs + " ms");

            Rest.Answer alone = produce(leader, "of the isolated node", "all");
            assertThat(alone.text(), alone.unavailable(), is(true));
            // what it took without asking anybody it must not show
            Rest.Answer taken = produce(leader, "taken alone", "1");
            assertThat(taken.text(), taken.status(), oneOf(200, 503, 504));
            Rest.Answer page = api(leader).get("/topics/probe/partitions/0/records?offset=earliest");
            assertThat(page.text(), page.status(), oneOf(200, 503, 504));
            String read = page.text();
            assertThat(read, not(containsString("taken alone")));
            assertThat(read, not(containsString("of the isolated node")));
            assertThat(
                    "it does not say that it leads the quorum",
                    api(leader).get("/raft").orFail().json().path("role").asText(),
                    not(is("leader")));
            TimeGoal.report("until the others acknowledge", goneOnMs, OTHERS_GO_ON_MS);

            lab(leader, "heal", leader, "");
            long again = System.nanoTime();
            lab(leader, "isolate", leader, "{\"ttlSeconds\":" + BRIEF_ISOLATION_S + "}");
            awaitNoFault(leader);
            assertThat("it ended by itself", sinceMs(again), greaterThanOrEqualTo(1_000L * BRIEF_ISOLATION_S));
        });
    }

    @Test
    void anIsolatedNodeIsHealedAtItsOwnPortAndDisturbedLinksByAnybody() {
        UnderLoad.run(cluster, "links", clients -> {
            int leader = cluster.leader("links", 0);
            List<Integer> others = cluster.others(leader);
            lab(leader, "isolate", leader, "{\"ttlSeconds\":600}");
            cluster.awaitDeposed(others.getFirst(), leader);
            assertThat(lab(leader, "heal", leader, "").path("faults").size(), is(0));

            String link = "/lab/links/" + leader + "/" + others.getFirst();
            Map<String, String> json = Map.of("Content-Type", "application/json");
            clients.burst();
            api(others.getLast())
                    .send("PUT", link, BodyPublishers.ofString("{\"ttlSeconds\":3}"), json)
                    .orFail();
            awaitNoFault(leader);
            String thin = "{\"ttlSeconds\":600,\"delayMs\":50,\"lossPercent\":20,\"bothWays\":true}";
            clients.burst();
            api(others.getLast())
                    .send("PUT", link, BodyPublishers.ofString(thin), json)
                    .orFail();
            int slow = cluster.leader("links", 1);
            assertThat(
                    lab(leader, "slow-disk", slow, "{\"delayMs\":100,\"ttlSeconds\":4}")
                            .path("faults")
                            .size(),
                    is(3));
            Await.until(
                    DEADLINE,
                    "the disk is quick again",
                    () -> api(leader).get("/lab").orFail().json().path("faults").size() == 2);
            assertThat(api(leader).delete(link).status(), is(204));
            assertThat(
                    api(leader)
                            .post("/lab/heal", "")
                            .orFail()
                            .json()
                            .path("faults")
                            .size(),
                    is(0));
        });
    }

    @Test
    void aFlippedBitIsFoundAndRepairedOnLeadersAndFollowers() {
        UnderLoad.run(cluster, "flips", clients -> {
            for (int node = 1; node <= 3; node++) {
                int damaged = node;
                int asked = cluster.others(node).getFirst();
                clients.burst();
                lab(asked, "flip-bit", damaged, "");
                Await.until(DEADLINE, "node " + damaged + " has repaired its log", () -> {
                    JsonNode incident =
                            api(asked).get("/incidents").orFail().json().at("/items/0");
                    return incident.path("cause").asText().equals("flip-bit")
                            && incident.path("node").asInt() == damaged
                            && incident.has("detectedMs")
                            && incident.has("repairedMs");
                });
            }
        });
    }

    @Test
    void processesStandStillAndGoOnDieAndComeBack() {
        UnderLoad.run(cluster, "processes", clients -> {
            int leader = cluster.leader("processes", 0);
            int other = leader == 1 ? 2 : 1;
            JsonNode paused = lab(other, "pause", leader, "{\"ttlSeconds\":4}");
            assertThat(paused.path("faults").path(0).path("verb").asText(), is("pause"));
            Await.until(
                    DEADLINE,
                    "it stands still",
                    () -> !api(other).get("/lab").orFail().json().path("silent").isEmpty());
            awaitNoFault(other);

            clients.burst();
            lab(other, "pause", leader, "{\"ttlSeconds\":600}");
            Await.until(
                    DEADLINE,
                    "it stands still again",
                    () -> !api(other).get("/lab").orFail().json().path("silent").isEmpty());
            assertThat(api(other).post("/lab/nodes/" + leader + "/isolate", "").problem(), is("node-silent"));
            lab(other, "resume", leader, "");
            awaitNoFault(other);

            clients.burst();
            lab(other, "kill", leader, "");
            Await.until(DEADLINE, "it is dead", () -> !cluster.runs(leader));
            assertThat(lab(other, "restart", leader, "").path("silent").size(), is(0));
            awaitNoFault(leader);
        });
    }
}
