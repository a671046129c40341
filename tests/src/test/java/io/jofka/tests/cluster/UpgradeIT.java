package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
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

/** A cluster of {@linkplain EarlierBuild a release} is upgraded node by node under load. */
@Tag("cluster")
@Tag("extended")
class UpgradeIT {
    private final Path earlier = EarlierBuild.jar(EarlierBuild.BEFORE_LAST);

    @Test
    void nodesAreUpgradedOneByOneAndOneGoesBack() {
        try (TestCluster cluster = TestCluster.start("upgrade", 3, NodeOptions::withLongSessions, earlier)) {
            UnderLoad.run(cluster, "upgraded", clients -> {
                replace(cluster, 1, NodeProcess.jar());
                clients.burst();
                replace(cluster, 2, NodeProcess.jar());
                clients.burst();
                replace(cluster, 2, earlier);
                clients.burst();
                replace(cluster, 2, NodeProcess.jar());
                clients.burst();
                replace(cluster, 3, NodeProcess.jar());
            });
        }
    }

    @Test
    void idempotencyKeysHoldAtEveryNodeOfAMixedCluster() {
        try (TestCluster cluster = TestCluster.start("upgrade-keys", 3, NodeOptions::withLongSessions, earlier)) {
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
    void aKilledNodeGoesBackAfterOneCleanStop() {
        try (TestCluster cluster = TestCluster.start("upgrade-killed", 1, earlier)) {
            cluster.createTopic("upgraded", 1, 1, Map.of());
            Path journal = cluster.options(1).data().resolve("log/journal.0");
            List<String> keys = List.of("a", "b", "c", "d", "e", "f");
            keys.subList(0, 3).forEach(key -> offsetOf(cluster, 1, key));
            boolean earlierHasJournal = Files.exists(journal);
            cluster.replace(1, NodeProcess.jar());
            keys.subList(3, 6).forEach(key -> offsetOf(cluster, 1, key));
            cluster.process(1).kill();
            assertThat(Files.exists(journal), is(true));
            if (!earlierHasJournal) {
                assertThat(
                        NodeProcess.startRefused(cluster.options(1), earlier, Duration.ofSeconds(60)),
                        containsString("has format 2"));
            }

            cluster.start(1);
            cluster.replace(1, earlier);

            assertThat(offsetOf(cluster, 1, "next"), is(keys.size()));
        }
    }

    @Test
    void schemasWaitForTheLastNode() {
        try (TestCluster cluster = TestCluster.start("upgrade-schemas", 3, NodeOptions::withLongSessions, earlier)) {
            cluster.createTopic("upgraded", 1, 3, Map.of());
            boolean earlierHasRegistry = cluster.node(1).api().get("//subjects").status() == 200;
            for (int node : cluster.ids()) {
                replace(cluster, node, NodeProcess.jar());
                Rest api = cluster.node(node).api();
                for (Rest.Answer answer : List.of(
                        api.post("//subjects/typed-value/versions", "{\"schema\":\"\\\"int\\\"\"}"),
                        api.post(
                                "/topics", "{\"name\":\"typed" + node + "\",\"configs\":{\"schema.value\":\"id\"}}"))) {
                    assertThat(answer.text(), answer.status() / 100 == 2, is(earlierHasRegistry || node == 3));
                }
            }
        }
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
