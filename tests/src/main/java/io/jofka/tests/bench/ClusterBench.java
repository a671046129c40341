package io.jofka.tests.bench;

import io.jofka.tests.harness.Cluster;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.KafkaCluster;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NodeProcess;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Benchmarks a cluster of three nodes and, optionally, a cluster of three Apache Kafka nodes. See tests/README.md.
 *
 * <p>usage: ClusterBench [kafka] [flushing] [nonode] [noforced] [noreplicated] [earlier=JAR] [one] [runs=5] [warm=2] [scale=1] [sizes=1024,100] [out=FILE] WHAT...,
 * where WHAT is latency, transactions, idle, sdk, failover, rolling, election, partitions or metadata
 */
public final class ClusterBench {
    private static final int NODES = 3;

    private final BenchOptions options;
    private final Path scratch = Folders.temporary("bench");
    private final Figures figures;

    private ClusterBench(String[] args) {
        options = new BenchOptions(args);
        figures = new Figures(options.out(Folders.root().resolve("tests/results/cluster.tsv")));
    }

    public static void main(String[] args) {
        ClusterBench bench = new ClusterBench(args);
        try {
            if (Stream.of("latency", "transactions", "idle", "sdk").anyMatch(bench.options::has)) {
                bench.load();
            }
            if (bench.options.has("failover")) {
                bench.failover();
            }
            if (bench.options.has("rolling")) {
                bench.rolling();
            }
            if (bench.options.has("election")) {
                bench.election();
            }
            if (bench.options.has("partitions")) {
                bench.partitions();
            }
            if (bench.options.has("metadata")) {
                new ControllerRestart(bench.figures, bench.launcherOptions()).run(bench.options);
            }
        } finally {
            Folders.delete(bench.scratch);
        }
        System.out.println(bench.figures.table());
    }

    private static Cluster kafka(Map<String, String> settings) {
        return KafkaCluster.start(NODES, KafkaNode.DEFAULT_HEAP, settings);
    }

    private JofkaCluster jofka() {
        return jofka(NodeProcess.jar());
    }

    private JofkaCluster jofka(Path jar) {
        String[] jvm = launcherOptions().toArray(String[]::new);
        return new JofkaCluster(NODES, given -> given.withJvm(jvm), jar);
    }

    private List<String> launcherOptions() {
        return LauncherOptions.of(options, Map.of());
    }

    private BenchTarget target(String name, Cluster cluster, Map<String, String> configs) {
        Optional<URI> rest =
                cluster instanceof JofkaCluster own ? Optional.of(own.rest().getFirst()) : Optional.empty();
        return new BenchTarget(name, cluster, rest, options.number("replicas", NODES), configs, Map.of());
    }

    private List<BenchTarget> targets(String build, Cluster cluster) {
        return options.durabilities().stream()
                .map(durability ->
                        target(BenchTarget.nameOf(build, durability), cluster, Map.of("durability", durability)))
                .toList();
    }

    /** Both clusters run at the same time, and runs alternate, so that both find the machine in the same state. */
    private void load() {
        List<Cluster> clusters = new ArrayList<>();
        List<BenchTarget> targets = new ArrayList<>();
        try {
            if (options.has("kafka")) {
                clusters.add(kafka(Map.of()));
                targets.add(target("kafka", clusters.getLast(), Map.of()));
                if (options.has("flushing")) {
                    targets.add(target("kafka-forced", clusters.getLast(), BenchTarget.FLUSHING_KAFKA));
                }
            }
            if (!options.has("nonode")) {
                clusters.add(jofka());
                targets.addAll(targets("jofka", clusters.getLast()));
            }
            String earlier = options.text("earlier", "");
            if (!earlier.isEmpty()) {
                clusters.add(jofka(Path.of(earlier)));
                targets.addAll(targets("earlier", clusters.getLast()));
            }
            measure(targets);
        } finally {
            clusters.forEach(Cluster::close);
        }
    }

    /** Sizes of the record values, in bytes. */
    private List<Integer> sizes() {
        return options.numbers("sizes", "1024,100");
    }

    private void measure(List<BenchTarget> targets) {
        KafkaLoad load = new KafkaLoad(figures, scratch, Double.parseDouble(options.text("scale", "1")));
        figures.recording(false);
        for (int round = 0; round < options.number("warm", 2); round++) {
            for (BenchTarget target : targets) {
                sizes().forEach(size -> load.produce(target, size, 12));
            }
        }
        figures.recording(true);
        if (options.has("sdk")) {
            sdk(targets, load);
        }
        if (options.has("latency")) {
            options.numbers("rate", "5000").forEach(rate -> latency(targets, rate));
        }
        if (options.has("transactions")) {
            transactions(targets);
        }
        if (options.has("idle")) {
            idle(targets);
        }
    }

    private void latency(List<BenchTarget> targets, int rate) {
        OpenLoop loop = new OpenLoop(figures);
        for (int run = 0; run < options.number("runs", 5); run++) {
            for (BenchTarget target : targets) {
                Bench.sync();
                loop.run(target, rate, 100, options.number("latency-seconds", 15));
            }
        }
    }

