package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Server;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Benchmarks this node and, optionally, Apache Kafka on the same machine, with alternating runs. See tests/README.md.
 *
 * <p>usage: Bench [kafka] [flushing] [nonode] [noforced] [noreplicated] [secure] [earlier=JAR] [runs=5] [warm=3] [scale=1] [seconds=8] [sizes=1024,100] [parts=1,12]
 * [out=FILE] WHAT..., where WHAT is produce, consume, follow, latency, transactions, rest, live, sdk, streams, groups or
 * startup. With {@code secure}, clients log in over TLS.
 */
public final class Bench {
    private static final int HEAP_MIB = 1024;

    private final BenchOptions options;
    private final List<BenchTarget> targets = new ArrayList<>();
    private final Path scratch = Folders.temporary("bench");
    private final Figures figures;
    private final Optional<SecureListeners> secure;

    private Bench(String[] args) {
        options = new BenchOptions(args);
        figures = new Figures(options.out(Folders.root().resolve("tests/results/figures.tsv")));
        secure = options.has("secure") ? Optional.of(new SecureListeners(scratch)) : Optional.empty();
    }

    public static void main(String[] args) {
        Bench bench = new Bench(args);
        List<Server> servers = new ArrayList<>();
        try {
            bench.startServers(servers);
            bench.measure();
        } finally {
            servers.forEach(Server::close);
            Folders.delete(bench.scratch);
        }
        System.out.println(bench.figures.table());
    }

    private void startServers(List<Server> servers) {
        boolean load = List.of(
                        "produce", "consume", "follow", "latency", "transactions", "rest", "live", "sdk", "streams")
                .stream()
                .anyMatch(options::has);
        if (options.has("kafka") && load) {
            KafkaNode kafka = KafkaNode.start(
                    HEAP_MIB, secure.map(SecureListeners::ofKafka).orElse(Map.of()));
            servers.add(kafka);
            targets.add(new BenchTarget("kafka", kafka, Optional.empty(), 1, Map.of(), login()));
            if (options.has("flushing")) {
                targets.add(new BenchTarget(
                        "kafka-forced", kafka, Optional.empty(), 1, BenchTarget.FLUSHING_KAFKA, login()));
            }
        }
        if (!options.has("nonode") && load) {
            startNode(servers, "jofka", NodeProcess.jar());
        }
        String earlier = options.text("earlier", "");
        if (!earlier.isEmpty() && load) {
            startNode(servers, "earlier", Path.of(earlier));
        }
    }

    private void startNode(List<Server> servers, String name, Path jar) {
        NodeOptions fresh = NodeOptions.fresh("bench").withHeap(HEAP_MIB).withAllCompilers();
        for (String argument : LauncherOptions.of(options, Map.of("JOFKA_HEAP", HEAP_MIB + "m"))) {
            fresh = fresh.withJvm(argument);
        }
        NodeProcess node = NodeProcess.start(secure.isPresent() ? secure.get().of(fresh) : fresh, jar);
        servers.add(node);
        for (String durability : options.durabilities()) {
            targets.add(new BenchTarget(
                    BenchTarget.nameOf(name, durability),
                    node,
                    Optional.of(node.rest()),
                    1,
                    Map.of("durability", durability),
                    login()));
        }
    }

    private Map<String, String> login() {
        return secure.map(SecureListeners::client).orElse(Map.of());
    }

    private void each(Consumer<BenchTarget> work) {
        for (BenchTarget target : targets) {
            sync();
            work.accept(target);
        }
    }

    /**
     * Writes the page cache to disk. Otherwise that would happen during the next run, which may measure another server.
     */
    static void sync() {
        Commands.run(Duration.ofMinutes(1), List.of("sync")).orFail();
    }

    private void measure() {
        int runs = options.number("runs", 5);
        KafkaLoad kafka = new KafkaLoad(figures, scratch, Double.parseDouble(options.text("scale", "1")));
        warmUp(kafka);
        if (options.has("produce")) {
            eachShape(runs, (size, partitions) -> each(target -> kafka.produce(target, size, partitions)));
        }
        if (options.has("consume")) {
            consume(kafka, runs);
        }
        if (options.has("latency")) {
            OpenLoop loop = new OpenLoop(figures);
            for (int run = 0; run < runs; run++) {
                each(target -> loop.run(target, 10_000, 100, options.number("latency-seconds", 15)));
            }
        }
        if (options.has("transactions")) {
            TransactionLoad load = new TransactionLoad(figures);
            for (int producers : List.of(1, 16)) {
                for (int run = 0; run < runs; run++) {
                    each(target -> load.run(target, producers, options.number("seconds", 8)));
                }
            }
        }
        follow(options.has("follow") ? runs : 0);
        if (options.has("rest")) {
            rest(kafka, runs);
        }
        if (options.has("live")) {
            live(runs);
        }
        if (options.has("sdk")) {
            sdk(kafka, runs);
        }
        if (options.has("streams")) {
            new StreamsLoad(figures, options, scratch, targets.getLast()).run(runs);
        }
        if (options.has("groups")) {
            new GroupLoad(figures)
                    .run(options.number("groups", 1_000), options.number("members", 10), options.number("seconds", 30));
        }
        if (options.has("startup")) {
            startup();
        }
    }

