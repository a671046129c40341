package io.jofka.tests.faults;

import io.jofka.tests.faults.FaultPlan.Episode;
import io.jofka.tests.faults.FaultPlan.Step;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.harness.NodeDisk.Fault;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.history.Pace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Executes a {@link FaultPlan} on a cluster with relays, whose topic has three replicas. For one thread. */
final class Nemesis {
    private static final int REPLICAS = 3;
    private static final Duration DELAY = Duration.ofMillis(150);

    private final TestCluster cluster;
    private final String topic;
    private final List<String> done = new ArrayList<>();
    private final Set<Integer> down = new HashSet<>();
    private final Set<Integer> paused = new HashSet<>();
    /** Nodes without power. */
    private final Set<Integer> dark = new HashSet<>();

    /** Nodes whose disks have failed. They accept no writes until they are restarted. */
    private final Set<Integer> broken = new HashSet<>();

    private final TopicPolicies policies;
    private final List<String> problems = new ArrayList<>();
    private final FileDamage files;
    private final Outages outages = new Outages();
    private final long startNanos = System.nanoTime();
    private Supplier<List<Pace.Stretch>> longGaps = List::of;
    private boolean otherSettings;
    private boolean hasDamage;

    Nemesis(TestCluster cluster, String topic) {
        this.cluster = cluster;
        this.topic = topic;
        this.policies = new TopicPolicies(cluster, topic);
        this.files = new FileDamage(cluster, topic);
    }

    /** Describes the faults so far. */
    List<String> done() {
        return List.copyOf(done);
    }

