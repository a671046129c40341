package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster of {@linkplain EarlierBuild a release} is upgraded: node by node from version 0.1.0, and after a stop from an older one. */
@Tag("cluster")
@Tag("extended")
class UpgradeIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String STEPS = "from before 0.1.0, which cannot be upgraded node by node. Stop all nodes";

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "12, true", "12, false"})
    void nodesAreUpgradedOneByOneAndOneGoesBack(int level, boolean isControllerFirst) {
        Path earlier = EarlierBuild.jar(EarlierBuild.LAST);
        try (TestCluster cluster = TestCluster.start("upgrade", 3, NodeOptions::withLongSessions, earlier)) {
            if (level == 12) {
                cluster.node(1).api().post("/raft/finish-upgrade", "").orFail();
            }
            UnderLoad.run(cluster, "upgraded", clients -> {
                int controller = cluster.controller();
                List<Integer> order = new ArrayList<>(cluster.others(controller));
                order.add(isControllerFirst ? 0 : order.size(), controller);
                assertThat(level(cluster, controller), is(level));
                for (int node : order) {
                    clients.burst();
                    replace(cluster, node, NodeProcess.jar());
                    assertThat(level(cluster, node), is(12));
                    if (node == order.getFirst()) {
                        clients.burst();
                        replace(cluster, node, earlier);
                        replace(cluster, node, NodeProcess.jar());
                    }
                }
            });
        }
    }

    @Test
    void idempotencyKeysHoldAtEveryNodeOfAMixedCluster() {
        try (TestCluster cluster = TestCluster.start(
                "upgrade-keys", 3, NodeOptions::withLongSessions, EarlierBuild.jar(EarlierBuild.LAST))) {
            cluster.createTopic("upgraded", 1, 3, Map.of());
            List<String> keys = new ArrayList<>();
            sendEverywhere(cluster, keys);
            for (int node : cluster.ids()) {
                replace(cluster, node, NodeProcess.jar());
                sendEverywhere(cluster, keys);
            }
        }
    }

    @Test
    void anOlderClusterRejectsEachWrongOrderAndUpgradesAfterAStop() {
        Path older = EarlierBuild.jar(EarlierBuild.BEFORE_LAST);
        try (TestCluster cluster = TestCluster.start("upgrade-older", 3, NodeOptions::withLongSessions, older)) {
            cluster.createTopic("upgraded", 1, 3, Map.of());
            List<String> keys = new ArrayList<>();
            sendEverywhere(cluster, keys);

            cluster.node(1).stop();
            assertThat(
                    NodeProcess.startRefused(cluster.options(1), DEADLINE),
                    containsString("The nodes [2, 3] run a version of Jofka " + STEPS));
            cluster.start(1);
            cluster.awaitInSync("upgraded", 3);
            assertThat(level(cluster, 1), is(1));
            sendEverywhere(cluster, keys);

            stopAll(cluster);
            cluster.others(3).forEach(id -> cluster.install(id, NodeProcess.jar()));
            Background.forEach(cluster.others(3), cluster::start);
            assertThat(
                    NodeProcess.startRefused(cluster.options(3), older, DEADLINE),
                    matchesPattern("(?s).*level 12, which [^\\n]* does not support: upgrade it.*"));
            cluster.install(3, NodeProcess.jar());
            cluster.start(3);
            cluster.awaitInSync("upgraded", 3);
            sendEverywhere(cluster, keys);
        }
    }

    /** The upgraded node is the active controller at once, so no old controller can reject it. */
    @Test
    void theOnlyControllerDoesNotStopAnOlderBroker() {
        Path older = EarlierBuild.jar(EarlierBuild.BEFORE_LAST);
        String peers = "server.cluster.peers";
        try (TestCluster cluster = TestCluster.start(
                "upgrade-controller",
                2,
                options -> options.withLongSessions()
                        .withProperty(
                                peers,
                                options.properties().getOrDefault(peers, "").replaceAll(",.*", "")),
                older)) {
            cluster.createTopic("upgraded", 1, 2, Map.of());
            List<String> keys = new ArrayList<>();
            sendEverywhere(cluster, keys);

            cluster.node(1).stop();
            assertThat(
                    NodeProcess.startRefused(cluster.options(1), DEADLINE),
                    containsString("The nodes [2] run a version of Jofka " + STEPS));
            assertThat(cluster.runs(2), is(true));
            // a build without a journal can open only a directory that was closed
            assertThat(Files.exists(cluster.options(1).data().resolve("log/journal.0")), is(false));
            cluster.start(1);
            cluster.awaitInSync("upgraded", 2);
            sendEverywhere(cluster, keys);

            stopAll(cluster);
            cluster.ids().forEach(id -> cluster.install(id, NodeProcess.jar()));
            cluster.startAll();
            cluster.awaitInSync("upgraded", 2);
            sendEverywhere(cluster, keys);
        }
    }

    static void stopAll(TestCluster cluster) {
        Background.forEach(
                cluster.ids().stream().filter(cluster::runs).toList(),
                id -> cluster.node(id).stop());
    }

    private static int level(TestCluster cluster, int node) {
        return cluster.node(node).api().get("/raft/log?type=feature").orFail().json().findValues("level").stream()
                .mapToInt(JsonNode::asInt)
                .max()
                .orElseThrow();
    }

    /** Each node gets a new key, then all keys so far. The offset of a key is its place in the list. */
    private static void sendEverywhere(TestCluster cluster, List<String> keys) {
        for (int node : cluster.ids()) {
            keys.add("key-" + keys.size());
            assertThat(offsetOf(cluster, node, keys.getLast()), is(keys.size() - 1));
        }
        for (int node : cluster.ids()) {
            keys.forEach(key -> assertThat(key + " at " + node, offsetOf(cluster, node, key), is(keys.indexOf(key))));
        }
    }

    private static int offsetOf(TestCluster cluster, int node, String key) {
        List<Rest.Answer> answers = new ArrayList<>();
        Await.until(Duration.ofSeconds(60), () -> "an answer; " + answers, () -> {
            answers.add(cluster.node(node)
                    .api()
                    .post(
                            "/topics/upgraded/records",
                            "{\"records\":[{\"value\":1}]}".getBytes(StandardCharsets.UTF_8),
                            Map.of("Content-Type", "application/json", "Idempotency-Key", key)));
            return answers.getLast().status() < 500;
        });
        return answers.getLast().orFail().json().at("/results/0/offset").asInt();
    }

    private static void replace(TestCluster cluster, int node, Path jar) {
        cluster.replace(node, jar);
        cluster.awaitInSync("upgraded", 3);
    }
}
