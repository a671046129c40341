package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;

import io.jofka.tests.faults.FaultBench;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The fault bench: {@code -Dseeds=} seeds from {@code -Dseed=} on, each with {@code -Dseconds=} of faults; {@code
 * -Dfaults=kill,pause} chooses kinds. By default it runs one seed, always the same.
 */
@Tag("cluster")
@Tag("paired")
class FaultBenchIT {
    /** Its plan has faults of processes, of the network, of disks, of files and of the power. */
    private static final long SEED = 2;

    @Test
    void noSeedHasAnAnomaly() {
        int count = Integer.getInteger("seeds", 1);
        long given = Long.getLong("seed", 0);
        long first = given != 0 ? given : SEED;
        Set<String> kinds = Arrays.stream(System.getProperty("faults", "").split(",", -1))
                .filter(kind -> !kind.isEmpty())
                .collect(Collectors.toSet());
        FaultBench bench = new FaultBench(1_000 * Integer.getInteger("seconds", 40), kinds);
        List<FaultBench.Result> bad = bench.run(first, count).stream()
                .filter(result -> !result.report().problems().isEmpty())
                .toList();
        System.out.println(bench.table());
        assertThat(bench.table(), bad, empty());
    }
}