    /** Events that no fault explains, such as a node that exited unexpectedly. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    void carryOut(FaultPlan plan, FaultRun.Clients clients) {
        SplittableRandom random = new SplittableRandom(plan.seed());
        files.prepare();
        for (Episode episode : plan.episodes()) {
            carryOut(episode, clients, random);
        }
        longGaps = clients::longGaps;
    }

    /** The longest pause of a client outside of outages; zero if no gap was longer than a fault. Prints each gap. */
    Duration longestPause() {
        for (Pace.Stretch gap : longGaps.get()) {
            System.out.println(
                    gap.client() + " paused from " + sinceStart(gap.fromNanos()) + " to " + sinceStart(gap.toNanos())
                            + ", " + outages.unexcused(gap).toMillis() + " ms of it without an outage");
        }
        return longGaps.get().stream()
                .map(outages::unexcused)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private String sinceStart(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", (nanos - startNanos) / 1e9);
    }

    private void carryOut(Episode episode, FaultRun.Clients clients, SplittableRandom random) {
        clients.startBurst();
        last(FaultPlan.MIN_REST_MS);
        if (episode.steps().stream().anyMatch(step -> step.kind().takesDataAway())) {
            cluster.awaitInSync(topic, REPLICAS);
        }
        // choose the nodes while the cluster is healthy
        List<Integer> targets = new ArrayList<>();
        for (Step step : episode.steps()) {
            targets.add(target(step));
        }
        // even one fault is too many for a cluster that has not recovered from the last one
        boolean isOutage = episode.isOutage() || !isResilient();
        clients.startBurst();
        List<String> words = new ArrayList<>();
        long began = System.nanoTime();
        try {
            for (int i = 0; i < targets.size(); i++) {
                words.add(begin(episode.steps().get(i), targets.get(i), random));
            }
            last(episode.lastMs());
        } finally {
            end(episode, random);
        }
        if (isOutage) {
            outages.add(began, System.nanoTime());
        }
        done.add(String.join(" + ", words) + " for " + episode.lastMs() + " ms (" + (isOutage ? "outage, " : "")
                + sinceStart(began) + " to " + sinceStart(System.nanoTime()) + ")");
        // the pause ends with the burst of the next episode
        last(episode.restMs() - FaultPlan.MIN_REST_MS);
    }

    private boolean isResilient() {
        Rest controller = cluster.node(cluster.controller()).api();
        return Await.served("resilience", () -> controller.get("/resilience"))
                .json()
                .path("survivesAnyNode")
                .asBoolean();
    }

    private int target(Step step) {
        int leader = cluster.leader(topic, 0);
        return switch (step.who()) {
            case LEADER -> leader;
            case CONTROLLER -> cluster.controller();
            case FOLLOWER ->
                cluster.others(leader).get(step.other() % cluster.others(leader).size());
        };
    }

    private String begin(Step step, int node, SplittableRandom random) {
        int other = cluster.others(node).get(step.other() % cluster.others(node).size());
        switch (step.kind()) {
            case KILL -> kill(node);
            case KILL_ALL -> cluster.ids().forEach(this::kill);
            case PAUSE -> pause(node);
            case STOP -> stop(node);
            case WIPE -> {
                kill(node);
                cluster.wipe(node);
            }
            case ISOLATE -> cluster.links().isolate(node);
            case CUT -> cluster.links().cut(node, other);
            case CUT_ONE_WAY -> cluster.links().cutOneWay(node, other);
            case DELAY -> cluster.links().delay(node, other, DELAY);
            case LOSE -> cluster.links().lose(node, other);
            case TEAR -> cluster.links().tear(node);
            case CUT_CLIENTS -> cluster.links().cutClients(node);
            case POWER -> powerOff(List.of(node));
            case POWER_ALL -> powerOff(cluster.ids());
            case DISK_FULL -> trouble(node, Fault.FULL);
            case DISK_SLOW -> trouble(node, Fault.SLOW);
            case WRITES_FAIL -> breakDisk(node, Fault.FAILING_WRITES);
            case FORCES_FAIL -> breakDisk(node, Fault.FAILING_FLUSHES);
            case INTERRUPTS -> trouble(node, Fault.INTERRUPTED);
            case DAMAGE, DAMAGE_STOPPED -> {
                return step.kind() + " "
                        + damage(
                                step.kind() == FaultPlan.Kind.DAMAGE_STOPPED,
                                random.nextBoolean() ? List.of(node) : List.of(node, other),
                                random);
            }
            case SETTINGS -> {
                otherSettings = true;
                Map<String, String> settings = TopicPolicies.draw(random);
                return "SETTINGS " + settings + (policies.change(settings, reachable()) ? "" : " (failed)");
            }
        }
        return step.kind() + " " + step.who() + " " + node
                + switch (step.kind()) {
                    case CUT, CUT_ONE_WAY, DELAY, LOSE -> "-" + other;
                    default -> "";
                };
    }

    /** Only the first node loses metadata: the other controllers need a majority without it. */
    private List<String> damage(boolean stopped, List<Integer> nodes, SplittableRandom random) {
        hasDamage = true;
        if (stopped) {
            nodes.forEach(random.nextBoolean() ? this::kill : this::stop);
        }
        List<String> words = new ArrayList<>();
        for (int node : nodes) {
            words.addAll(files.strike(node, stopped && node == nodes.getFirst(), random));
        }
        return words;
    }

    private List<Integer> reachable() {
        return cluster.ids().stream()
                .filter(node -> cluster.runs(node) && !paused.contains(node))
                .toList();
    }

    private void trouble(int node, Fault trouble) {
        cluster.disk(node).begin(trouble);
    }

    private void breakDisk(int node, Fault trouble) {
        trouble(node, trouble);
        broken.add(node);
    }

    private void kill(int node) {
        if (down.add(node)) {
            cluster.process(node).kill();
        }
    }

    /** Also affects nodes that were just killed or stopped: their unflushed data was still in the machine's memory. */
    private void powerOff(List<Integer> nodes) {
        nodes.parallelStream()
                .filter(cluster::runs)
                .forEach(node -> cluster.process(node).kill());
        down.addAll(nodes);
        dark.addAll(nodes);
    }

    private void pause(int node) {
        if (!down.contains(node) && paused.add(node)) {
            cluster.process(node).pause();
        }
    }

    private void stop(int node) {
        if (!paused.contains(node) && down.add(node)) {
            cluster.node(node).stop();
        }
    }

    /** Heals all faults. The cluster is healthy when this returns. */
    private void end(Episode episode, SplittableRandom random) {
        paused.stream()
                .filter(cluster::runs)
                .forEach(node -> cluster.process(node).resume());
        paused.clear();
        if (episode.freshConnections()) {
            cluster.links().healWithNewConnections();
        } else {
            cluster.links().heal();
        }
        for (int node : cluster.ids()) {
            if (!cluster.runs(node) && !down.contains(node)) {
                problems.add("node " + node + " exited unexpectedly: "
                        + cluster.node(node).logTail());
            }
        }
        broken.forEach(this::kill);
        if (NativeLibraries.exist()) {
            cluster.ids().forEach(node -> cluster.disk(node).heal());
            dark.forEach(node -> cluster.losePower(node, random));
        }
        cluster.startAll();
        down.clear();
        dark.clear();
        broken.clear();
        if (hasDamage) {
            hasDamage = false;
            cluster.awaitInSync(topic, REPLICAS);
            files.awaitRepair();
        }
        if (otherSettings) {
            otherSettings = false;
            policies.restore(FaultRun.CONFIGS);
        }
    }

    /** Sleeps for a fixed time: the duration of a fault is part of the plan, and there is no condition to wait for. */
    private static void last(int ms) {
        long end = System.nanoTime() + Duration.ofMillis(ms).toNanos();
        while (System.nanoTime() - end < 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
