package io.jofka.tests.bench;

import io.jofka.tests.harness.KafkaCluster;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Server;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Apache Kafka, this build and, with {@code earlier=JAR}, another one. They start once, and the parts of a report share them. */
final class ReportServers implements AutoCloseable {
    /** Kafka would otherwise keep the files of a deleted topic for a minute. */
    private static final Map<String, String> KAFKA_SETTINGS = Map.of("log.segment.delete.delay.ms", "200");

    private final BenchOptions options;
    private final int nodes;
    private final List<BenchTarget> targets = new ArrayList<>();

    private ReportServers(BenchOptions options, int nodes) {
        this.options = options;
        this.nodes = nodes;
    }

    /** @param nodes of each server; 0 starts none */
    static ReportServers start(BenchOptions options, int nodes) {
        ReportServers servers = new ReportServers(options, nodes);
        try {
            if (nodes == 0) {
                return servers;
            }
            servers.startKafka();
            servers.startJofka("jofka", NodeProcess.jar());
            String earlier = options.text("earlier", "");
            if (!earlier.isEmpty()) {
                servers.startJofka("earlier", Path.of(earlier).toAbsolutePath());
            }
            return servers;
        } catch (RuntimeException | AssertionError e) {
            servers.close();
            throw e;
        }
    }

    private void startKafka() {
        Server kafka = nodes == 1
                ? KafkaNode.start(1_024, KAFKA_SETTINGS)
                : KafkaCluster.start(nodes, KafkaNode.DEFAULT_HEAP, KAFKA_SETTINGS);
        targets.add(new BenchTarget("kafka", kafka, Optional.empty(), nodes, Map.of(), Map.of()));
    }

    private void startJofka(String build, Path jar) {
        String[] jvm = LauncherOptions.of(options, Map.of()).toArray(String[]::new);
        if (nodes == 1) {
            NodeProcess node = NodeProcess.start(
                    NodeOptions.fresh("bench").withAllCompilers().withJvm(jvm), jar);
            add(build, node, node.rest());
        } else {
            JofkaCluster cluster = new JofkaCluster(nodes, given -> given.withJvm(jvm), jar);
            add(build, cluster, cluster.rest().getFirst());
        }
    }

    private void add(String build, Server server, URI rest) {
        for (String durability : List.of("forced", "replicated")) {
            Map<String, String> configs = durability.equals("forced") ? Map.of() : Map.of("durability", durability);
            targets.add(new BenchTarget(
                    BenchTarget.nameOf(build, durability), server, Optional.of(rest), nodes, configs, Map.of()));
        }
    }

    /** Kafka, and each build with its default and with {@code durability=replicated}. */
    List<BenchTarget> all() {
        return options.has("noreplicated") ? atDefaults() : List.copyOf(targets);
    }

    List<BenchTarget> atDefaults() {
        return BenchTarget.onePerServer(targets);
    }

    int nodes() {
        return nodes;
    }

    boolean areAlive() {
        return atDefaults().stream()
                .flatMap(target -> target.server().pids().stream())
                .allMatch(pid -> ProcessHandle.of(pid).isPresent());
    }

    @Override
    public void close() {
        atDefaults().forEach(target -> target.server().close());
    }
}
