package io.jofka.node.partition;

import io.jofka.node.scenario.Scenarios;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

final class LeaderScenariosTest {
    @TestFactory
    Stream<DynamicTest> theLeaderDoesWhatTheScenariosTell() throws IOException {
        return Scenarios.in("partition", LeaderStage::new);
    }
}
