package io.jofka.tests.bench;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Cluster;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A cluster of this project's nodes, for benchmarks. */
final class JofkaCluster implements Cluster {
    private static final Duration ELECTED = Duration.ofSeconds(60);

    private final TestCluster cluster;
    private final Set<Integer> nodes = new TreeSet<>();
    private final Set<Integer> running = new TreeSet<>();

    JofkaCluster(int size, UnaryOperator<NodeOptions> options, Path jar) {
        cluster = TestCluster.start("bench", size, given -> options.apply(given.withAllCompilers()), jar);
        for (int node = 1; node <= size; node++) {
            nodes.add(node);
            running.add(node);
        }
    }

    @Override
    public String name() {
        return "jofka";
    }

    @Override
    public String kafka() {
        return kafkaWithout(0);
    }

    @Override
    public String kafkaWithout(int without) {
        return nodes.stream()
                .filter(node -> node != without)
                .map(node -> process(node).kafka())
                .collect(Collectors.joining(","));
    }

    /** REST addresses of the running nodes. */
    List<URI> rest() {
        return running.stream().map(node -> process(node).rest()).toList();
    }

    NodeProcess process(int node) {
        return cluster.process(node);
    }

    @Override
    public Set<Integer> nodes() {
        return nodes;
    }

    @Override
    public long pid(int node) {
        return process(node).pid();
    }

    @Override
    public int controller() {
        int[] leader = {-1};
        Await.until(ELECTED, "an active controller", () -> {
            Rest.Answer answer = process(running.iterator().next()).api().get("/raft");
            leader[0] = answer.status() == 200 ? answer.json().path("leader").asInt(-1) : -1;
            return leader[0] >= 0;
        });
        return leader[0];
    }

    @Override
    public void kill(int node) {
        process(node).kill();
        running.remove(node);
    }

    @Override
    public void stop(int node) {
        process(node).stop();
        running.remove(node);
    }

    @Override
    public void stopAll() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            running.forEach(node -> threads.execute(() -> process(node).stop()));
        }
        running.clear();
    }

    @Override
    public void startAll() {
        cluster.startAll();
        running.addAll(nodes);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
