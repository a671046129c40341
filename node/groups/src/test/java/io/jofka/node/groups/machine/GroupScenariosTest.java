package io.jofka.node.groups.machine;

import io.jofka.node.scenario.Scenarios;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

final class GroupScenariosTest {
    @TestFactory
    Stream<DynamicTest> theCoordinatorDoesWhatTheScenariosTell() throws IOException {
        return Scenarios.in("group", () -> new GroupStage(GroupWorld.Observer.NONE));
    }
}
