package io.jofka.testing;

import io.jofka.sdk.JofkaClient;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Embedded nodes with the ids 1 to n, which keep their addresses and data when they are stopped and started. The first three
 * are also controllers; in a smaller cluster, only the first is.
 */
public final class EmbeddedCluster implements AutoCloseable {
    private static final int CONTROLLERS = 3;
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> OWN_KEYS = List.of(
            "server.node-id",
            "server.port",
            "server.cluster.peers",
            "jofka.kafka.port",
            "jofka.peer.port",
            EmbeddedNode.DATA_DIR);

    private final Map<String, String> shared;
    private final TemporaryDirectory directory = TemporaryDirectory.create();
    private final List<NodePorts> ports = new ArrayList<>();
    private final Map<Integer, EmbeddedNode> nodes = new ConcurrentSkipListMap<>();
    private final List<JofkaClient> clients = new ArrayList<>();
    private final ClusterUsage usage = new ClusterUsage();
    private boolean closed;

    private EmbeddedCluster(Map<String, String> shared) {
        this.shared = Map.copyOf(shared);
    }

    /** Starts so many nodes with the default settings. */
    public static EmbeddedCluster start(int size) {
        return start(size, Map.of());
    }

    /**
     * Starts so many nodes, and returns when each knows that all can take replicas.
     *
     * @param settings for all nodes. Only a single node may be given ports, a data folder or peers.
     * @throws IllegalStateException if a node cannot start; the others are then stopped
     */
    public static EmbeddedCluster start(int size, Map<String, String> settings) {
        if (size < 1) {
            throw new IllegalArgumentException("A cluster needs at least one node, not " + size + ".");
        }
        List<String> own = OWN_KEYS.stream().filter(settings::containsKey).toList();
        if (size > 1 && !own.isEmpty()) {
            throw new IllegalArgumentException("The cluster sets " + String.join(", ", own)
                    + " for each node. To set them yourself, start each node with EmbeddedNode.start.");
        }
        EmbeddedCluster cluster = new EmbeddedCluster(settings);
        try {
            cluster.startAll(size);
            return cluster;
        } catch (RuntimeException e) {
            try (cluster) {
                throw e;
            }
        }
    }

    private void startAll(int size) {
        while (ports.size() < size) {
            ports.add(NodePorts.reserve());
        }
        ParallelSteps.run(IntStream.rangeClosed(1, size)
                .<Runnable>mapToObj(id -> () -> nodes.put(id, EmbeddedNode.start(settings(id))))
                .toList());
        awaitAllActive();
    }

    private Map<String, String> settings(int id) {
        NodePorts own = ports.get(id - 1);
        Map<String, String> settings = new HashMap<>();
        settings.put(
                EmbeddedNode.DATA_DIR, directory.path().resolve("node-" + id).toString());
        settings.put("server.port", Integer.toString(own.rest()));
        settings.put("jofka.kafka.port", Integer.toString(own.kafka()));
        if (ports.size() > 1) {
            settings.put("server.node-id", Integer.toString(id));
            settings.put("jofka.cluster.id", "embedded");
            settings.put("jofka.peer.port", Integer.toString(own.peer()));
            settings.put("server.cluster.peers", controllers());
        }
        settings.putAll(shared);
        return settings;
    }

    private String controllers() {
        return IntStream.rangeClosed(1, controllerCount())
                .mapToObj(id -> id + "@127.0.0.1:" + ports.get(id - 1).peer())
                .collect(Collectors.joining(","));
    }

    private void awaitAllActive() {
        List<EmbeddedNode> running =
                nodes.values().stream().filter(EmbeddedNode::isRunning).toList();
        List<Integer> ids = running.stream().map(EmbeddedNode::id).toList();
        running.forEach(node -> node.awaitActive(ids, STARTUP_TIMEOUT));
    }

    /** The node with this id, from its latest start. It may have stopped since. */
    public EmbeddedNode node(int id) {
        EmbeddedNode node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("The cluster has the nodes " + nodes.keySet() + ", not " + id + ".");
        }
        return node;
    }

    /** All nodes by id, including those that have stopped. */
    public List<EmbeddedNode> nodes() {
        return List.copyOf(nodes.values());
    }

    /** The REST addresses of all nodes. */
    public List<URI> restUris() {
        return nodes.values().stream().map(EmbeddedNode::restUri).toList();
    }

    /** The value of {@code bootstrap.servers} for Kafka clients: the addresses of all nodes. */
    public String kafkaAddress() {
        return nodes.values().stream().map(EmbeddedNode::kafkaAddress).collect(Collectors.joining(","));
    }

    /** Creates a client without credentials, which is closed with the cluster at the latest. */
    public synchronized JofkaClient client() {
        requireOpen();
        JofkaClient client = connect();
        clients.add(client);
        return client;
    }

    /** Creates a client that the caller closes. */
    JofkaClient connect() {
        return JofkaClient.connect(restUris().stream().map(URI::toString).toArray(String[]::new));
    }

    /** Stops a node, which hands its leadership over first. See {@link EmbeddedNode#close}. */
    public synchronized void stopNode(int id) {
        node(id).close();
    }

    /**
     * Starts stopped nodes again, at the same time.
     *
     * @throws IllegalStateException if one of them is running or cannot start, or if no majority of the controllers would run
     */
    public synchronized void startNodes(int... ids) {
        requireOpen();
        requireMajority(ids);
        List<Runnable> starts = new ArrayList<>();
        for (int id : IntStream.of(ids).distinct().toArray()) {
            if (node(id).isRunning()) {
                throw new IllegalStateException("Node " + id + " is running.");
            }
            // reports a fault that has ended it
            node(id).close();
            starts.add(() -> nodes.put(id, EmbeddedNode.start(settings(id))));
        }
        ParallelSteps.run(starts);
        awaitAllActive();
    }

    ClusterUsage usage() {
        return usage;
    }

    synchronized void startStoppedNodes() {
        int[] stopped = nodes.values().stream()
                .filter(node -> !node.isRunning())
                .mapToInt(EmbeddedNode::id)
                .toArray();
        if (stopped.length > 0 && !closed) {
            startNodes(stopped);
        }
    }

    /** Without a majority, the start would wait forever. */
    private void requireMajority(int... starting) {
        List<Integer> missing = IntStream.rangeClosed(1, controllerCount())
                .filter(id -> !node(id).isRunning() && IntStream.of(starting).noneMatch(other -> other == id))
                .boxed()
                .toList();
        if (missing.size() > controllerCount() / 2) {
            throw new IllegalStateException("A node can start only with a majority of the controllers, but " + missing
                    + " would stay stopped. Start them in the same call.");
        }
    }

    private int controllerCount() {
        return ports.size() < CONTROLLERS ? 1 : CONTROLLERS;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("The cluster is closed.");
        }
    }

    /**
     * Closes the clients, stops all nodes and deletes their data. Further calls do nothing.
     *
     * @throws IllegalStateException if a node has had a fatal fault, or does not stop
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (directory) {
            clients.forEach(JofkaClient::close);
            ParallelSteps.run(nodes.values().stream()
                    .<Runnable>map(node -> node::closeWithoutHandover)
                    .toList());
        } finally {
            ports.forEach(NodePorts::close);
        }
    }
}
