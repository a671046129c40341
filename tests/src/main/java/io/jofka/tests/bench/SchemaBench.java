package io.jofka.tests.bench;

import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Benchmarks the schema registry, typed topics and search. See tests/README.md.
 *
 * <p>usage: SchemaBench [runs=3] [warm=3] [keys=100000000] [out=FILE] [registry] [typed] [search] [latest]
 */
public final class SchemaBench {
    private static final int HEAP_MIB = 1024;
    private static final int SCHEMAS = 10_000;
    private static final int WRITERS = 100;

    private final BenchOptions options;
    private final Figures figures;
    private NodeProcess node;

    private SchemaBench(BenchOptions options, Figures figures) {
        this.options = options;
        this.figures = figures;
        this.node = NodeProcess.start(NodeOptions.fresh("bench")
                .withHeap(HEAP_MIB)
                .withAllCompilers()
                .withJvm("-XX:-UseDynamicNumberOfCompilerThreads")
                .withProperty("jofka.registry.max-bytes", "256MiB")
                .withJvm(LauncherOptions.of(options, Map.of("JOFKA_HEAP", HEAP_MIB + "m"))
                        .toArray(String[]::new)));
    }

    public static void main(String[] args) {
        BenchOptions options = new BenchOptions(args);
        Figures figures = new Figures(options.out(Folders.root().resolve("tests/results/schemas.tsv")));
        for (String part : List.of("registry", "typed", "search", "latest")) {
            if (options.has(part)) {
                new SchemaBench(options, figures).run(part);
            }
        }
        System.out.println(figures.table());
    }

    private void run(String part) {
        try {
            switch (part) {
                case "registry" -> registry();
                case "typed" -> new TypedLoad(figures, node).run(this::repeat);
                case "search" -> search();
                default -> latest();
            }
        } finally {
            node.stop();
            node.close();
        }
    }

    private void repeat(Runnable work) {
        for (int run = -options.number("warm", 3); run < options.number("runs", 3); run++) {
            figures.recording(run >= 0);
            work.run();
        }
    }

    private void registry() {
        repeat(() -> restart("no schemas"));
        Rest api = node.api();
        String fields = IntStream.range(0, 56)
                .mapToObj(i -> "{\"name\":\"field" + i + "\",\"type\":\"string\"}")
                .collect(Collectors.joining(","));
        Background.forEach(IntStream.range(0, WRITERS).boxed().toList(), writer -> {
            for (int i = writer; i < SCHEMAS; i += WRITERS) {
                TypedLoad.register(
                        api,
                        "s" + i,
                        "AVRO",
                        "{\"type\":\"record\",\"name\":\"R" + i + "\",\"fields\":[" + fields + "]}");
            }
        });
        repeat(() -> restart("10,000 schemas of 2 KB"));
        repeat(() -> {
            requests("read_by_id", 32, 4, Map.of());
            requests("register", WRITERS, 2, Map.of("SUBJECTS", "w" + System.currentTimeMillis() + "_"));
        });
    }

    private void restart(String config) {
        node.stop();
        node = node.again();
        figures.add("jofka", "start_to_ready", config, node.readyAfter().toNanos() / 1e6, "ms");
    }

    private void requests(String metric, int connections, int seconds, Map<String, String> environment) {
        new RestLoad(figures, Folders.target(), seconds)
                .wrk(node.rest(), connections, environment, "registry.lua")
                .forEach((unit, value) -> figures.add("jofka", metric, "conns=" + connections, value, unit));
    }

    private void search() {
        SearchLoad load = new SearchLoad(figures, node);
        load.fillOrders();
        repeat(load::scan);
        repeat(load::produceBesideSearches);
    }

    private void latest() {
        SearchLoad load = new SearchLoad(figures, node);
        int keys = options.number("keys", 100_000_000);
        load.fillKeys(keys);
        repeat(() -> load.oldestKey(keys));
    }
}
