package io.jofka.tests.faults;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.TestCluster;
import io.jofka.tests.history.Checker;
import io.jofka.tests.history.History;
import io.jofka.tests.history.Pace;
import io.jofka.tests.history.Verdict;
import io.jofka.tests.workload.Load;
import io.jofka.tests.workload.QueueWorker;
import io.jofka.tests.workload.Readers;
import io.jofka.tests.workload.Target;
import io.jofka.tests.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tests a cluster under load with a fault. Clients of every kind write to and read from a new topic with three replicas
 * while the fault happens and is healed. After that, every producer must get acknowledgements again, all replicas must
 * be in sync and identical byte for byte, and the history of all clients must have no anomaly.
 */
public final class FaultRun {
    /** Number of partitions of each topic. */
    public static final int PARTITIONS = 6;

    private static final int REPLICAS = 3;
    private static final int WARM = 200;
    private static final Duration SERVED = Duration.ofSeconds(60);
    /** Small segments, so that faults hit segment rolls, and recovery has several segments. */
    static final Map<String, String> CONFIGS =
            Map.of("min.insync.replicas", "2", "segment.bytes", "1048576", "durability", "forced");

    private FaultRun() {}

    /** A fault. Returns when it is over and all nodes run and reach each other again. */
    @FunctionalInterface
    public interface Fault {
        void happen(Clients clients);
    }

    /** Lets a fault last until the load has met it. */
    public static final class Clients {
        private static final int SOME = 100;

        private final String topic;
        private final Workload workload;
        private final History history;

        private Clients(String topic, Workload workload, History history) {
            this.topic = topic;
            this.workload = workload;
            this.history = history;
        }

        /** Raises the load for some seconds. This has happened when a fault begins; call it before each further step. */
        public void burst() {
            workload.burst();
        }

        /** The same without waiting for acknowledgements, so that a fault may also meet a cluster that is recovering. */
        void startBurst() {
            workload.startBurst();
        }

        /** Waits until every producer has got another acknowledgement. */
        public void awaitAllServed() {
            Map<String, Long> before = history.pace().acknowledged();
            await(
                    () -> "new acknowledgements for every producer; before " + before + ", now "
                            + history.pace().acknowledged(),
                    () -> history.pace().acknowledged().entrySet().stream()
                            .allMatch(now -> now.getValue() > before.getOrDefault(now.getKey(), 0L)));
        }

        List<Pace.Stretch> longGaps() {
            return history.pace().longGaps();
        }

        /** Waits until a hundred more records are acknowledged, to whichever producers. */
        public void awaitSomeServed() {
            long before = history.acked();
            await(() -> "more acknowledgements than " + before, () -> history.acked() > before + SOME);
        }

        /** Waits until a producer has had no acknowledgement for this long. */
        public void awaitStalled(Duration duration) {
            await(
                    () -> "a producer waits for " + duration,
                    () -> history.pace().silence().compareTo(duration) > 0);
        }

        private void await(Supplier<String> what, BooleanSupplier condition) {
            Await.until(SERVED, () -> topic + ": " + what.get(), () -> {
                workload.check();
                return condition.getAsBoolean();
            });
        }
    }

    /**
     * The result of a run.
     *
     * @param records number of records in the final log
     * @param acked number of acknowledged records
     * @param refused number of records of plain producers that were definitely rejected
     * @param unknown number of records with an unknown outcome
     * @param longestGapMs longest time between two acknowledgements since the fault began, for each producer
     * @param servedAfterMs time from the end of the fault until every producer got an acknowledgement
     * @param inSyncAfterMs time from the end of the load until all replicas were in sync
     * @param problems anomalies with examples, replicas that differ, and differences between the protocols
     */
    public record Report(
            String name,
            long records,
            long acked,
            long refused,
            long unknown,
            Map<String, Long> longestGapMs,
            long servedAfterMs,
            long inSyncAfterMs,
            List<String> problems) {
        public Report {
            problems = List.copyOf(problems);
        }

        /** The report of a run that did not finish. */
        static Report failed(String name, List<String> problems) {
            return new Report(name, 0, 0, 0, 0, Map.of(), 0, 0, problems);
        }

        Report withProblems(List<String> more) {
            List<String> all = new ArrayList<>(problems);
            all.addAll(more);
            return new Report(name, records, acked, refused, unknown, longestGapMs, servedAfterMs, inSyncAfterMs, all);
        }

        /** The longest gap of all producers. */
        public long worstGapMs() {
            return longestGapMs.values().stream()
                    .mapToLong(Long::longValue)
                    .max()
                    .orElse(0);
        }

        @Override
        public String toString() {
            return name + ": " + records + " records in the log, " + acked + " acknowledged, " + refused + " refused, "
                    + unknown + " with unknown outcome; longest gap between acknowledgements " + worstGapMs()
                    + " ms of " + longestGapMs + "; all served " + servedAfterMs + " ms after the fault, in sync "
                    + inSyncAfterMs + " ms after the load; " + (problems.isEmpty() ? "no anomaly" : problems);
        }
    }

