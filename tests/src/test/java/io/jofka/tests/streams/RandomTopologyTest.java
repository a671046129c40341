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

/** Random topologies in the test driver, whose tasks are slow and crash at random. {@code -Dseeds=} sets their number. */
class RandomTopologyTest {
    @Test
    void resultsAreThoseOfPlainLoops() {
        for (int seed = 1; seed <= Integer.getInteger("seeds", 1_000); seed++) {
            RandomTopology random = new RandomTopology(seed);
            TopologyTest.always(random.topology, seed, test -> {
                Stream.concat(
                                random.inputs.stream().map(event -> Map.entry(random.in, event)),
                                random.sideInputs.stream().map(event -> Map.entry(random.side, event)))
                        .sorted(Comparator.comparingLong(
                                input -> input.getValue().timeMs()))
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
}
