package io.jofka.tests.product;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.product.plan.Plan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Plans that cross all features, on real nodes; see tests/whole-product.md. Each plan counts as a test. */
@Tag("cluster")
class WholeProductIT {
    private static final int FIXED_SEEDS = 6;
    private static final int NEW_SEEDS_OF_ALL = 40;

    private final SequencedMap<String, Plan> plans = new LinkedHashMap<>();

    @TestFactory
    Stream<DynamicTest> plansKeepAllRules() {
        assumeTrue(NativeLibraries.arePreloaded(), "needs Linux and a C compiler");
        selectPlans();
        assertThat("the selected plans", plans.keySet(), not(empty()));
        return PlanSearch.run(plans).entrySet().stream()
                .map(result ->
                        dynamicTest(result.getKey(), () -> result.getValue().ifPresent(Assertions::fail)));
    }

    private void selectPlans() {
        assertThat("the option is called -Dplan", System.getProperty("plans") == null);
        List<String> given = Stream.of("seed", "seeds", "plan")
                .filter(option -> System.getProperty(option) != null)
                .toList();
        assertThat("these options exclude each other: " + given, given.size(), lessThan(2));
        long base = Long.getLong("seeds.base", 1);
        if (given.contains("seed")) {
            addRandom(Long.parseLong(System.getProperty("seed")), 1);
        } else if (given.contains("seeds")) {
            addRandom(base, PlanSearch.number("seeds", 0, 1));
        } else if (given.contains("plan")) {
            plans.putAll(PlanFiles.read(System.getProperty("plan")));
        } else {
            plans.putAll(PlanFiles.read(PlanFiles.SAVED));
            // a random plan with two sites costs as much as all saved ones with two
            addRandom(1, FIXED_SEEDS, 1);
            addRandom(base, Integer.getInteger("seeds.percent", 0) == 100 ? NEW_SEEDS_OF_ALL : 0);
        }
    }

    private void addRandom(long first, int count) {
        addRandom(first, count, PlanSearch.number("sites", 0, 0));
    }

    /** @param sites 0 lets the seed decide */
    private void addRandom(long first, int count, int sites) {
        for (long seed = first; seed < first + count; seed++) {
            if (sites == 0) {
                plans.put("-Dseed=" + seed, RandomPlans.of(seed));
            } else {
                plans.put("-Dseed=" + seed + " -Dsites=" + sites, RandomPlans.of(seed, sites));
            }
        }
    }
}