    private void follow(int runs) {
        for (int run = 0; run < runs; run++) {
            for (int groups : options.numbers("counts", "1,10,100")) {
                each(target -> {
                    FollowingGroups load = new FollowingGroups(figures, target, options.number("seconds", 8));
                    load.run(groups, false);
                    target.rest().ifPresent(_ -> load.run(groups, true));
                });
            }
        }
    }

    private void eachShape(int runs, BiConsumer<Integer, Integer> sizeAndPartitions) {
        for (int size : options.numbers("sizes", "1024,100")) {
            for (int partitions : options.numbers("parts", "1,12")) {
                for (int run = 0; run < runs; run++) {
                    sizeAndPartitions.accept(size, partitions);
                }
            }
        }
    }

    private void startup() {
        List<Startup> builds = new ArrayList<>(List.of(new Startup(figures, "jofka", Folders.root())));
        String earlier = options.text("earlier", "");
        if (!earlier.isEmpty()) {
            builds.add(new Startup(figures, "earlier", Startup.checkoutOf(Path.of(earlier))));
        }
        for (int run = 0; run < options.number("starts", 10); run++) {
            if (options.has("kafka")) {
                builds.getFirst().kafka(HEAP_MIB);
            }
            builds.forEach(Startup::run);
            builds.forEach(Startup::cluster);
        }
    }

    /** Runs without recording results, to warm up servers and page cache. */
    private void warmUp(KafkaLoad kafka) {
        figures.recording(false);
        for (int round = 0; round < options.number("warm", 3); round++) {
            each(target -> kafka.produce(target, 1024, 12));
            each(target -> kafka.produce(target, 100, 1));
        }
        figures.recording(true);
    }

    private void consume(KafkaLoad kafka, int runs) {
        for (int size : options.numbers("sizes", "1024,100")) {
            for (int partitions : options.numbers("parts", "1,12")) {
                Map<BenchTarget, String> topics = new HashMap<>();
                List<BenchTarget> once = BenchTarget.onePerServer(targets);
                once.forEach(target -> topics.put(target, kafka.fill(target, size, partitions)));
                // the JIT compilers of both servers are busy for a minute, which is not part of the cost of serving
                for (int run = -options.number("consume-warm", 10); run < runs; run++) {
                    figures.recording(run >= 0);
                    topics.forEach((target, topic) -> kafka.consume(target, topic, size, partitions));
                }
                topics.forEach(BenchTarget::deleteTopic);
            }
        }
    }

    /** Compares the SDK and kafka-clients on the same node, with alternating runs. */
    private void sdk(KafkaLoad kafka, int runs) {
        SdkComparison sdk = new SdkComparison(figures, scratch, Double.parseDouble(options.text("scale", "1")));
        for (int size : options.numbers("sizes", "1024,100")) {
            for (int partitions : options.numbers("parts", "1,12")) {
                for (int run = -1; run < runs; run++) {
                    figures.recording(run >= 0);
                    each(target -> {
                        kafka.produce(target, size, partitions);
                        target.rest().ifPresent(rest -> sdk.produce(target, rest, size, partitions, "all"));
                    });
                }
                BenchTarget target = targets.getLast();
                String topic = kafka.fill(target, size, partitions);
                for (int run = -1; run < runs; run++) {
                    figures.recording(run >= 0);
                    kafka.consume(target, topic, size, partitions);
                    target.rest().ifPresent(rest -> sdk.consume(target, rest, topic, size, partitions));
                    target.rest().ifPresent(rest -> sdk.listen(target, rest, topic, size, partitions));
                }
                target.deleteTopic(topic);
            }
        }
    }

    private void live(int runs) {
        LiveReaders live = new LiveReaders(figures);
        BenchTarget target = targets.stream()
                .filter(each -> each.rest().isPresent())
                .findFirst()
                .orElseThrow();
        for (int run = 0; run < runs; run++) {
            live.run(target, options.number("readers", 1_000), 100, 100, options.number("seconds", 15));
        }
    }

    private void rest(KafkaLoad kafka, int runs) {
        RestLoad load = new RestLoad(figures, scratch, options.number("seconds", 8));
        List<BenchTarget> served =
                targets.stream().filter(target -> target.rest().isPresent()).toList();
        for (int run = -1; run < runs; run++) {
            figures.recording(run >= 0);
            for (BenchTarget target : served) {
                load.json(target, 100, 1, 1);
                load.json(target, 100, 1, 32);
                load.json(target, 100, 100, 32);
                load.json(target, 1024, 100, 32);
                load.batches(target, 1024, 15, 8);
                load.batches(target, 1024, 250, 8);
            }
        }
        BenchTarget target = served.getFirst();
        for (int size : options.numbers("sizes", "1024,100")) {
            String topic = kafka.fill(target, size, 1);
            for (int run = -1; run < runs; run++) {
                figures.recording(run >= 0);
                load.read(target, topic, size, "records", 1);
                load.read(target, topic, size, "batches", 1);
                load.stream(target, topic, size, size <= 256 ? 1_000_000 : 250_000);
            }
            target.deleteTopic(topic);
        }
    }
}
