package io.jofka.node.queues.machine;

import io.jofka.node.scenario.Scenarios;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

final class QueueScenariosTest {
    @TestFactory
    Stream<DynamicTest> theQueueDoesWhatTheScenariosTell() throws IOException {
        return Scenarios.in("queue", QueueStage::new);
    }
}
