package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A single node with data of every kind, and the steps of docs/operate/controllers.md. */
final class GrowingCluster implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofMinutes(3);
    static final int PARTITIONS = 3;
    private static final int MAX_NODES = 5;

    private final Function<NodeOptions, TestNode> starter;
    private final Map<Integer, NodeOptions> options = new TreeMap<>();
    private final Map<Integer, Integer> peerPorts = new TreeMap<>();
    private final Map<Integer, TestNode> nodes = new ConcurrentHashMap<>();

    GrowingCluster(String name, Function<NodeOptions, TestNode> starter) {
        this.starter = starter;
        for (int id = 1; id <= MAX_NODES; id++) {
            peerPorts.put(id, Ports.pair());
            options.put(
                    id,
                    NodeOptions.fresh(name + "-" + id)
                            .withLongSessions()
                            .withProperty("server.node-id", Integer.toString(id))
                            .withProperty("jofka.groups.partitions", "3")
                            .withProperty("jofka.queues.partitions", "3")
                            .withProperty("jofka.balance.mode", "default")
                            .withProperty("jofka.balance.max-disk-percent", "100")
                            .withProperty("jofka.balance.settle-time", "1s"));
        }
    }

    void startSingleNode() {
        startSingleNode(starter);
    }

    void startSingleNode(Function<NodeOptions, TestNode> firstStarter) {
        nodes.put(1, firstStarter.apply(options(1)));
        Rest api = node(1).api();
        api.createTopic("orders", PARTITIONS, Map.of());
        api.createTopic("jobs", 1, Map.of());
        Await.served("a queue", () -> api.put("/queues/mail", "{\"topics\":[\"jobs\"]}"));
        api.post("/topics/jobs/records", "{\"records\":[{\"value\":\"first job\"}]}")
                .orFail();
        Await.served(
                "offsets",
                () -> api.patch(
                        "/groups/billing/offsets",
                        "{\"offsets\":[{\"topic\":\"jobs\",\"partition\":0,\"offset\":1}]}"));
        api.post("//subjects/other-value/versions", "{\"schema\":\"\\\"long\\\"\"}")
                .orFail();
        api.put("/users/billing", "{\"password\":\"a long enough password\"}").orFail();
        String clusterId = api.get("/nodes").json().path("clusterId").asText();
        options.replaceAll((id, given) -> given.withProperty("jofka.cluster.id", clusterId)
                .withProperty("jofka.peer.port", String.valueOf(peerPorts.get(id))));
    }

    void assertHasTheFirstData(int id) {
        assertThat(read(id, "/topics/jobs/records?from=earliest").toString(), containsString("first job"));
        assertThat(read(id, "/groups/billing/offsets").findValue("offset").asInt(), is(1));
        Await.until(
                DEADLINE,
                "one job is ready",
                () -> read(id, "/queues/mail").findValue("ready").asInt() == 1);
        assertThat(read(id, "//subjects").toString(), containsString("other-value"));
        assertThat(read(id, "/users").toString(), containsString("billing"));
    }

    void growToThree() {
        run(1, "! jofka node resilience --repair");
        assertThat(
                "no repair begins on one node",
                read(1, "/topics/orders").at("/configs/min.insync.replicas").asText(),
                not("2"));
        list(List.of(1, 2, 3));
        node(1).stop();
        start(List.of(1, 2, 3));
        awaitVoters(List.of(1, 2, 3));
        run(1, "jofka node resilience --repair --within " + DEADLINE.toSeconds());
        for (String topic : List.of("orders", "jobs")) {
            assertThat(
                    read(1, "/topics/" + topic)
                            .at("/configs/min.insync.replicas")
                            .asText(),
                    is("2"));
        }
        Await.until(
                DEADLINE,
                "the balancer is done",
                () -> read(1, "/balance").path("state").asText().equals("balanced"));
    }

    String run(int id, String command) {
        return new Shell(node(id), options(id).data()).run(command).orFail();
    }

    /** Sets the controllers for the next start of each node. */
    void list(List<Integer> controllers) {
        String peers = controllers.stream()
                .map(id -> id + "@127.0.0.1:" + peerPorts.get(id))
                .collect(Collectors.joining(","));
        options.replaceAll((_, given) -> given.withProperty("server.cluster.peers", peers));
    }

    void start(List<Integer> ids) {
        Background.forEach(ids, id -> nodes.put(id, starter.apply(options(id))));
    }

    TestNode node(int id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    NodeOptions options(int id) {
        return Objects.requireNonNull(options.get(id));
    }

    JsonNode read(int id, String path) {
        return Await.served(path, () -> node(id).api().get(path)).json();
    }

    void awaitVoters(List<Integer> voters) {
        int id = voters.getFirst();
        Await.until(
                DEADLINE,
                () -> "the voters are " + voters + ": " + read(id, "/raft"),
                () -> read(id, "/raft").path("voters").findValues("node").stream()
                        .map(JsonNode::asInt)
                        .sorted()
                        .toList()
                        .equals(voters));
    }

    void awaitResilient(int id) {
        Await.until(
                DEADLINE,
                () -> "the cluster survives the loss of any node: " + read(id, "/resilience"),
                () -> read(id, "/resilience").path("survivesAnyNode").asBoolean());
    }

    @Override
    public void close() {
        Background.forEach(List.copyOf(nodes.values()), TestNode::close);
        options.values().forEach(given -> Folders.delete(given.data()));
    }
}
