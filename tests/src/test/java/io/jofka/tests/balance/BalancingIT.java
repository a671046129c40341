package io.jofka.tests.balance;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.history.Checker;
import io.jofka.tests.history.History;
import io.jofka.tests.history.Verdict;
import io.jofka.tests.workload.Load;
import io.jofka.tests.workload.Readers;
import io.jofka.tests.workload.Target;
import io.jofka.tests.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters that balance themselves while clients of every kind write and read. Nodes 1 to 3 are the first brokers. */
@Tag("cluster")
@Tag("extended")
class BalancingIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final List<Integer> FIRST = List.of(1, 2, 3);

    @Test
    void aNewBrokerGetsItsShareAndALostOneIsReplaced() {
        try (Scene scene = new Scene(3, "3s")) {
            Rest api = scene.cluster
                    .node(scene.cluster.others(scene.cluster.controller()).getFirst())
                    .api();
            scene.cluster.createTopicOn("pinned", FIRST, Map.of());
            assertThat(api.get("/balance/pins").json().at("/items/0/topic").asText(), is("pinned"));
            api.delete("/balance/pins/pinned?partition=0").orFail();
            api.put("/balance", "{\"mode\":\"propose\"}").orFail();
            scene.add(List.of(4));
            assertThat(api.get("/balance").json().path("state").asText(), is("proposed"));
            scene.underLoad("orders", true, () -> {
                api.put("/balance", "{\"mode\":\"default\"}").orFail();
                scene.awaitEven(List.of(1, 2, 3, 4));
            });
            scene.added.getFirst().kill();
            scene.awaitEven(FIRST);
            scene.checkRecords();
            assertThat(api.get("/balance").json().path("pinned").asInt(), is(0));
        }
    }

    @Test
    @Tag("scale")
    void threeBrokersBecomeEightAndThreeAgain() {
        List<Integer> more = List.of(6, 7, 8, 9, 10);
        List<Integer> all = Stream.concat(FIRST.stream(), more.stream()).toList();
        try (Scene scene = new Scene(5, "15m")) {
            scene.underLoad("orders", true, () -> {
                scene.add(more);
                scene.awaitEven(all);
            });
            Map<String, String> versions = scene.topicVersions();
            // requests that are open at a node when it stops may fail
            scene.underLoad("payments", false, () -> scene.restartInTurn(all));
            assertThat("a rolling restart moves nothing", scene.topicVersions(), is(versions));
            scene.underLoad("returns", true, () -> {
                more.forEach(id ->
                        scene.api().post("/nodes/" + id + "/decommission", "").orFail());
                scene.awaitEven(FIRST);
            });
            scene.added.forEach(NodeProcess::stop);
            scene.checkRecords();
        }
    }

    private static final class Scene implements AutoCloseable {
        private static final int PARTITIONS = 12;

        final TestCluster cluster;
        final List<NodeProcess> added = new CopyOnWriteArrayList<>();
        private final List<Target> written = new ArrayList<>();

        Scene(int controllers, String replaceAfter) {
            cluster = TestCluster.start(
                    "balance",
                    controllers,
                    options -> options.withProperty(
                                    "server.roles",
                                    Integer.parseInt(options.properties().getOrDefault("server.node-id", ""))
                                                    > FIRST.size()
                                            ? "controller"
                                            : "both")
                            // up to ten nodes share the machine: a slow one must not count as failed
                            .withProperty("jofka.controller.session", "20s")
                            .withProperty("jofka.controller.fetch", "15s")
                            .withProperty("jofka.replica.lag-max", "30s")
                            .withProperty("jofka.groups.partitions", "3")
                            .withProperty("jofka.controller.balance-interval", "1s")
                            .withProperty("jofka.balance.mode", "default")
                            .withProperty("jofka.balance.settle-time", "1s")
                            .withProperty("jofka.balance.replace-after", replaceAfter));
            cluster.createTopic("small", 5, 2, Map.of());
            for (String topic : List.of("orders", "payments", "returns")) {
                cluster.createTopic(topic, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            }
        }

        Rest api() {
            return cluster.node(1).api();
        }

        void add(List<Integer> ids) {
            for (int id : ids) {
                NodeOptions options = NodeOptions.fresh("balance-" + id);
                for (var setting : cluster.options(1).properties().entrySet()) {
                    options = options.withProperty(setting.getKey(), setting.getValue());
                }
                added.add(NodeProcess.start(options.withProperty("server.node-id", "" + id)
                        .withProperty("server.roles", "broker")
                        .withProperty("jofka.peer.port", "" + Ports.pair())));
                Await.until(
                        DEADLINE,
                        "node " + id + " is online",
                        () -> !api().get("/nodes/" + id).json().path("fenced").asBoolean(true));
            }
        }

        void restartInTurn(List<Integer> brokers) {
            for (int id : cluster.ids()) {
                cluster.replace(id, NodeProcess.jar());
                awaitEven(brokers);
            }
            for (int i = 0; i < added.size(); i++) {
                added.get(i).stop();
                added.set(i, NodeProcess.start(added.get(i).options()));
                awaitEven(brokers);
            }
        }

        void underLoad(String topic, boolean withoutFailures, Runnable change) {
            History history = new History();
            String bootstrap =
                    FIRST.stream().map(id -> cluster.node(id).kafka()).collect(Collectors.joining(","));
            Target target = new Target(cluster.rest().subList(0, FIRST.size()), bootstrap, topic, PARTITIONS, history);
            Workload workload = new Workload(target, topic, Load.moderate());
            try {
                Await.until(
                        DEADLINE,
                        "all producers are served",
                        () -> workload.producers().equals(history.pace().clients()));
                workload.burst();
                change.run();
            } catch (AssertionError | RuntimeException e) {
                workload.abandon();
                throw e;
            }
            workload.end();
            written.add(target);
            String counts = topic + ": " + history.acked() + " acknowledged, " + history.refused() + " refused, "
                    + history.unknown() + " with unknown outcome";
            System.out.println(counts);
            if (withoutFailures) {
                assertThat(counts, history.refused() + history.unknown(), is(0L));
            }
        }

        void checkRecords() {
            for (Target target : written) {
                for (History.FinalLog log : List.of(Readers.overRest(target), Readers.overKafka(target))) {
                    Verdict verdict = Checker.check(target.history(), log, true);
                    assertThat(verdict.toString(), verdict.clean());
                }
            }
        }

        private List<String> topics() {
            List<String> names = new ArrayList<>();
            api().get("/topics")
                    .orFail()
                    .json()
                    .path("items")
                    .forEach(topic -> names.add(topic.path("name").asText()));
            return names;
        }

        /** A topic's ETag changes with every change of its replicas. */
        Map<String, String> topicVersions() {
            return topics().stream()
                    .collect(Collectors.toMap(
                            name -> name,
                            name -> api().get("/topics/" + name).header("etag").orElseThrow()));
        }

        void awaitEven(List<Integer> brokers) {
            Await.until(
                    DEADLINE,
                    () -> "all topics are even on " + brokers + ": "
                            + api().get("/balance").text(),
                    () -> api().get("/balance").json().path("state").asText().equals("balanced")
                            && topics().stream().allMatch(topic -> isEven(topic, brokers)));
        }

        private boolean isEven(String topic, List<Integer> brokers) {
            List<Integer> replicas = new ArrayList<>();
            List<Integer> leaders = new ArrayList<>();
            for (JsonNode partition :
                    api().get("/topics/" + topic + "/partitions").json().path("items")) {
                leaders.add(partition.path("leader").asInt(-1));
                partition
                        .path("replicas")
                        .forEach(replica -> replicas.add(
                                replica.path("inSync").asBoolean()
                                        ? replica.path("node").asInt()
                                        : -1));
            }
            return isWithinOne(replicas, brokers) && isWithinOne(leaders, brokers);
        }

        private static boolean isWithinOne(List<Integer> nodes, List<Integer> brokers) {
            List<Integer> counts =
                    brokers.stream().map(id -> Collections.frequency(nodes, id)).toList();
            return !nodes.isEmpty()
                    && brokers.containsAll(nodes)
                    && Collections.max(counts) - Collections.min(counts) <= 1;
        }

        @Override
        public void close() {
            for (NodeProcess node : added) {
                node.close();
                Folders.delete(node.options().data());
            }
            cluster.close();
        }
    }
}
