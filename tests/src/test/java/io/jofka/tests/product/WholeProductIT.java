package io.jofka.tests.product;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.product.actions.Actions;
import io.jofka.tests.product.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans that cross all features, on real nodes; see tests/whole-product.md. */
@Tag("cluster")
class WholeProductIT {
    private static final List<Long> FIXED_SEEDS = List.of(1L, 2L, 3L, 4L, 5L, 6L);
    private static final int NEW_SEEDS_OF_ALL = 40;

    @BeforeAll
    static void needsCrashes() {
        assumeTrue(NativeLibraries.arePreloaded(), "needs Linux and a C compiler");
    }

    private static boolean has(String property) {
        return System.getProperty(property) != null;
    }

    /** All saved plans, or the files of {@code -Dplan}. */
    @Test
    void savedPlansPass() throws IOException {
        if (has("seed") || has("seeds")) {
            return;
        }
        Path given = Folders.root().resolve(System.getProperty("plan", "tests/src/test/resources/plans"));
        SequencedMap<String, Plan> plans = new LinkedHashMap<>();
        try (Stream<Path> files = Files.walk(given)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".plan"))
                    .sorted()
                    .toList()) {
                plans.put(file.getFileName().toString(), Actions.parse(Files.readString(file)));
            }
        }
        PlanSearch.run(plans);
    }

    @Test
    void randomPlansPass() {
        if (has("plan")) {
            return;
        }
        SequencedMap<String, Plan> plans = new LinkedHashMap<>();
        seeds().forEach(seed -> plans.put("-Dseed=" + seed, RandomPlans.of(seed)));
        PlanSearch.run(plans);
    }

    private static List<Long> seeds() {
        if (has("seed")) {
            return List.of(Long.getLong("seed"));
        }
        long first = Long.getLong("seeds.base", 1);
        int count = Integer.getInteger("seeds", Integer.getInteger("seeds.percent", 0) == 100 ? NEW_SEEDS_OF_ALL : 0);
        return Stream.concat(
                        has("seeds") ? Stream.of() : FIXED_SEEDS.stream(),
                        LongStream.range(first, first + count).boxed())
                .toList();
    }
}
