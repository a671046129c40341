package io.jofka.tests.harness;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.powerloss.PowerCut;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of this project's nodes, as real processes or embedded in this JVM. Ids start at 1, and every node is both controller and broker.
 * Thread-safe for calls about different nodes.
 */
public final class TestCluster implements AutoCloseable {
    private static final Duration HEALED = Duration.ofSeconds(60);
    private static final Duration ANSWERED = Duration.ofSeconds(60);

    private final Map<Integer, NodeOptions> options = new TreeMap<>();
    private final Map<Integer, TestNode> nodes = new ConcurrentHashMap<>();
    /** Nodes that run another build than the one under test. */
    private final Map<Integer, Path> builds = new ConcurrentHashMap<>();

    /** Empty unless the writes of the nodes are recorded. */
    private final Map<Integer, NodeDisk> disks = new TreeMap<>();

    private TestCalendar calendar = new TestCalendar();
    private boolean isEmbedded;
    private final @Nullable Links links;
    /** Ports at which clients reach nodes that are behind relays. */
    private final Map<Integer, Front> fronts = new TreeMap<>();

    private record Front(int rest, int kafka) {}

    private TestCluster(String name, int size, boolean relayed, UnaryOperator<NodeOptions> more) {
        Map<Integer, Integer> ports =
                IntStream.rangeClosed(1, size).boxed().collect(Collectors.toMap(id -> id, id -> Ports.pair()));
        Links between = relayed ? new Links(ports) : null;
        links = between;
        ports.forEach((id, port) -> options.put(
                id,
                more.apply(fronted(id, NodeOptions.fresh(name + "-" + id))
                        .withProperty("server.node-id", Integer.toString(id))
                        .withProperty("server.cluster.peers", Links.peers(id, ports, between))
                        .withProperty("jofka.cluster.id", name)
                        .withProperty("jofka.peer.port", Integer.toString(port)))));
    }

    /** Makes the node advertise the ports of its relays to clients. */
    private NodeOptions fronted(int id, NodeOptions given) {
        if (links == null) {
            return given;
        }
        int rest = links.front(id, given.restPort());
        int kafka = links.front(id, given.kafkaPort());
        fronts.put(id, new Front(rest, kafka));
        return given.withProperty("jofka.rest.advertised-port", Integer.toString(rest))
                .withProperty("jofka.kafka.advertised-port", Integer.toString(kafka));
    }

    /** Starts the nodes and waits until all are ready. */
    public static TestCluster start(String name, int size) {
        return start(new TestCluster(name, size, false, UnaryOperator.identity()));
    }

    /** The same, with relays between the nodes and in front of them, so that {@link #links} can disturb the network. */
    public static TestCluster startRelayed(String name, int size) {
        return start(new TestCluster(name, size, true, UnaryOperator.identity()));
    }

    /** Starts processes with relays and, if {@link NativeLibraries#exist}, with a {@link #disk} each. */
    public static TestCluster startWithDisks(String name, int size) {
        TestCluster cluster = new TestCluster(name, size, true, UnaryOperator.identity());
        return start(NativeLibraries.exist() ? cluster.withDisks() : cluster);
    }

    /** Starts the nodes with extra options for each, and waits until all are ready. */
    public static TestCluster start(String name, int size, UnaryOperator<NodeOptions> more) {
        return start(new TestCluster(name, size, false, more));
    }

    /** Starts nodes of another build, with extra options for each, and waits until all are ready. */
    public static TestCluster start(String name, int size, UnaryOperator<NodeOptions> more, Path jar) {
        TestCluster cluster = new TestCluster(name, size, false, more);
        cluster.ids().forEach(id -> cluster.builds.put(id, jar));
        return start(cluster);
    }

    /** Starts embedded nodes {@linkplain NodeOptions#withLongSessions with long sessions}, and waits until all are ready. */
    public static TestCluster embedded(String name, int size) {
        return embedded(name, size, UnaryOperator.identity());
    }

    /** The same, with extra options for each node. */
    public static TestCluster embedded(String name, int size, UnaryOperator<NodeOptions> more) {
        return embed(new TestCluster(name, size, false, options -> more.apply(options.withLongSessions())));
    }

    /** Starts embedded nodes with relays. They have the usual sessions, within which they notice a cut. */
    public static TestCluster embeddedRelayed(String name, int size, UnaryOperator<NodeOptions> more) {
        return embed(new TestCluster(name, size, true, more));
    }

