package io.jofka.tests.bench;

import io.jofka.tests.bench.PostLoad.Body;
import io.jofka.tests.bench.PostLoad.Target;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.ProcessFigures;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Measures posts on many connections, to the API of the REST Proxy, and in the first seconds of a node. See tests/README.md. */
public final class PostBench {
    private static final int HEAP_MIB = 1_024;
    private static final int FIRST_SECONDS = 8;
    private static final List<String> DURABILITIES = List.of("forced", "replicated");

    private static final String PROXY_JSON = "application/vnd.kafka.json.v2+json";

    private final BenchOptions options;
    private final Path scratch = Folders.temporary("bench");
    private final Figures figures;
    private final PostLoad load;

    private PostBench(String[] args) {
        options = new BenchOptions(args);
        figures = new Figures(options.out(Folders.root().resolve("tests/results/posts.tsv")));
        load = new PostLoad(figures, scratch);
    }

    public static void main(String[] args) {
        PostBench bench = new PostBench(args);
        try (NodeProcess node = bench.start(NodeProcess.jar())) {
            List<Target> targets = bench.warm(targets("jofka", node));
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
            targets.forEach(target -> load.post(target, "", FIRST_SECONDS));
        }
        figures.recording(true);
        return targets;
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
            load.post(posts, "first seconds", options.number("seconds", 8));
            try (NodeProcess node = start(NodeProcess.jar())) {
                load.post(targets("new", node).getFirst(), "first seconds", FIRST_SECONDS);
            }
            if (options.has("produce")) {
                produce.accept(posts.name(), warm);
                try (NodeProcess node = start(NodeProcess.jar())) {
                    produce.accept("new-forced", node);
                }
            }
        }
    }

    /** The same bodies, posted to the native API and to version 2 of the REST Proxy's. */
    private void proxy(Target own) {
        Target proxy = new Target("proxy-v2", own.url().resolve("/topics/forced"), own.pid());
        for (int run = -options.number("warm", 2); run < options.number("runs", 7); run++) {
            figures.recording(run >= 0);
            for (int records : List.of(1, 100)) {
                int seconds = options.number("seconds", 8);
                load.post(
                        own,
                        "records=" + records,
                        seconds,
                        PostLoad.CONNECTIONS,
                        new Body(records, "application/json"));
                load.post(proxy, "records=" + records, seconds, PostLoad.CONNECTIONS, new Body(records, PROXY_JSON));
            }
        }
    }

    private void connections(Target target) {
        for (int run = 0; run < options.number("runs", 7); run++) {
            for (int count : options.numbers("counts", "10,100,1000")) {
                load.post(target, "connections=" + count, options.number("seconds", 8), count, PostLoad.ONE_RECORD);
                figures.add(
                        target.name(),
                        "memory",
                        "connections=" + count,
                        ProcessFigures.of(target.pid()).residentMiB(),
                        "MiB");
            }
        }
    }
}
