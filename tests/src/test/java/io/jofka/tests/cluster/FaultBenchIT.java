package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.faults.FaultBench;
import io.jofka.tests.harness.TimeGoal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fault bench: random faults of processes, the network, disks, files and the power. */
@Tag("cluster")
@Tag("extended")
class FaultBenchIT {
    private static final int SECONDS = 40;
    private static final long MAX_PAUSE_MS = 10_000;

    /** Its plan has faults of processes, of the network, of disks, of files and of the power. */
    private static final long REGRESSION_SEED = 2;

    /**
     * Runs {@code -Dseeds=} seeds from {@code -Dseed=} on, each with {@code -Dseconds=} of faults; {@code
     * -Dfaults=kill,pause} chooses kinds. By default it runs one seed, which changes with the sources.
     */
    @Test
    void noSeedHasAnAnomaly() {
        int seconds = Integer.getInteger("seconds", SECONDS);
        String faults = System.getProperty("faults", "");
        FaultBench bench = bench(seconds, faults);
        long given = Long.getLong("seed", 0);
        long first = given != 0 ? given : bench.seedWithFailingDisk(Long.getLong("seeds.base", 1));
        String options =
                (seconds == SECONDS ? "" : " -Dseconds=" + seconds) + (faults.isEmpty() ? "" : " -Dfaults=" + faults);
        run(bench, first, Integer.getInteger("seeds", 1), options);
    }

    @Test
    void theRegressionSeedHasNoAnomaly() {
        run(bench(SECONDS, ""), REGRESSION_SEED, 1, "");
    }

    private static FaultBench bench(int seconds, String faults) {
        Set<String> kinds = Arrays.stream(faults.split(",", -1))
                .filter(kind -> !kind.isEmpty())
                .collect(Collectors.toSet());
        return new FaultBench(1_000 * seconds, kinds);
    }

    private static void run(FaultBench bench, long first, int count, String options) {
        List<FaultBench.Result> results = bench.run(first, count);
        List<String> failed = results.stream()
                .filter(result -> !result.report().problems().isEmpty())
                .map(result -> "-Dseed=" + result.seed() + options)
                .toList();
        System.out.println(bench.table());
        assertThat("repeat with " + String.join(" or ", failed) + "\n" + bench.table(), failed, empty());
        results.forEach(result -> TimeGoal.report(
                "longest pause with -Dseed=" + result.seed(), result.pause().toMillis(), MAX_PAUSE_MS));
        assumeTrue(bench.hasDiskFaults(), "no C compiler: disk faults and power failures were left out");
    }
}