    /**
     * Runs a fault on a healthy cluster.
     *
     * @throws AssertionError if a deadline passes; includes the ends of all logs
     */
    public static Report under(TestCluster cluster, String topic, Load load, Fault fault) {
        History history = new History();
        Workload started = null;
        try (StallWatch _ = new StallWatch(cluster, history.pace())) {
            cluster.createTopic(topic, PARTITIONS, REPLICAS, CONFIGS);
            cluster.awaitInSync(topic, REPLICAS);
            Target target = new Target(cluster.rest(), cluster.bootstrap(), topic, PARTITIONS, history);
            Workload workload = new Workload(target, topic, load);
            started = workload;
            Clients clients = new Clients(topic, workload, history);
            clients.await(
                    () -> "acknowledgements for every producer before the fault; only for "
                            + history.pace().clients() + " of " + workload.producers(),
                    () -> history.acked() > WARM
                            && workload.producers().equals(history.pace().clients()));
            clients.burst();
            history.pace().mark();
            fault.happen(clients);
            long healed = System.nanoTime();
            clients.awaitAllServed();
            long served = System.nanoTime();
            Map<String, Long> gaps = history.pace().longestMs();
            history.pace().longGaps().forEach(gap -> explain(gap, history));
            workload.end();
            long ended = System.nanoTime();
            cluster.awaitInSync(topic, REPLICAS);
            long inSync = System.nanoTime();
            History.FinalLog rest = Readers.overRest(target);
            return new Report(
                    topic,
                    rest.size(),
                    history.acked(),
                    history.refused(),
                    history.unknown(),
                    gaps,
                    Duration.ofNanos(served - healed).toMillis(),
                    Duration.ofNanos(inSync - ended).toMillis(),
                    problems(cluster, target, rest));
        } catch (AssertionError | RuntimeException e) {
            String tails = cluster.logTails();
            cluster.dumpThreads();
            throw new AssertionError(
                    topic + ": " + e.getMessage() + "\n" + afterwards(cluster, topic, history, started) + "\n" + tails,
                    e);
        }
    }

    /** The same while a worker takes all records of the topic from a queue. */
    static Report withQueue(TestCluster cluster, String topic, Fault fault) {
        Target target = new Target(cluster.rest(), cluster.bootstrap(), topic, PARTITIONS, new History());
        try (QueueWorker worker = new QueueWorker(target)) {
            Report report = under(cluster, topic, Load.moderate(), clients -> {
                worker.begin();
                cluster.awaitInSync("__jofka.queues", REPLICAS);
                fault.happen(clients);
            });
            return report.withProblems(worker.problems(Readers.overRest(target)));
        }
    }

    /**
     * Judges the history of a run that did not finish: shows whether a client got a wrong response, or records were
     * lost.
     */
    private static String afterwards(TestCluster cluster, String topic, History history, @Nullable Workload workload) {
        if (workload == null) {
            return "nothing was written";
        }
        try {
            workload.abandon();
            cluster.awaitInSync(topic, REPLICAS);
            Target target = new Target(cluster.rest(), cluster.bootstrap(), topic, PARTITIONS, history);
            return "the history: " + Checker.check(history, Readers.overRest(target), true);
        } catch (AssertionError | RuntimeException e) {
            return "the history could not be checked: " + e.getMessage();
        }
    }

    private static void explain(Pace.Stretch gap, History history) {
        System.out.println(gap.client() + " got no acknowledgement for " + gap.length() + ", but received:\n  "
                + String.join("\n  ", history.remarks().during(gap)));
    }

    private static List<String> problems(TestCluster cluster, Target target, History.FinalLog rest) {
        List<String> problems = new ArrayList<>();
        History.FinalLog kafka = Readers.overKafka(target);
        if (!kafka.partitions().equals(rest.partitions())) {
            problems.add("the two protocols read different logs");
        }
        Verdict verdict = Checker.check(target.history(), rest, true);
        if (!verdict.clean()) {
            problems.add(verdict.toString().strip());
        }
        problems.addAll(ReplicaFiles.differences(cluster, target.topic(), target.partitions()));
        return problems;
    }
}
