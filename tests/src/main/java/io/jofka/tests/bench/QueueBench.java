package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.KafkaCluster;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.ProcessFigures;
import io.jofka.tests.harness.QueueServer;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.Server;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Benchmarks queues beside Apache Kafka, BullMQ, RabbitMQ and NATS. See tests/README.md.
 *
 * <p>usage: QueueBench [nopeers] [runs=3] [warm=1] [out=FILE] [share] [cluster] [rest] [worker] [push] [delayed]
 */
public final class QueueBench {
    private static final int HEAP_MIB = 512;
    private static final Map<String, String> REPLICATED = Map.of("durability", "replicated");

    private final BenchOptions options;
    private final Figures figures;
    private final ShareLoad shares;
    private final Deque<Runnable> stops = new ArrayDeque<>();

    private QueueBench(String[] args) {
        options = new BenchOptions(args);
        figures = new Figures(options.out(Folders.root().resolve("tests/results/queues.tsv")));
        shares = new ShareLoad(figures);
    }

    public static void main(String[] args) {
        QueueBench bench = new QueueBench(args);
        bench.part("share", bench::share);
        bench.part("cluster", bench::cluster);
        bench.part("rest", bench::rest);
        bench.part("worker", bench::worker);
        bench.part("push", bench::push);
        bench.part("delayed", bench::delayed);
        System.out.println(bench.figures.table());
    }

    /** Each part has its own servers. */
    private void part(String word, Runnable work) {
        try {
            if (options.has(word)) {
                work.run();
            }
        } finally {
            stops.forEach(Runnable::run);
            stops.clear();
        }
    }

    private <T> void inTurns(List<T> targets, Consumer<T> work) {
        for (int run = -options.number("warm", 1); run < options.number("runs", 3); run++) {
            figures.recording(run >= 0);
            targets.forEach(work);
        }
    }

    private <S extends Server> S started(S server) {
        stops.push(server::close);
        return server;
    }

    private NodeOptions measured(NodeOptions given) {
        return given.withHeap(HEAP_MIB)
                .withAllCompilers()
                .withJvm(LauncherOptions.of(options, Map.of("JOFKA_HEAP", HEAP_MIB + "m"))
                        .toArray(String[]::new))
                .withProperty("jofka.push.allow", "http://127.0.0.1:*/")
                .withProperty("jofka.push.networks", "127.0.0.1/32");
    }

    private NodeProcess node() {
        return started(NodeProcess.start(measured(NodeOptions.fresh("bench"))));
    }

    /** Like Kafka, Jofka then flushes neither records nor the state of queues. */
    private List<BenchTarget> besideKafka(Server jofka, URI rest, int replicas, Supplier<Server> kafka) {
        BenchTarget ours = new BenchTarget("jofka", jofka, Optional.of(rest), replicas, REPLICATED, Map.of());
        new Rest(rest)
                .put("/queues/first", "{\"topics\":[\"" + ours.createTopic(1) + "\"]}")
                .orFail();
        ShareLoad.configure(
                ours, new ConfigResource(ConfigResource.Type.TOPIC, "__jofka.queues"), "durability", "replicated");
        return options.has("nopeers")
                ? List.of(ours)
                : List.of(
                        new BenchTarget("kafka", started(kafka.get()), Optional.empty(), replicas, Map.of(), Map.of()),
                        ours);
    }

    private void share() {
        NodeProcess node = node();
        List<BenchTarget> targets = besideKafka(node, node.rest(), 1, () -> KafkaNode.start(1024, Map.of()));
        Map<BenchTarget, String> topics =
                targets.stream().collect(Collectors.toMap(one -> one, one -> ShareLoad.fill(one, ShareLoad.BACKLOG)));
        inTurns(targets, target -> shares.drain(target, Objects.requireNonNull(topics.get(target))));
        targets.forEach(target -> shares.latency(target, false));
    }

    private void cluster() {
        JofkaCluster nodes = started(new JofkaCluster(3, this::measured, NodeProcess.jar()));
        List<BenchTarget> targets = besideKafka(
                nodes, nodes.rest().getFirst(), 3, () -> KafkaCluster.start(3, KafkaNode.DEFAULT_HEAP, Map.of()));
        targets.forEach(target -> shares.commitEach(target, options.number("runs", 3)));
        targets.forEach(target -> shares.latency(target, true));
    }

    private List<WorkerLoad> beside(NodeProcess node, String... systems) {
        List<WorkerLoad> peers = new ArrayList<>(
                List.of(new WorkerLoad("jofka-forced", "forced", node.rest().getPort(), node.pid())));
        for (String system : options.has("nopeers") ? List.<String>of() : List.of(systems)) {
            QueueServer server = QueueServer.start(system);
            stops.push(server::close);
            peers.add(new WorkerLoad(system, system, server.port(), server.pid()));
        }
        return peers;
    }

    private void rest() {
        NodeProcess node = node();
        List<WorkerLoad> peers = beside(node, "rabbitmq", "nats");
        peers.add(new WorkerLoad("jofka", "replicated", node.rest().getPort(), node.pid()));
        inTurns(peers, peer -> peer.run(figures, "hundred"));
    }

    private void worker() {
        NodeProcess node = node();
        List<WorkerLoad> peers = beside(node, "bullmq");
        // the client's worker sends too few requests to get the node's code compiled
        figures.recording(false);
        peers.getFirst().run(figures, "single");
        peers.getFirst().run(figures, "hundred");
        peers.set(0, new WorkerLoad("jofka-forced", "client", node.rest().getPort(), node.pid()));
        for (String workload : List.of("single", "waiting", "serial")) {
            inTurns(peers, peer -> peer.run(figures, workload));
        }
    }

    private void push() {
        inTurns(beside(node(), "bullmq"), peer -> {
            peer.run(figures, "push");
            if (peer.system().equals("forced")) {
                peer.run(figures, "push-beside-silent");
                peer.run(figures, "push-beside-full");
            }
        });
    }

    private void delayed() {
        NodeProcess node = node();
        for (WorkerLoad peer : beside(node, "bullmq")) {
            peer.run(figures, "delayed");
            figures.add(
                    peer.name(),
                    "memory",
                    "delayed",
                    ProcessFigures.of(peer.pid()).residentMiB(),
                    "MiB");
        }
        figures.add("jofka-forced", "live_heap", "delayed", liveHeapMiB(node), "MiB");
        node.kill();
        NodeProcess again = started(node.again());
        long readyNanos = System.nanoTime();
        long delayed = again.api()
                .get("/queues")
                .orFail()
                .json()
                .at("/items/0/delayed")
                .asLong();
        figures.add(
                "jofka-forced",
                "loaded_after_ready",
                "delayed=" + delayed,
                (System.nanoTime() - readyNanos) / 1e9,
                "s");
    }

    /** Makes the node collect all garbage. */
    static double liveHeapMiB(NodeProcess node) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String live = Commands.run(
                        Duration.ofMinutes(1), List.of(jcmd, Long.toString(node.pid()), "GC.class_histogram"))
                .orFail()
                .strip();
        return Double.parseDouble(live.substring(live.lastIndexOf(' '))) / (1 << 20);
    }
}