    /**
     * Starts embedded nodes that can {@link #kill crash} and {@link #losePower lose power}, with {@link #links} and a
     * {@link #disk} each. They have the usual sessions. A test first assumes {@link NativeLibraries#arePreloaded}.
     */
    public static TestCluster crashable(String name, int size, UnaryOperator<NodeOptions> more) {
        return start(crashableUnstarted(name, size, more));
    }

    /** The same, but the caller starts the nodes. */
    public static TestCluster crashableUnstarted(String name, int size, UnaryOperator<NodeOptions> more) {
        if (!NativeLibraries.arePreloaded()) {
            throw new IllegalStateException("crashes inside the JVM need Linux, a C compiler and ./jofka test");
        }
        TestCluster cluster = new TestCluster(name, size, true, more).withDisks();
        cluster.ids().forEach(id -> cluster.links().unplug(id, () -> {}));
        cluster.isEmbedded = true;
        return cluster;
    }

    private TestCluster withDisks() {
        options.forEach((id, given) -> disks.put(id, new NodeDisk(given.data())));
        return this;
    }

    private static TestCluster embed(TestCluster cluster) {
        cluster.isEmbedded = true;
        return start(cluster);
    }

    private static TestCluster start(TestCluster cluster) {
        try {
            cluster.startAll();
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    /** Starts all nodes that are not running, at the same time, since they need each other. */
    public void startAll() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Void>> starts = options.keySet().stream()
                    .filter(id -> !runs(id))
                    .map(id -> CompletableFuture.runAsync(() -> start(id), threads))
                    .toList();
            starts.forEach(CompletableFuture::join);
        }
    }

    public void start(int id) {
        awaitEnd(id);
        NodeDisk disk = disks.get(id);
        if (!isEmbedded) {
            NodeOptions watched = disk == null ? options(id) : disk.watchProcess(options(id));
            nodes.put(id, NodeProcess.start(watched, builds.getOrDefault(id, NodeProcess.jar())));
        } else if (disk == null) {
            nodes.put(id, new EmbeddedTestNode(options(id), calendar));
        } else {
            nodes.put(id, new CrashableNode(options(id), links(), disk, calendar));
        }
        if (links != null) {
            links.awaitFronts(id, HEALED);
        }
    }

    /** Returns when a killed embedded node has stopped. */
    public void awaitEnd(int id) {
        if (nodes.get(id) instanceof CrashableNode node) {
            node.awaitEnd();
        }
    }

    /** Ends a process, or a node of a {@link #crashable} cluster, as {@code kill -9} does. */
    public void kill(int id) {
        node(id).kill();
    }

    /** Leaves on the disk of a node that was killed or stopped only what a power failure would have left. */
    public PowerCut.Damage losePower(int id, RandomGenerator random) {
        awaitEnd(id);
        return disk(id).losePower(random);
    }

    public NodeDisk disk(int id) {
        return java.util.Objects.requireNonNull(disks.get(id), "the cluster was started without disks");
    }

    /** The date of the embedded nodes. */
    public TestCalendar calendar() {
        return calendar;
    }

    /** Gives the nodes that start from now on the date of another cluster. */
    public void shareCalendar(TestCalendar shared) {
        calendar = shared;
    }

    /** Stops a node and starts it with another build. */
    public void replace(int id, Path jar) {
        node(id).stop();
        install(id, jar);
        start(id);
    }

    /** Sets the build for the next start of a node. */
    public void install(int id, Path jar) {
        builds.put(id, jar);
    }

    public TestNode node(int id) {
        return java.util.Objects.requireNonNull(nodes.get(id));
    }

    /** A node of a cluster of processes. */
    public NodeProcess process(int id) {
        if (node(id) instanceof NodeProcess process) {
            return process;
        }
        throw new IllegalStateException("node " + id + " is embedded; start the cluster with TestCluster.start");
    }

    public NodeOptions options(int id) {
        return java.util.Objects.requireNonNull(options.get(id));
    }

    /** Changes the options for the next start of a node. */
    public void reconfigure(int id, UnaryOperator<NodeOptions> change) {
        options.put(id, change.apply(options(id)));
    }

    public List<Integer> ids() {
        return List.copyOf(options.keySet());
    }

    public boolean runs(int id) {
        TestNode node = nodes.get(id);
        return node != null && node.alive();
    }

    /** The network of a cluster that was started with relays. */
    public Links links() {
        return java.util.Objects.requireNonNull(links, "the cluster was started without relays");
    }

