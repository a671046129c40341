package io.jofka.runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.runner.Job.Kind;
import io.jofka.runner.TestResult.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CostsTest {
    private static final String HEADER = "module\tclass\tcpu seconds\tnode processes\tpaths\n";

    private final SampleCheckout checkout;

    CostsTest(@TempDir Path root) {
        checkout = new SampleCheckout(root);
    }

    private Costs costs(String... rows) {
        checkout.write(Costs.FILE, HEADER + String.join("\n", rows));
        return Costs.read(checkout.project());
    }

    private Job job(String name, Kind kind) {
        return new Job(new TestClass(checkout.project().named("api"), name), kind, "", List.of());
    }

    private ClassResult result(String name, Outcome outcome, int cpuSeconds, int processes) {
        checkout.test(name, "", "");
        List<TestResult> tests = List.of(new TestResult(outcome, "method", 0, ""));
        return new ClassResult(
                job(name, Kind.BLACK_BOX),
                tests,
                Duration.ZERO,
                Duration.ofSeconds(cpuSeconds),
                processes,
                0,
                Path.of("log"));
    }

    private static List<String> failures(ClassResult result) {
        return result.with(Outcome.FAILED).stream().map(TestResult::detail).toList();
    }

    @Test
    void aBlackBoxClassNeedsARowThatAllowsItsProcesses() {
        Costs costs = costs("api\tNodeIT\t1.0\t2");
        assertThat(failures(costs.check(result("NodeIT", Outcome.PASSED, 100, 2))), empty());
        assertThat(
                failures(costs.check(result("NodeIT", Outcome.PASSED, 1, 3))),
                contains(containsString("started 3 node processes, but tests/costs.tsv allows 2")));
        assertThat(
                failures(costs.check(result("NewIT", Outcome.PASSED, 1, 0))), contains(containsString("has no row")));
        assertThat(failures(costs.check(result("ScaleIT", Outcome.OMITTED, 0, 0))), empty());
        assertThat(failures(costs.check(result("NewTest", Outcome.PASSED, 1, 0))), empty());
        assertThat(
                failures(costs.check(result("NewTest", Outcome.PASSED, 1, 1))), contains(containsString("has no row")));
    }

    @Test
    void aClassThatReturnsToCiNeedsItsCosts() {
        Costs costs = costs("api\tLongIT\t0.0\t0\tdeploy/");
        assertThat(failures(costs.check(result("LongIT", Outcome.OMITTED, 0, 0))), empty());
        assertThat(
                failures(costs.check(result("LongIT", Outcome.PASSED, 1, 0))),
                contains(containsString("counts it as extended")));
    }

    @Test
    void onASlowMachineOnlyAClassThatIsSlowerThanTheOthersIsNamed() {
        Costs costs = costs("api\tFirstIT\t20\t0", "api\tSecondIT\t20\t0", "api\tGrownIT\t20\t0");
        assertThat(
                costs.comparison(List.of(
                        result("FirstIT", Outcome.PASSED, 60, 0),
                        result("SecondIT", Outcome.PASSED, 50, 0),
                        result("GrownIT", Outcome.PASSED, 130, 0))),
                is("""
                    The median class took 3.00 times the CPU time in tests/costs.tsv.
                    GrownIT took 130.0 CPU seconds, more than twice the 60.0 that its row means on this machine.
                    """));
    }

    @Test
    void anUpdateKeepsPathsAndTheRowsOfClassesThatDidNotPass() {
        checkout.test("OtherIT", "", "");
        costs("api\tDeletedIT\t1\t1", "api\tFailedIT\t2\t2", "api\tMovedIT\t3\t3\ta/ b", "api\tOtherIT\t4\t4")
                .update(List.of(
                        result("FailedIT", Outcome.FAILED, 9, 9),
                        result("MovedIT", Outcome.OMITTED, 1, 0),
                        result("NewIT", Outcome.PASSED, 5, 1),
                        result("ScaleIT", Outcome.OMITTED, 1, 0)));
        assertThat(TextFiles.read(checkout.root().resolve(Costs.FILE)), is(HEADER + """
            api\tFailedIT\t2.0\t2
            api\tMovedIT\t0.0\t0\ta/ b
            api\tNewIT\t5.0\t1
            api\tOtherIT\t4.0\t4
            """));
    }

    @Test
    void aMalformedOrRepeatedRowIsRejected() {
        assertThrows(RunFailure.class, () -> costs("api\tNodeIT\t-1\t0"));
        assertThrows(RunFailure.class, () -> costs("api\tNodeIT\t1\t0", "api\tNodeIT\t2\t0"));
    }

    @Test
    void unitTestsRunDuringThePreparationAndThenTheCostliestClassStarts() {
        Job first = job("CachesIT", Kind.FIRST);
        Job unit = job("UnitTest", Kind.UNIT);
        Job cheap = job("CheapIT", Kind.BLACK_BOX);
        Job costly = job("CostlyIT", Kind.BLACK_BOX);
        JobQueue queue = new JobQueue(costs("api\tCheapIT\t1\t0", "api\tCostlyIT\t9\t0")
                .costliestFirst(List.of(cheap, costly, unit, job("OtherTest", Kind.UNIT), first)));
        assertThat(queue.next(1, null), is(Optional.of(unit)));
        assertThat(queue.next(0, null), is(Optional.of(first)));
        assertThat(queue.next(0, first), is(Optional.of(costly)));
        assertThat(queue.next(1, unit), is(Optional.of(cheap)));
    }
}
