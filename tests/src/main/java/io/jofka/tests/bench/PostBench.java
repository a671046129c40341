package io.jofka.tests.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.ProcessFigures;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Measures posts of one record on 32 connections: beside an empty handler, and in the first seconds of a node. See tests/README.md. */
public final class PostBench {
    private static final int HEAP_MIB = 1_024;
    private static final int CONNECTIONS = 32;
    private static final int FIRST_SECONDS = 8;
    private static final List<String> DURABILITIES = List.of("forced", "replicated");

    private static final String PROXY_JSON = "application/vnd.kafka.json.v2+json";

    private record Target(String name, URI url, long pid) {}

    private record Body(int records, String type) {}

    private final BenchOptions options;
    private final Path scratch = Folders.temporary("bench");
    private final Figures figures;

    private PostBench(String[] args) {
        options = new BenchOptions(args);
        figures = new Figures(options.out(Folders.root().resolve("tests/results/posts.tsv")));
    }

    public static void main(String[] args) throws IOException {
        PostBench bench = new PostBench(args);
        try (NodeProcess node = bench.start(NodeProcess.jar())) {
            List<Target> targets = bench.warm(targets("jofka", node));
            if (bench.options.has("limit")) {
                bench.limit(targets);
            }
            if (bench.options.has("connections")) {
                bench.connections(targets.getFirst());
            }
            if (bench.options.has("proxy")) {
                bench.proxy(targets.getFirst());
            }
            if (bench.options.has("new")) {
                bench.newNodes(node, targets.getFirst());
            }
        } finally {
            Folders.delete(bench.scratch);
        }
        System.out.println(bench.figures.table());
    }

    private NodeProcess start(Path jar) {
        String[] jvm = LauncherOptions.of(options, Map.of("JOFKA_HEAP", HEAP_MIB + "m"))
                .toArray(String[]::new);
        return NodeProcess.start(
                NodeOptions.fresh("bench").withHeap(HEAP_MIB).withAllCompilers().withJvm(jvm), jar);
    }

    private static List<Target> targets(String name, NodeProcess node) {
        DURABILITIES.forEach(durability -> node.api().createTopic(durability, 12, Map.of("durability", durability)));
        return DURABILITIES.stream()
                .map(topic ->
                        new Target(name + "-" + topic, node.api().uri("/topics/" + topic + "/records"), node.pid()))
                .toList();
    }

    private List<Target> warm(List<Target> targets) {
        figures.recording(false);
        for (int run = 0; run < options.number("warm", 2); run++) {
            targets.forEach(target -> post(target, "", FIRST_SECONDS));
        }
        figures.recording(true);
        return targets;
    }

    private void limit(List<Target> own) throws IOException {
        String libraries = NodeProcess.jar().resolveSibling("libs") + "/*";
        Commands.run(
                        Duration.ofMinutes(2),
                        List.of(
                                KafkaLoad.java() + "c",
                                "-proc:none",
                                "-d",
                                scratch.toString(),
                                "-cp",
                                libraries,
                                Folders.root()
                                        .resolve("tests/bench/EmptyHandler.java")
                                        .toString()))
                .orFail();
        Process empty = new ProcessBuilder(
                        KafkaLoad.java(), "-XX:+UseSerialGC", "-cp", scratch + ":" + libraries, "EmptyHandler")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String jar = options.text("earlier", "");
        try (NodeProcess earlier = jar.isEmpty() ? null : start(Path.of(jar))) {
            URI url = URI.create("http://127.0.0.1:" + empty.inputReader(UTF_8).readLine()
                    + own.getFirst().url().getPath());
            List<Target> targets = new ArrayList<>(warm(List.of(new Target("helidon", url, empty.pid()))));
            targets.addAll(own);
            targets.addAll(earlier == null ? List.of() : warm(targets("earlier", earlier)));
            for (int run = 0; run < options.number("runs", 7); run++) {
                targets.forEach(target -> post(target, "warm", options.number("seconds", 8)));
            }
            targets.forEach(this::allocation);
        } finally {
            empty.destroyForcibly();
        }
    }

