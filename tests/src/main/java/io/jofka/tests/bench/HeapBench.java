package io.jofka.tests.bench;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures the pauses of a broker whose heap has as many queue records as it allows, and many partitions, beside a controller that would fence it.
 *
 * <p>usage: HeapBench [gib=8] [seconds=600] [gc=Serial|G1|Z] [out=FILE]
 */
public final class HeapBench {
    private static final int BROKER = 2;
    private static final int DELAYED = 500_000;
    private static final int QUEUES_PER_GIB = 4;
    private static final int PARTITIONS_PER_GIB = 1_000;
    private static final int BATCH = 500;
    private static final Duration DEADLINE = Duration.ofMinutes(10);
    private static final long RENEW_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final Pattern PAUSE = Pattern.compile("Total: (\\d+) ns");

    private final Rest api;
    private final int gib;

    private HeapBench(Rest api, int gib) {
        this.api = api;
        this.gib = gib;
    }

    public static void main(String[] args) throws IOException {
        BenchOptions options = new BenchOptions(args);
        Figures figures = new Figures(options.out(Folders.root().resolve("tests/results/heap.tsv")));
        int gib = options.number("gib", 8);
        String gc = options.text("gc", "");
        Path pauses = Folders.target().resolve("safepoints.log");
        List<String> jvm = new ArrayList<>(LauncherOptions.of(
                options, Map.of("JOFKA_HEAP", gib + "g", "JOFKA_OPTS", gc.isEmpty() ? "" : "-XX:+Use" + gc + "GC")));
        jvm.addAll(gc.isEmpty() ? List.of() : List.of("-XX:+Use" + gc + "GC"));
        jvm.add("-Xlog:safepoint,gc:file=" + pauses + "::filecount=0");
        Files.deleteIfExists(pauses);
        try (TestCluster cluster = TestCluster.start("heap", 2, node -> withRole(node, jvm))) {
            NodeProcess broker = cluster.process(BROKER);
            HeapBench bench = new HeapBench(new Rest(broker.rest(), DEADLINE), gib);
            bench.fill();
            long records = bench.load(options.number("seconds", 600));
            String config = gib + " GiB " + (gc.isEmpty() ? "default" : gc);
            long longest = PAUSE.matcher(Files.readString(pauses))
                    .results()
                    .mapToLong(found -> Long.parseLong(found.group(1)))
                    .max()
                    .orElseThrow();
            figures.add("jofka", "longest_pause", config, longest / 1e6, "ms");
            figures.add("jofka", "fenced", config, bench.leaderEpoch() / 2.0, "times");
            figures.add("jofka", "jobs", config, (double) records, "records");
            figures.add("jofka", "resident", config, broker.figures().residentBytes() / 0x1p20, "MiB");
            figures.add("jofka", "open_files", config, (double) broker.figures().openFiles(), "files");
            String disk = Commands.run(
                            DEADLINE,
                            List.of("du", "-sm", broker.options().data().toString()))
                    .out();
            figures.add("jofka", "disk", config, Double.parseDouble(disk.substring(0, disk.indexOf('\t'))), "MiB");
            figures.add("jofka", "live_heap", config, QueueBench.liveHeapMiB(broker), "MiB");
        }
        System.out.println(figures.table());
    }

    private static NodeOptions withRole(NodeOptions node, List<String> jvm) {
        String peers = node.properties().getOrDefault("server.cluster.peers", "");
        NodeOptions joined = node.withProperty("server.cluster.peers", peers.substring(0, peers.indexOf(',')));
        return "1".equals(node.properties().get("server.node-id"))
                ? joined.withProperty("server.roles", "controller")
                : joined.withAllCompilers().withJvm(jvm.toArray(String[]::new));
    }

    private void fill() {
        api.createTopic("jobs", 1, Map.of("retention.bytes", "10000000", "segment.bytes", "10000000"));
        api.createTopic("later", 4, Map.of());
        for (int topic = 0; topic < gib; topic++) {
            api.createTopic("wide-" + topic, PARTITIONS_PER_GIB, Map.of());
            post("wide-" + topic, PARTITIONS_PER_GIB, number -> "\"partition\":" + number);
        }
        for (int sent = 0; sent < DELAYED; sent += 10_000) {
            post("later", 10_000, number -> "\"delayMs\":" + (86_400_000 + number));
        }
        Await.served("a queue", () -> api.put("/queues/jobs", "{\"topics\":[\"jobs\"]}"));
        for (int number = 0; number < gib * QUEUES_PER_GIB; number++) {
            String queue = createDelayed(number);
            Await.until(DEADLINE, queue + " is full", () -> {
                var _ = api.post(queue + "/receive", "{\"waitMs\":200}");
                return api.get(queue).json().findPath("delayed").asLong() >= DELAYED;
            });
        }
    }

    private String createDelayed(int number) {
        String queue = "/queues/later-" + number;
        Await.served(queue, () -> api.put(queue, "{\"topics\":[\"later\"]}"));
        return queue;
    }

    /** Works off jobs, and replaces the large queues in turn, so that the old generation has garbage. Returns the number of jobs. */
    private long load(int seconds) {
        long began = System.nanoTime();
        long jobs = 0;
        int renewed = 0;
        while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(seconds)) {
            if (System.nanoTime() - began > renewed * RENEW_NANOS) {
                var _ = api.delete("/queues/later-" + renewed);
                createDelayed(gib * QUEUES_PER_GIB + renewed++);
            }
            var _ = api.post("/queues/later-" + (gib * QUEUES_PER_GIB + renewed - 1) + "/receive", "{\"waitMs\":0}");
            post("jobs", BATCH, _ -> "\"partition\":0");
            List<String> receipts = Await.served(
                            "jobs", () -> api.post("/queues/jobs/receive", "{\"maxRecords\":" + BATCH + "}"))
                    .json()
                    .findValuesAsText("receipt");
            if (!receipts.isEmpty()) {
                String acks = receipts.stream()
                        .map(receipt -> "{\"receipt\":\"" + receipt + "\",\"action\":\"accept\"}")
                        .collect(Collectors.joining(",", "{\"acks\":[", "]}"));
                Await.served("acknowledgements", () -> api.post("/queues/jobs/acknowledge", acks));
            }
            jobs += receipts.size();
        }
        return jobs;
    }

    private void post(String topic, int count, IntFunction<String> member) {
        String records = IntStream.range(0, count)
                .mapToObj(number -> "{" + member.apply(number) + ",\"value\":\"" + "x".repeat(100) + "\"}")
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
        Await.served(topic, () -> api.post("/topics/" + topic + "/records", records));
    }

    /** It rises when the only replica is fenced, and again when it returns. */
    private int leaderEpoch() {
        return Await.served("the partition", () -> api.get("/topics/jobs/partitions/0"))
                .json()
                .required("leaderEpoch")
                .asInt();
    }
}