    /** Deletes all data of a node that has ended. */
    public void wipe(int id) {
        awaitEnd(id);
        Folders.delete(options(id).data());
    }

    /** Bootstrap addresses for Kafka clients. */
    public String bootstrap() {
        if (!fronts.isEmpty()) {
            return fronts.values().stream()
                    .map(front -> "127.0.0.1:" + front.kafka())
                    .collect(Collectors.joining(","));
        }
        return nodes.values().stream().map(TestNode::kafka).sorted().collect(Collectors.joining(","));
    }

    /** REST addresses for clients, in the order of the node ids. */
    public List<URI> rest() {
        if (!fronts.isEmpty()) {
            return fronts.values().stream()
                    .map(front -> URI.create("http://127.0.0.1:" + front.rest()))
                    .toList();
        }
        return new TreeMap<>(nodes).values().stream().map(TestNode::rest).toList();
    }

    /** Creates a topic as soon as the cluster can place all its replicas. Fails if it exists. */
    public void createTopic(String topic, int partitions, int replicas, Map<String, String> configs) {
        var body = Rest.JSON.createObjectNode();
        body.put("name", topic).put("partitions", partitions).put("replicationFactor", replicas);
        configs.forEach(body.putObject("configs")::put);
        change("create topic " + topic, 409, api -> api.post("/topics", Rest.text(body)));
        awaitSameMetadata();
    }

    /** Creates a topic with one partition on these nodes, the first of which leads, and waits until all are in sync. */
    public void createTopicOn(String topic, List<Integer> replicas, Map<String, String> configs) {
        var body = Rest.JSON.createObjectNode().put("name", topic);
        var assigned =
                body.putArray("assignment").addObject().put("partition", 0).putArray("replicas");
        replicas.forEach(assigned::add);
        configs.forEach(body.putObject("configs")::put);
        awaitOnline();
        change("create topic " + topic, 409, api -> api.post("/topics", Rest.text(body)));
        awaitInSync(topic, replicas.size());
    }

    /** Deletes a topic as soon as a node can do so. */
    public void deleteTopic(String topic) {
        change("delete topic " + topic, 404, api -> api.delete("/topics/" + topic));
    }

    /**
     * Repeats a request while the cluster cannot serve it.
     *
     * @param done the status which shows that an earlier attempt with an unknown outcome has succeeded
     */
    private void change(String what, int done, Function<Rest, Rest.Answer> request) {
        List<Rest.Answer> answers = new ArrayList<>();
        Await.until(ANSWERED, () -> what + ": " + answers.getLast().text(), () -> {
            Rest.Answer answer = request.apply(anyApi());
            boolean repeated = answers.stream().anyMatch(Rest.Answer::unavailable);
            answers.add(answer);
            return (repeated && answer.status() == done)
                    || (!answer.problem().equals("invalid-replication-factor") && answer.served());
        });
    }

    private Rest anyApi() {
        return node(ids().stream().filter(this::runs).findFirst().orElseThrow()).api();
    }

    /** All nodes but this one. */
    public List<Integer> others(int id) {
        return ids().stream().filter(other -> other != id).toList();
    }

    /** Kills all nodes at the same time. */
    public void killAll() {
        Background.forEach(ids(), this::kill);
    }

    /** Waits until a partition has a leader, and returns it. */
    public int leader(String topic, int partition) {
        return awaitNode(anyApi(), "/topics/" + topic + "/partitions/" + partition, "leader");
    }

    /** Waits until a resource such as {@code /groups/x} or {@code /transactions/x} has a coordinator, and returns it. */
    public int coordinator(String path) {
        return awaitNode(anyApi(), path, "coordinator");
    }

    /** Kills the node that coordinates all of these groups, and returns it. */
    public int killCoordinator(List<String> groups) {
        List<Integer> found = new ArrayList<>();
        // leadership may move between two requests
        Await.until(ANSWERED, () -> groups + " have one coordinator, not " + found, () -> {
            found.clear();
            groups.forEach(group -> found.add(coordinator("/groups/" + group)));
            return Set.copyOf(found).size() == 1;
        });
        kill(found.getFirst());
        return found.getFirst();
    }

    private static int awaitNode(Rest api, String path, String field) {
        int[] found = {-1};
        Await.until(ANSWERED, path + " has a " + field, () -> {
            Rest.Answer answer = api.get(path);
            found[0] = answer.served() ? answer.json().path(field).asInt(-1) : -1;
            return found[0] >= 0;
        });
        return found[0];
    }