    /** Alternates between the warm node and new ones. With {@code produce}, further new nodes get their first 300 MB from a Kafka producer. */
    private void newNodes(NodeProcess warm, Target posts) {
        KafkaLoad kafka = new KafkaLoad(figures, scratch, 1);
        BiConsumer<String, NodeProcess> produce = (name, node) ->
                kafka.produce(new BenchTarget(name, node, Optional.empty(), 1, Map.of(), Map.of()), 1_024, 12);
        figures.recording(false);
        for (int run = 0; options.has("produce") && run < 2 * options.number("warm", 2); run++) {
            produce.accept(posts.name(), warm);
        }
        figures.recording(true);
        for (int run = 0; run < options.number("runs", 7); run++) {
            post(posts, "first seconds", options.number("seconds", 8));
            try (NodeProcess node = start(NodeProcess.jar())) {
                post(targets("new", node).getFirst(), "first seconds", FIRST_SECONDS);
            }
            if (options.has("produce")) {
                produce.accept(posts.name(), warm);
                try (NodeProcess node = start(NodeProcess.jar())) {
                    produce.accept("new-forced", node);
                }
            }
        }
    }

    private void allocation(Target target) {
        EdenUsage before = EdenUsage.of(target.pid());
        figures.recording(false);
        double posts = post(target, "", options.number("seconds", 8), CONNECTIONS);
        figures.recording(true);
        figures.add(
                target.name(),
                "allocated",
                "warm",
                EdenUsage.of(target.pid()).allocatedBytesSince(before) / posts,
                "bytes per post");
    }

    /** The same bodies, posted to the native API and to version 2 of the REST Proxy's. */
    private void proxy(Target own) {
        Target proxy = new Target("proxy-v2", own.url().resolve("/topics/forced"), own.pid());
        for (int run = -options.number("warm", 2); run < options.number("runs", 7); run++) {
            figures.recording(run >= 0);
            for (int records : List.of(1, 100)) {
                int seconds = options.number("seconds", 8);
                post(own, "records=" + records, seconds, CONNECTIONS, new Body(records, "application/json"));
                post(proxy, "records=" + records, seconds, CONNECTIONS, new Body(records, PROXY_JSON));
            }
        }
    }

    private void connections(Target target) {
        for (int run = 0; run < options.number("runs", 7); run++) {
            for (int count : options.numbers("counts", "10,100,1000")) {
                post(target, "connections=" + count, options.number("seconds", 8), count);
                figures.add(
                        target.name(),
                        "memory",
                        "connections=" + count,
                        ProcessFigures.of(target.pid()).residentMiB(),
                        "MiB");
            }
        }
    }

    private void post(Target target, String config, int seconds) {
        post(target, config, seconds, CONNECTIONS);
    }

    /** Returns the number of posts. */
    private double post(Target target, String config, int seconds, int connections) {
        return post(target, config, seconds, connections, new Body(1, "application/json"));
    }

    private double post(Target target, String config, int seconds, int connections, Body body) {
        Bench.sync();
        ProcessCounters before = ProcessCounters.of(List.of(target.pid()));
        Map<String, Double> seen = new RestLoad(figures, scratch, seconds)
                .wrk(
                        target.url(),
                        connections,
                        Map.of(
                                "BODY",
                                Payloads.jsonBody(scratch, 100, body.records()).toString(),
                                "TYPE",
                                body.type()),
                        "post.lua");
        ProcessCounters after = ProcessCounters.of(List.of(target.pid()));
        if (seen.getOrDefault("errors", 0.0) > 0) {
            throw new IllegalStateException(target.name() + " has rejected posts");
        }
        double rate = seen.getOrDefault("requests_per_s", 0.0);
        figures.add(target.name(), "posts", config, rate, "req/s");
        figures.add(
                target.name(),
                "cpu_per_post",
                config,
                (after.cpuSeconds() - before.cpuSeconds()) * 1e6 / (rate * seconds),
                "us");
        after.report(before, figures, target.name(), config, rate * seconds, "post");
        return rate * seconds;
    }
}
