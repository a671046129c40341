package io.jofka.tests.product;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.product.actions.Actions;
import io.jofka.tests.product.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans that cross all features, on real nodes; see tests/whole-product.md. */
@Tag("cluster")
class WholeProductIT {
    private static final String SAVED = "tests/src/test/resources/plans";
    private static final int FIXED_SEEDS = 6;
    private static final int NEW_SEEDS_OF_ALL = 40;

    private final SequencedMap<String, Plan> plans = new LinkedHashMap<>();

    @Test
    void plansKeepAllRules() throws IOException {
        assumeTrue(NativeLibraries.arePreloaded(), "needs Linux and a C compiler");
        long base = Long.getLong("seeds.base", 1);
        if (System.getProperty("seed") != null) {
            addRandom(Long.parseLong(System.getProperty("seed")), 1);
        } else if (System.getProperty("plan") != null) {
            addSaved(System.getProperty("plan"));
        } else if (System.getProperty("seeds") != null) {
            addRandom(base, Integer.parseInt(System.getProperty("seeds")));
        } else {
            addSaved(SAVED);
            addRandom(1, FIXED_SEEDS);
            addRandom(base, Integer.getInteger("seeds.percent", 0) == 100 ? NEW_SEEDS_OF_ALL : 0);
        }
        assertThat("the selected plans", plans.keySet(), not(empty()));
        PlanSearch.run(plans);
    }

    private void addSaved(String path) throws IOException {
        try (Stream<Path> files = Files.walk(Folders.root().resolve(path))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".plan"))
                    .sorted()
                    .toList()) {
                plans.put(file.getFileName().toString(), Actions.parse(Files.readString(file)));
            }
        }
    }

    private void addRandom(long first, int count) {
        LongStream.range(first, first + count).forEach(seed -> plans.put("-Dseed=" + seed, RandomPlans.of(seed)));
    }
}
