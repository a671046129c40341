package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.streams.test.TopologyTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Random topologies in the test driver, whose tasks are slow and crash at random. The options are those of the simulations,
 * but {@code -Dseed=0} means no particular seed, as in all tests of this module.
 */
class RandomTopologyTest {
    @Test
    void resultsAreThoseOfPlainLoops() {
        long only = Long.getLong("seed", 0);
        long first = only != 0 ? only : Long.getLong("first", Long.getLong("seeds.base", 1));
        long count =
                only != 0 ? 1 : Long.getLong("seeds", Math.max(1, 1_000 * Long.getLong("seeds.percent", 100) / 100));
        for (long seed = first; seed < first + count; seed++) {
            try {
                check(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("failed with -Dseed=" + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static void check(long seed) {
        RandomTopology random = new RandomTopology(seed);
        TopologyTest.always(random.topology, Math.floorMod(seed, Integer.MAX_VALUE), test -> {
            Stream.concat(
                            random.inputs.stream().map(event -> Map.entry(random.in, event)),
                            random.sideInputs.stream().map(event -> Map.entry(random.side, event)))
                    .sorted(Comparator.comparingLong(input -> input.getValue().timeMs()))
                    .forEach(input -> test.at(
                                    Instant.ofEpochMilli(input.getValue().timeMs()))
                            .send(
                                    input.getKey(),
                                    input.getValue().key(),
                                    input.getValue().value()));
            test.advance(Duration.ofHours(1));
            assertThat(
                    random.steps.toString(),
                    test.errors().stream()
                            .map(error -> error.header("jofka-step") + ": " + error.header("jofka-text"))
                            .toList(),
                    empty());
            assertThat(
                    random.steps.toString(),
                    test.values(random.out).stream().sorted().toList(),
                    is(random.expected()));
        });
    }
}
