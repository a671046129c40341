package io.jofka.tests.bench;

import io.jofka.tests.harness.Cluster;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.QueueServer;
import io.jofka.tests.harness.Rest;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures one part of the report. Closing it deletes its topics and stops the servers that only it needs. */
final class ReportPart implements AutoCloseable {
    private static final int MANY_CONNECTIONS = 4_800;
    private static final int BACKLOG_MIB = 256;
    private static final int TRANSACTIONAL_PRODUCERS = 16;
    /** Starts and failovers take too long for more rounds. */
    private static final int MAX_SLOW_ROUNDS = 3;

    /** The length of the rounds of some parts, which keeps the whole report short. */
    private static final int SHORT_SECONDS = 1;

    private static final WarmUp FIRST_LOAD = new WarmUp(30, 40);
    private static final WarmUp FIRST_CLUSTER_LOAD = new WarmUp(90, 100);
    private static final WarmUp OTHER_CODE = WarmUp.atMost(20);
    private static final WarmUp LONG_SLICES = WarmUp.atMost(32);
    private static final WarmUp SIMILAR_CODE = WarmUp.atMost(12);

    private final Figures figures;
    private final BenchOptions options;
    private final Path scratch = Folders.temporary("bench");
    private final Deque<Runnable> cleanUps = new ArrayDeque<>();
    private final Rounds rounds;
    private final Pump pump;
    private final MachineLimits limits;

    private interface PumpRound {
        double run(PumpLoad load, double seconds);
    }

    ReportPart(Figures figures, BenchOptions options) {
        this.figures = figures;
        this.options = options;
        rounds = new Rounds(figures, options);
        pump = new Pump(scratch);
        limits = new MachineLimits(figures, scratch);
    }

    void single(ReportServers servers) {
        List<BenchTarget> others = new ArrayList<>(servers.all());
        others.removeAll(servers.atDefaults());
        others.addAll(List.of(ideal("threads", "forced"), ideal("loop", "forced"), ideal("loop", "replicated")));
        List<Rounds.Load> loads = singleRecords(servers.atDefaults(), "single", PumpLoad.CONNECTIONS);
        rounds.warm(loads, FIRST_LOAD);
        List<Rounds.Load> further = singleRecords(others, "single", PumpLoad.CONNECTIONS);
        rounds.warm(further, OTHER_CODE);
        loads.addAll(further);
        loads.add(limits.flushes("single"));
        rounds.measure(loads, Rounds.USUAL_SECONDS);
        addMemory(servers, "single");
    }

    void connections(ReportServers servers) {
        List<BenchTarget> targets = new ArrayList<>(servers.atDefaults());
        targets.add(ideal("loop", "forced"));
        List<Rounds.Load> loads = singleRecords(targets, "connections=" + MANY_CONNECTIONS, MANY_CONNECTIONS);
        rounds.warm(loads, OTHER_CODE);
        loads.addAll(singleRecords(targets, "connections=" + PumpLoad.CONNECTIONS, PumpLoad.CONNECTIONS));
        rounds.measure(loads, SHORT_SECONDS);
    }

    void tail(ReportServers servers) {
        rounds.warmAndMeasure(
                pumped(servers.atDefaults(), "tail", (load, seconds) -> load.tail("tail", seconds)),
                SIMILAR_CODE,
                SHORT_SECONDS);
    }

    void batches(ReportServers servers) {
        List<Rounds.Load> loads = fullBatches(servers.atDefaults(), "batches");
        loads.addAll(List.of(limits.disk("batches", 1), limits.pageCache("batches")));
        rounds.warmAndMeasure(loads, SIMILAR_CODE, Rounds.USUAL_SECONDS);
    }

    void backlog(ReportServers servers) {
        List<Rounds.Load> loads = new ArrayList<>();
        for (BenchTarget target : servers.atDefaults()) {
            PumpLoad load = open(target);
            load.fill(BACKLOG_MIB);
            loads.add(Rounds.Load.on(target, "backlog", seconds -> load.backlog("backlog", seconds)));
        }
        loads.add(limits.loopback("backlog"));
        rounds.warmAndMeasure(loads, SIMILAR_CODE, SHORT_SECONDS);
    }

    void posts(ReportServers servers) {
        LimitServer helidon = LimitServer.emptyHandler();
        cleanUps.push(helidon::close);
        URI empty = URI.create("http://127.0.0.1:" + helidon.port() + "/api/v1/topics/bench/records");
        List<PostLoad.Target> targets = new ArrayList<>(List.of(new PostLoad.Target("helidon", empty, helidon.pid())));
        for (BenchTarget target : withRest(servers.atDefaults())) {
            String topic = target.createTopic(PumpTopic.PARTITIONS);
            cleanUps.push(() -> target.deleteTopic(topic));
            URI url = new Rest(target.rest().orElseThrow()).uri("/topics/" + topic + "/records");
            targets.add(new PostLoad.Target(target.name(), url, target.server().pid()));
        }
        PostLoad load = new PostLoad(figures, scratch);
        rounds.warmAndMeasure(
                targets.stream()
                        .map(target -> new Rounds.Load(
                                target.name(),
                                "posts",
                                List.of(target.pid()),
                                seconds -> load.post(target, "posts", (int) seconds)))
                        .toList(),
                OTHER_CODE,
                Rounds.USUAL_SECONDS);
    }

