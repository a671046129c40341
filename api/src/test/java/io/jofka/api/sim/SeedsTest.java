package io.jofka.api.sim;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SeedsTest {
    private static final long BASE = 999_999_999_999L;

    /** The seeds of a test that usually has three, and the regression seed 77. */
    private static List<Long> seeds(Map<String, String> options) {
        Properties properties = new Properties();
        properties.putAll(options);
        List<Long> seeds = new ArrayList<>();
        Seeds.of(properties, 3, 77).forEach(seeds::add);
        return seeds;
    }

    private static String failure(Executable test) {
        return String.valueOf(assertThrows(AssertionError.class, test).getMessage());
    }

    @Test
    void aShareOfTheUsualNumberStartsAtTheBase() {
        assertThat(seeds(Map.of()), contains(77L, 1L, 2L, 3L));
        assertThat(seeds(Map.of("seeds.base", "" + BASE, "seeds.percent", "50")), contains(77L, BASE, BASE + 1));
        assertThat(seeds(Map.of("seeds.base", "010", "seeds.percent", "0")), contains(77L, 10L));
    }

    @Test
    void seedsThatAreAskedForReplaceTheRange() {
        assertThat(seeds(Map.of("seeds.base", "5", "seed", "" + BASE)), contains(BASE));
        assertThat(
                seeds(Map.of("seeds.base", "5", "seeds.percent", "2", "first", "8", "seeds", "2")),
                contains(77L, 8L, 9L));
    }

    @Test
    void anOptionThatIsNoNumberIsRejected() {
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> seeds(Map.of("seed", "7x")))
                        .getMessage(),
                is("-Dseed must be a whole number, but is '7x'"));
    }

    @Test
    void aFailureNamesTheOptionThatRepeatsIt() {
        assertThat(
                failure(() -> Seeds.fixed(4).forEach(seed -> assertThat("even", seed % 2 == 1))),
                is("failed with -Dseed=2 (2 of 4 seeds failed: [2, 4]): even"));
    }

    @Test
    void aSearchReplacesPinnedSeedsThatMissAPath() {
        LongFunction<List<Long>> divisors =
                seed -> List.of(2L, 3L, 7L).stream().filter(n -> seed % n == 0).toList();
        List<Long> all = List.of(2L, 3L, 7L);

        new PinnedSeeds(0).reach(all, divisors, 3, 14);
        assertThat(
                failure(() -> new PinnedSeeds(0).reach(all, divisors, 14)),
                is(
                        "The pinned seeds no longer reach [3]. To find new ones, repeat this test with -Dseeds.search=3000."));
        assertThat(failure(() -> new PinnedSeeds(9).reach(all, divisors, 14)), endsWith("Pin these instead: [3, 14]"));
        assertThat(
                failure(() -> new PinnedSeeds(6).reach(all, divisors, 3)),
                endsWith("No seed from 1 to 6 reaches [7]."));
    }

    @Test
    void aPlantedFaultIsFoundOnlyByTheExpectedFailure() {
        LongConsumer run = seed -> assertThat(seed == 2 ? "late" : "lost", seed == 1);

        new PinnedSeeds(0).find("NO_FLUSH", "lost", run, 3);
        assertThat(
                failure(() -> new PinnedSeeds(0).find("NO_FLUSH", "lost", run, 1)),
                startsWith("The pinned seeds no longer reach [the detection of NO_FLUSH as 'lost']."));
        assertThat(failure(() -> new PinnedSeeds(9).find("NO_FLUSH", "lost", run, 2)), endsWith("instead: [3]"));
    }
}
