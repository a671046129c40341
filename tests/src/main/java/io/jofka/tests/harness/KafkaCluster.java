package io.jofka.tests.harness;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;

/**
 * A cluster of Apache Kafka nodes in combined mode, used only for comparisons. Requires {@code tests/bench/prepare}.
 */
public final class KafkaCluster implements Cluster {
    private static final Duration READY = Duration.ofMinutes(5);

    private final Path folder = Folders.temporary("kafkas");
    private final Map<Integer, List<String>> commands = new TreeMap<>();
    private final Map<Integer, ServerProcess> running = new ConcurrentHashMap<>();
    private final Map<Integer, String> clients;

    private KafkaCluster(int size, List<String> heap, Map<String, String> settings) {
        List<Integer> ids = IntStream.rangeClosed(1, size).boxed().toList();
        clients = ids.stream().collect(Collectors.toMap(id -> id, _ -> "127.0.0.1:" + Ports.free()));
        Map<Integer, String> controllers =
                ids.stream().collect(Collectors.toMap(id -> id, _ -> "127.0.0.1:" + Ports.free()));
        String voters = ids.stream().map(id -> id + "@" + controllers.get(id)).collect(Collectors.joining(","));
        String clusterId = KafkaNode.storageTool("random-uuid")
                .lines()
                .reduce((_, last) -> last)
                .orElseThrow();
        for (int id : ids) {
            List<String> lines = new ArrayList<>(List.of(
                    "process.roles=broker,controller",
                    "node.id=" + id,
                    "controller.quorum.voters=" + voters,
                    "listeners=PLAINTEXT://" + clients.get(id) + ",CONTROLLER://" + controllers.get(id),
                    "advertised.listeners=PLAINTEXT://" + clients.get(id),
                    "controller.listener.names=CONTROLLER",
                    "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                    "log.dirs=" + data(id),
                    "offsets.topic.replication.factor=3",
                    "transaction.state.log.replication.factor=3",
                    "share.coordinator.state.topic.replication.factor=3",
                    "default.replication.factor=3",
                    "min.insync.replicas=2"));
            settings.forEach((key, value) -> lines.add(key + "=" + value));
            Path properties = folder.resolve(id + ".properties");
            KafkaNode.write(properties, lines);
            KafkaNode.storageTool("format", "-t", clusterId, "-c", properties.toString());
            commands.put(id, KafkaNode.command(folder, heap, properties));
        }
    }

    /**
     * Formats empty folders and starts the nodes with the JVM settings that Kafka recommends.
     *
     * @param heap JVM options for the heap, such as {@link KafkaNode#DEFAULT_HEAP}
     */
    public static KafkaCluster start(int size, List<String> heap, Map<String, String> settings) {
        if (!KafkaNode.prepared()) {
            throw new AssertionError("run tests/bench/prepare first");
        }
        KafkaCluster cluster = new KafkaCluster(size, heap, settings);
        cluster.startAll();
        return cluster;
    }

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public String kafka() {
        return kafkaWithout(0);
    }

    @Override
    public String kafkaWithout(int node) {
        return clients.entrySet().stream()
                .filter(client -> client.getKey() != node)
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(","));
    }

    @Override
    public Set<Integer> nodes() {
        return commands.keySet();
    }

    /** The directory with the partitions of a node. */
    public Path data(int node) {
        return folder.resolve("data-" + node);
    }

    private ServerProcess process(int node) {
        return java.util.Objects.requireNonNull(running.get(node));
    }

    @Override
    public long pid(int node) {
        return process(node).pid();
    }

    @Override
    public int controller() {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka()))) {
            return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void kill(int node) {
        process(node).kill();
        running.remove(node);
    }

    @Override
    public void stop(int node) {
        process(node).terminate(Duration.ofMinutes(2));
        running.remove(node);
    }

    @Override
    public void stopAll() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List.copyOf(running.keySet()).forEach(node -> threads.execute(() -> stop(node)));
        }
    }

    @Override
    public void startAll() {
        commands.forEach((id, command) -> running.computeIfAbsent(
                id,
                _ -> ServerProcess.start(
                        "kafka-" + id, command, Map.of(), line -> line.contains("Kafka Server started"))));
        running.values().forEach(process -> process.awaitReady(READY));
    }

    @Override
    public void close() {
        running.values().forEach(ServerProcess::kill);
        Folders.delete(folder);
    }
}