    /** The leader of a partition as this node sees it; -1 if there is none or the node does not respond. */
    public int leader(int asked, String topic, int partition) {
        return read(asked, "/topics/" + topic + "/partitions/" + partition)
                .path("leader")
                .asInt(-1);
    }

    /** Waits until a node sees that another one leads no partition. Reads only metadata, so the other may be silent. */
    public void awaitDeposed(int asked, int deposed) {
        Await.until(
                ANSWERED,
                "node " + asked + " sees that node " + deposed + " leads nothing",
                () -> read(asked, "/nodes/" + deposed).path("leaders").asInt(-1) == 0);
    }

    /** Waits until every node sees all nodes registered and not fenced. */
    public void awaitOnline() {
        for (int asked : ids()) {
            Await.until(
                    HEALED,
                    () -> "node " + asked + " sees all nodes online; it reports " + read(asked, "/nodes"),
                    () -> read(asked, "/nodes")
                            .path("items")
                            .findValuesAsText("fenced")
                            .equals(Collections.nCopies(ids().size(), "false")));
        }
    }

    /** Waits until every running node has applied the changes of metadata that any of them has applied. */
    public void awaitSameMetadata() {
        List<Integer> running = ids().stream().filter(this::runs).toList();
        long newest = running.stream().mapToLong(this::appliedIndex).max().orElseThrow();
        for (int id : running) {
            Await.until(ANSWERED, "node " + id + " has metadata index " + newest, () -> appliedIndex(id) >= newest);
        }
    }

    private long appliedIndex(int id) {
        return read(id, "/raft").path("appliedIndex").asLong(-1);
    }

    /** Waits until all nodes agree on an active controller, and returns it. */
    public int controller() {
        return controller(ids(), ids());
    }

    /** Waits until the given nodes agree on an active controller out of {@code among}, and returns it. */
    public int controller(List<Integer> asked, List<Integer> among) {
        int[] found = {-1};
        Await.until(ANSWERED, "nodes " + asked + " agree on a controller among " + among, () -> {
            List<Integer> said =
                    asked.stream().map(this::controllerAsSeenBy).distinct().toList();
            found[0] = said.getFirst();
            return said.size() == 1 && among.contains(found[0]);
        });
        return found[0];
    }

    private int controllerAsSeenBy(int id) {
        return read(id, "/raft").path("leader").asInt(-1);
    }

    /** Waits until every node sees all replicas of the topic in sync. */
    public void awaitInSync(String topic, int replicas) {
        ids().forEach(id -> Await.until(
                HEALED,
                () -> "node " + id + " sees all replicas of " + topic + " in sync; it reports " + partitions(id, topic),
                () -> isInSync(id, topic, replicas)));
    }

    private boolean isInSync(int id, String topic, int replicas) {
        JsonNode items = partitions(id, topic).path("items");
        for (JsonNode partition : items) {
            if (partition.path("isr").size() != replicas
                    || partition.path("leader").asInt(-1) < 0) {
                return false;
            }
        }
        return !items.isEmpty();
    }

    private JsonNode partitions(int id, String topic) {
        return read(id, "/topics/" + topic + "/partitions");
    }

    /** A resource, or a text that says why the node cannot show it yet. Fails for any other problem. */
    private JsonNode read(int id, String path) {
        try {
            Rest.Answer answer = node(id).api().get(path);
            return answer.status() != 404 && answer.served()
                    ? answer.json()
                    : Rest.JSON.getNodeFactory().textNode(answer.text());
        } catch (UncheckedIOException e) {
            return Rest.JSON.getNodeFactory().textNode(String.valueOf(e.getMessage()));
        }
    }

    /** Makes every running process write a thread dump to its log, without virtual threads. */
    public void dumpThreads() {
        ids().stream()
                .filter(id -> !isEmbedded && runs(id))
                .forEach(id -> process(id).dumpThreads());
    }

    /** The last lines of the logs of all nodes. */
    public String logTails() {
        return nodes.entrySet().stream()
                .map(entry ->
                        "node " + entry.getKey() + ":\n" + entry.getValue().logTail())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        try (links) {
            Background.forEach(List.copyOf(nodes.values()), TestNode::close);
        } finally {
            disks.values().forEach(NodeDisk::close);
            options.values().forEach(given -> Folders.delete(given.data()));
        }
    }
}
