package io.jofka.runner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What a job has produced.
 *
 * @param cpu the processor time of its JVM and of the programs that it has started
 * @param log the file with everything that it has printed
 */
record ClassResult(
        Job job, List<TestResult> tests, Duration time, Duration cpu, int nodeProcesses, int embeddedNodes, Path log) {
    List<TestResult> with(TestResult.Outcome outcome) {
        return tests.stream().filter(test -> test.outcome() == outcome).toList();
    }

    ClassResult withFailure(String reason) {
        List<TestResult> all = new ArrayList<>(tests);
        all.add(new TestResult(TestResult.Outcome.FAILED, "", 0, reason));
        return new ClassResult(job, List.copyOf(all), time, cpu, nodeProcesses, embeddedNodes, log);
    }

    double cpuSeconds() {
        return cpu.toMillis() / 1000.0;
    }

    boolean hasFailed() {
        return !with(TestResult.Outcome.FAILED).isEmpty();
    }

    /** Whether any of its tests was selected. */
    boolean hasRun() {
        return with(TestResult.Outcome.OMITTED).size() < tests.size();
    }
}
