package io.jofka.tests.faults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.faults.FaultPlan.Kind;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Injects random faults, one or two at a time, into three real nodes under load. Each seed is one run with its own
 * topic, judged by {@link FaultRun}. After a run with a problem, the next one gets a new cluster. Reports are written
 * to {@code tests/target/faults}, as JSON (one line per run) and as a table.
 */
public final class FaultBench {
    private static final int NODES = 3;

    private final int lengthMs;
    private final Set<Kind> kinds;
    private final Path folder = Folders.target().resolve("faults");
    private final List<Result> results = new ArrayList<>();

    /** @param lengthMs approximate duration of the faults in a run */
    public FaultBench(int lengthMs, Set<String> kinds) {
        this.lengthMs = lengthMs;
        Stream<Kind> asked = kinds.isEmpty()
                ? Stream.of(Kind.values())
                : kinds.stream().map(kind -> Kind.valueOf(kind.toUpperCase(Locale.ROOT)));
        // disk faults require a C compiler
        this.kinds = asked.filter(kind -> NativeLibraries.exist() || !kind.needsDisks())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether disk faults and power failures are possible. They require a C compiler. */
    public boolean hasDiskFaults() {
        return NativeLibraries.exist();
    }

    /** The first seed from {@code base} on in which a disk fails, among other faults. */
    public long seedWithFailingDisk(long base) {
        return FaultPlan.seedWithFailingDisk(base, lengthMs, kinds);
    }

    /**
     * The result of one run.
     *
     * @param pause the longest time without an acknowledgement in which the cluster could have served
     */
    public record Result(long seed, List<String> faults, FaultRun.Report report, Duration pause) {
        public Result {
            faults = List.copyOf(faults);
        }
    }

    /** Runs the seeds {@code first}, {@code first + 1}, ... and returns their results. */
    public List<Result> run(long first, int count) {
        TestCluster cluster = null;
        try {
            Files.createDirectories(folder);
            Files.deleteIfExists(folder.resolve("report.jsonl"));
            for (long seed = first; seed < first + count; seed++) {
                if (cluster == null) {
                    cluster = TestCluster.startWithDisks("faults", NODES);
                }
                Result result = one(cluster, seed);
                results.add(result);
                write(result);
                System.out.println(row(result));
                if (!result.report().problems().isEmpty()) {
                    cluster.close();
                    cluster = null;
                } else {
                    cluster.deleteTopic(topic(seed));
                }
            }
            Files.writeString(folder.resolve("report.txt"), table());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            if (cluster != null) {
                cluster.close();
            }
        }
        return List.copyOf(results);
    }

    private static String topic(long seed) {
        return "seed-" + seed;
    }

    private Result one(TestCluster cluster, long seed) {
        FaultPlan plan = FaultPlan.of(seed, lengthMs, kinds);
        String topic = topic(seed);
        Nemesis nemesis = new Nemesis(cluster, topic);
        try {
            FaultRun.Report report = FaultRun.withQueue(cluster, topic, clients -> nemesis.carryOut(plan, clients));
            return new Result(seed, nemesis.done(), report.withProblems(nemesis.problems()), nemesis.longestPause());
        } catch (AssertionError e) {
            List<String> problems = new ArrayList<>(nemesis.problems());
            problems.add(String.valueOf(e.getMessage()));
            return new Result(seed, nemesis.done(), FaultRun.Report.failed(topic, problems), Duration.ZERO);
        }
    }

    private void write(Result result) throws IOException {
        ObjectNode json = Rest.JSON.createObjectNode();
        FaultRun.Report report = result.report();
        json.put("seed", result.seed());
        result.faults().forEach(json.putArray("faults")::add);
        json.put("records", report.records())
                .put("acknowledged", report.acked())
                .put("refused", report.refused())
                .put("unknown", report.unknown())
                .put("pauseMs", result.pause().toMillis())
                .put("servedAfterMs", report.servedAfterMs())
                .put("inSyncAfterMs", report.inSyncAfterMs());
        report.longestGapMs().forEach(json.putObject("longestGapMs")::put);
        report.problems().forEach(json.putArray("problems")::add);
        Files.writeString(
                folder.resolve("report.jsonl"),
                Rest.text(json) + "\n",
                java.nio.file.StandardOpenOption.CREATE,
                java.nio.file.StandardOpenOption.APPEND);
    }

    private static String row(Result result) {
        FaultRun.Report report = result.report();
        return String.format(
                Locale.ROOT,
                "%-12d %8d %8d %8d %8d %9d %9d %9d  %-10s %s",
                result.seed(),
                report.records(),
                report.acked(),
                report.refused(),
                report.unknown(),
                report.worstGapMs(),
                report.servedAfterMs(),
                report.inSyncAfterMs(),
                report.problems().isEmpty() ? "clean" : "PROBLEM",
                String.join("; ", result.faults())
                        + (report.problems().isEmpty() ? "" : "\n  " + String.join("\n  ", report.problems())));
    }

    /** The results so far as text. */
    public String table() {
        StringBuilder table = new StringBuilder(String.format(
                Locale.ROOT,
                "%-12s %8s %8s %8s %8s %9s %9s %9s  %-10s %s%n",
                "seed",
                "records",
                "acked",
                "refused",
                "unknown",
                "gap ms",
                "served ms",
                "sync ms",
                "verdict",
                "faults"));
        results.forEach(result -> table.append(row(result)).append('\n'));
        long bad = results.stream()
                .filter(result -> !result.report().problems().isEmpty())
                .count();
        return table.append(results.size() + " seeds, " + bad + " with problems\n")
                .toString();
    }
}