    /**
     * Processor time of clusters that do nothing, all at the same time. Servers compile code for minutes after a load.
     */
    private void idle(List<BenchTarget> targets) {
        int seconds = options.number("idle-seconds", 60);
        await(options.number("idle-after", 600));
        for (int run = 0; run < options.number("runs", 5); run++) {
            List<Double> before = targets.stream().map(BenchTarget::cpuSeconds).toList();
            await(seconds);
            for (int i = 0; i < before.size(); i++) {
                double used = targets.get(i).cpuSeconds() - before.get(i);
                figures.add(targets.get(i).name(), "idle_cpu", "three nodes", used / seconds * 100, "% of a core");
            }
        }
    }

    private static void await(int seconds) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /**
     * Transactions at full speed, and by one producer at a rate that all targets reach: a faster target would otherwise
     * have less processor time left for each commit.
     */
    private void transactions(List<BenchTarget> targets) {
        TransactionLoad transactions = new TransactionLoad(figures);
        int seconds = options.number("seconds", 8);
        for (int run = -options.number("transaction-warm", 1); run < options.number("runs", 5); run++) {
            figures.recording(run >= 0);
            for (BenchTarget target : targets) {
                Bench.sync();
                transactions.run(target, 1, seconds);
                transactions.run(target, 1, seconds, options.number("transaction-rate", 10));
                if (!options.has("one")) {
                    transactions.run(target, 16, seconds);
                }
            }
        }
        figures.recording(true);
    }

    /** Compares the SDK over REST with kafka-clients, in alternating runs. */
    private void sdk(List<BenchTarget> targets, KafkaLoad load) {
        SdkComparison sdk = new SdkComparison(figures, scratch, Double.parseDouble(options.text("scale", "1")));
        for (int size : sizes()) {
            for (int run = -1; run < options.number("runs", 5); run++) {
                figures.recording(run >= 0);
                for (BenchTarget target : targets) {
                    load.produce(target, size, 12);
                    target.rest().ifPresent(rest -> sdk.produce(target, rest, size, 12, "all"));
                }
            }
        }
        figures.recording(true);
    }

    private void rolling() {
        if (options.has("kafka")) {
            try (Cluster cluster = kafka(Map.of())) {
                restarts(target("kafka", cluster, Map.of()), cluster);
            }
        }
        if (!options.has("nonode")) {
            try (JofkaCluster cluster = jofka()) {
                restarts(target("jofka-forced", cluster, Map.of()), cluster);
            }
        }
    }

    private void restarts(BenchTarget target, Cluster cluster) {
        for (int run = 0; run < options.number("runs", 5); run++) {
            new RollingRestart(figures, target, cluster, options.number("rate", 200)).run(options.number("seconds", 8));
        }
    }

    private void election() {
        if (options.has("kafka")) {
            try (Cluster cluster = kafka(Map.of())) {
                elections(target("kafka", cluster, Map.of()), cluster);
            }
        }
        if (!options.has("nonode")) {
            try (JofkaCluster cluster = jofka()) {
                elections(target("jofka", cluster, Map.of()), cluster);
            }
        }
    }

    private void elections(BenchTarget target, Cluster cluster) {
        Elections elections = new Elections(figures, target, cluster);
        for (int run = -1; run < options.number("runs", 5); run++) {
            figures.recording(run >= 0);
            elections.run();
        }
        figures.recording(true);
    }

    /** Measures one cluster at a time, so that a failover has the machine to itself. */
    private void failover() {
        if (!options.has("nonode")) {
            try (JofkaCluster cluster = jofka()) {
                kills(target("jofka", cluster, Map.of("durability", "forced")), cluster);
            }
        }
        if (options.has("kafka")) {
            Map<String, String> quick =
                    Map.of("broker.session.timeout.ms", "1500", "broker.heartbeat.interval.ms", "250");
            try (Cluster cluster = kafka(quick)) {
                kills(target("kafka-1.5s-session", cluster, Map.of()), cluster);
            }
            try (Cluster cluster = kafka(Map.of())) {
                kills(target("kafka", cluster, Map.of()), cluster);
            }
        }
    }

    private void kills(BenchTarget target, Cluster cluster) {
        Failover failover = new Failover(figures, target, cluster);
        for (int run = -1; run < options.number("runs", 5); run++) {
            figures.recording(run >= 0);
            failover.run(false);
            failover.run(true);
        }
        figures.recording(true);
    }

    private void many(BenchTarget target, Cluster cluster) {
        int topics = options.number("topics", 100);
        new ManyPartitions(figures, target, cluster, topics, options.number("partitions", 10_000)).run();
    }

    private void partitions() {
        if (!options.has("nonode")) {
            try (JofkaCluster cluster = jofka()) {
                many(target("jofka", cluster, Map.of("durability", "replicated")), cluster);
            }
        }
        if (options.has("kafka")) {
            try (Cluster cluster = kafka(Map.of())) {
                many(target("kafka", cluster, Map.of()), cluster);
            }
        }
    }
}