    void queues(ReportServers servers) {
        QueueServer rabbit = QueueServer.start("rabbitmq");
        cleanUps.push(rabbit::close);
        List<WorkerLoad> workers =
                new ArrayList<>(List.of(new WorkerLoad("rabbitmq", "rabbitmq", rabbit.port(), rabbit.pid())));
        for (BenchTarget target : withRest(servers.atDefaults())) {
            int port = target.rest().orElseThrow().getPort();
            workers.add(new WorkerLoad(
                    target.name(), "forced", port, target.server().pid()));
        }
        rounds.warmAndMeasure(
                workers.stream()
                        .map(load -> new Rounds.Load(
                                load.name(), "jobs", List.of(load.pid()), _ -> load.run(figures, "jobs")))
                        .toList(),
                LONG_SLICES,
                Rounds.USUAL_SECONDS);
    }

    void transactions(ReportServers servers) {
        TransactionLoad load = new TransactionLoad(figures, TransactionLoad.SHORT_LEAD_IN);
        String config = TransactionLoad.config(TRANSACTIONAL_PRODUCERS, 0);
        rounds.warmAndMeasure(
                servers.atDefaults().stream()
                        .map(target -> Rounds.Load.on(
                                target, config, seconds -> load.run(target, TRANSACTIONAL_PRODUCERS, (int) seconds)))
                        .toList(),
                LONG_SLICES,
                SHORT_SECONDS);
    }

    void clusterSingle(ReportServers servers) {
        rounds.warmAndMeasure(
                singleRecords(servers.atDefaults(), "cluster-single", PumpLoad.CONNECTIONS),
                FIRST_CLUSTER_LOAD,
                Rounds.USUAL_SECONDS);
        addMemory(servers, "cluster-single");
    }

    void clusterBatches(ReportServers servers) {
        List<Rounds.Load> loads = fullBatches(servers.atDefaults(), "cluster-batches");
        loads.add(limits.disk("cluster-batches", servers.all().getFirst().replicas()));
        rounds.warmAndMeasure(loads, SIMILAR_CODE, Rounds.USUAL_SECONDS);
    }

    void failover(ReportServers servers) {
        List<Failover> failovers = servers.atDefaults().stream()
                .map(target -> new Failover(figures, target, (Cluster) target.server()))
                .toList();
        for (int round = 0; round < slowRounds(options); round++) {
            failovers.forEach(failover -> failover.run(false));
        }
    }

    void start() {
        Startup jofka = new Startup(figures, "jofka-forced", Folders.root());
        for (int round = 0; round < slowRounds(options); round++) {
            try (KafkaNode kafka = KafkaNode.start(1_024, Map.of())) {
                figures.add(
                        "kafka",
                        "start_to_ready",
                        Startup.FRESH,
                        kafka.readyAfter().toNanos() / 1e6,
                        "ms");
            }
            jofka.runFresh();
        }
    }

    static int slowRounds(BenchOptions options) {
        return Math.min(MAX_SLOW_ROUNDS, Rounds.count(options));
    }

    private BenchTarget ideal(String design, String durability) {
        LimitServer server = LimitServer.ideal(design, durability);
        cleanUps.push(server::close);
        return new BenchTarget(server.name(), server, Optional.empty(), 1, Map.of(), Map.of());
    }

    private static List<BenchTarget> withRest(List<BenchTarget> targets) {
        return targets.stream().filter(target -> target.rest().isPresent()).toList();
    }

    private List<Rounds.Load> singleRecords(List<BenchTarget> targets, String config, int connections) {
        return pumped(targets, config, (load, seconds) -> load.singleRecords(config, connections, seconds));
    }

    private List<Rounds.Load> fullBatches(List<BenchTarget> targets, String config) {
        return pumped(targets, config, (load, seconds) -> load.fullBatches(config, seconds));
    }

    private List<Rounds.Load> pumped(List<BenchTarget> targets, String config, PumpRound round) {
        List<Rounds.Load> loads = new ArrayList<>();
        for (BenchTarget target : targets) {
            PumpLoad load = open(target);
            loads.add(Rounds.Load.on(target, config, seconds -> round.run(load, seconds)));
        }
        return loads;
    }

    private PumpLoad open(BenchTarget target) {
        PumpLoad load = new PumpLoad(figures, pump, target);
        cleanUps.push(load::close);
        return load;
    }

    private void addMemory(ReportServers servers, String config) {
        servers.atDefaults()
                .forEach(target -> figures.add(target.name(), "memory", config, target.residentMiB(), "MiB"));
    }

    /** A topic cannot be deleted on a server that has failed, which must not keep the other servers running. */
    @Override
    public void close() {
        for (Runnable cleanUp : cleanUps) {
            try {
                cleanUp.run();
            } catch (RuntimeException e) {
                System.err.println("# a clean-up has failed: " + e);
            }
        }
        Folders.delete(scratch);
    }
}
