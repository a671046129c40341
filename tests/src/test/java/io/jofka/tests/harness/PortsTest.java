package io.jofka.tests.harness;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;

import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PortsTest {
    @Test
    void aJvmThatRunsManyTestsReusesOnlyItsOldPorts() {
        List<Integer> firsts =
                Stream.generate(() -> Ports.pairsTenApart(5)).limit(400).toList();

        firsts.stream()
                .gather(Gatherers.windowSliding(50))
                .forEach(recent -> assertThat(Set.copyOf(recent), hasSize(50)));
    }
}
