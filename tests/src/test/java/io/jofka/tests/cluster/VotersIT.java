package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Voters are changed by requests: a fourth controller takes the place of one of three. */
@Tag("cluster")
@Tag("extended")
class VotersIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private static Set<Integer> voters(Rest api) {
        Set<Integer> ids = new TreeSet<>();
        Rest.Answer answer = api.get("/raft");
        JsonNode voters = answer.status() == 200 ? answer.json().path("voters") : Rest.JSON.createArrayNode();
        voters.forEach(voter -> ids.add(voter.path("node").asInt()));
        return ids;
    }

    /** Repeats a request while it is refused for one of these transient reasons; any other error fails the test. */
    private static void repeat(String what, Supplier<Rest.Answer> request, String... transientProblems) {
        Await.until(DEADLINE, what, () -> {
            Rest.Answer answer = request.get();
            return !List.of(transientProblems).contains(answer.problem())
                    && answer.orFail().status() == 200;
        });
    }

    private static void change(String what, Supplier<Rest.Answer> request) {
        repeat(what, request, "NOT_CONTROLLER", "NODE_SILENT", "OUTCOME_UNKNOWN");
    }

    @Test
    void aFourthControllerTakesThePlaceOfOneOfThree() {
        try (TestCluster cluster = TestCluster.start("voters", 3, NodeOptions::withLongSessions)) {
            cluster.createTopic("before", 3, 3, Map.of());
            int port = Ports.pair();
            String peers =
                    cluster.options(1).properties().getOrDefault("server.cluster.peers", "") + ",4@127.0.0.1:" + port;
            NodeOptions options = NodeOptions.fresh("voters-4")
                    .withProperty("server.node-id", "4")
                    .withProperty("server.cluster.peers", peers)
                    .withProperty("jofka.cluster.id", "voters")
                    .withProperty("jofka.peer.port", Integer.toString(port));
            try (NodeProcess fourth = NodeProcess.start(options)) {
                assertThat(voters(fourth.api()), is(Set.of(1, 2, 3)));
                change("node 4 becomes a voter", () -> fourth.api().post("/raft/voters/4", ""));
                assertThat(voters(cluster.node(1).api()), is(Set.of(1, 2, 3, 4)));
                int leader = cluster.controller(cluster.ids(), List.of(1, 2, 3, 4));
                // the leader must hand over first
                int leaves = leader == 4 ? 1 : leader;
                change("node " + leaves + " leaves", () -> fourth.api().delete("/raft/voters/" + leaves));
                Set<Integer> after = new TreeSet<>(Set.of(1, 2, 3, 4));
                after.remove(leaves);
                assertThat(voters(fourth.api()), is(after));
                cluster.process(leaves).kill();
                // of the three that are left one more may go: the vote of the new one counts
                int next = after.iterator().next();
                cluster.process(next).kill();
                fourth.api()
                        .post("/topics", "{\"name\":\"after\",\"partitions\":1,\"replicationFactor\":1}")
                        .orFail();
                cluster.reconfigure(next, given -> given.withProperty("server.cluster.peers", peers));
                cluster.start(next);
                Await.until(
                        DEADLINE,
                        "who was away knows what was decided without it",
                        () -> cluster.node(next).api().get("/topics/after").status() == 200);
            }
        }
    }
}
