package io.jofka.runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.runner.TestResult.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real workers on the tests of a sample checkout. */
@Tag("slow")
class TestRunTest {
    private static final Duration NO_TIMEOUT = Duration.ofMinutes(10);

    private final SampleCheckout checkout;
    private final List<String> passed = new ArrayList<>();

    TestRunTest(@TempDir Path root) {
        checkout = new SampleCheckout(root);
    }

    private List<Job> jobs(String... arguments) {
        return checkout.select(arguments).jobs();
    }

    private Report run(List<Job> jobs, Duration timeout) {
        passed.clear();
        Report report = new Report(checkout.project(), Map.of("seeds.base", "5"), jobs.size());
        Map<String, String> environment = NativeLibraries.build(checkout.project());
        new TestRun(new WorkerCommand(checkout.project(), Map.of(), List.of(), environment), timeout, result -> {
                    report.add(result);
                    result.with(Outcome.PASSED).forEach(test -> passed.add(test.method()));
                })
                .run(jobs, 1);
        return report;
    }

    @Test
    void everyFailureIsReportedWithTheCommandThatRepeatsIt() {
        checkout.test(
                "AssertsTest", "", "@Test void fails() { Assertions.fail(\"wrong sum\"); } @Test void passes() {}");
        checkout.test(
                "BeforeTest",
                "",
                "@BeforeAll static void up() { throw new Error(\"no disk\"); } @Test void never() {}");
        checkout.test("ExitsTest", "", "@Test void exits() { System.exit(0); }");
        checkout.test("LaterSim", "", "@Test void seeds() { Assertions.fail(\"failed with -Dseed=77 (all: [77])\"); }");
        checkout.test("NoisyTest", "", "@Test void prints() { System.out.print(\"no end of line\"); }");
        checkout.compile();

        Report report = run(jobs(), NO_TIMEOUT);

        assertThat(passed, contains("passes", "prints"));
        assertThat(
                report.repeatCommands(),
                contains(
                        "./jofka test api -Dtest=AssertsTest#fails -Dseeds.base=5",
                        "./jofka test api -Dtest=BeforeTest -Dseeds.base=5",
                        "./jofka test api -Dtest=ExitsTest -Dseeds.base=5",
                        "./jofka test api -Dtest=LaterSim#seeds -Dseed=77"));
        assertThat(
                report.failures(),
                allOf(containsString("wrong sum"), containsString("no disk"), containsString("exit code 0")));
        assertThat(run(jobs("api", "-Dtest=AssertsTest#fails"), NO_TIMEOUT).count(Outcome.FAILED), is(1L));
        assertThat(passed, empty());
    }

    @Test
    void onlyBlackBoxTestsPreloadTheNativeLibraries() {
        checkout.script("tests/native/build", "echo libm.so.6");
        String preloaded = "\"libm.so.6\".equals(System.getenv(\"LD_PRELOAD\"))";
        checkout.test("UnitTest", "", "@Test void unit() { Assertions.assertFalse(" + preloaded + "); }");
        checkout.test("NodeIT", "", "@Test void node() { Assertions.assertTrue(" + preloaded + "); }");
        checkout.compile();
        run(jobs("--ci"), NO_TIMEOUT);
        assertThat(passed, containsInAnyOrder("unit", "node"));
    }

    @Test
    void aClassThatHangsFails() {
        checkout.test("HangsTest", "", "@Test void hangs() throws Exception { Thread.currentThread().join(); }");
        checkout.compile();
        assertThat(run(jobs(), Duration.ofSeconds(1)).failures(), containsString("has not ended within 1 s"));
    }

    @Test
    void eachCommandRunsTheTestsOfItsTags() {
        checkout.test("UnitTest", "", "@Test void unit() {} @Test @Tag(\"slow\") void slow() {}");
        checkout.test("LongIT", "@Tag(\"cluster\") @Tag(\"extended\")", "@Test void first() {}");
        checkout.test("PackageIT", "@Tag(\"release\")", "@Test void release() {}");
        checkout.test("NodeIT", "", """
            @Test @Tag("quick") void quick() {}
            @Test void always() {}
            @Test @Tag("extended") void second() {}
            @Test @Tag("scale") void onDemand() {}""");
        checkout.compile();

        run(jobs(), NO_TIMEOUT);
        assertThat(passed, containsInAnyOrder("unit", "quick"));
        run(jobs("--ci"), NO_TIMEOUT);
        assertThat(passed, containsInAnyOrder("unit", "slow", "quick", "always"));
        run(jobs("--extended"), NO_TIMEOUT);
        assertThat(passed, containsInAnyOrder("first", "second"));
        run(jobs("--all"), NO_TIMEOUT);
        assertThat(passed, containsInAnyOrder("unit", "slow", "quick", "always", "first", "second", "release"));
        run(jobs("-Dtest=NodeIT"), NO_TIMEOUT);
        assertThat(passed, containsInAnyOrder("quick", "always", "second"));
        run(jobs("-Dtest=NodeIT", "-Dcosts=update"), NO_TIMEOUT);
        assertThat(passed, containsInAnyOrder("quick", "always"));
    }

    @Test
    void processesAreCountedWhetherTheHarnessOrALauncherStartsThem() {
        checkout.test("NodeIT", "", """
            @Test void starts() throws Exception {
                System.out.println("Starting the node process one");
                var launched = java.nio.file.Path.of(System.getProperty("launched.nodes"));
                java.nio.file.Files.createFile(java.nio.file.Files.createDirectories(launched).resolve("4711"));
            }""");
        checkout.test("OtherIT", "", "@Test void startsNone() {}");
        checkout.compile();
        assertThat(
                run(jobs("--ci"), NO_TIMEOUT).results().stream()
                        .map(ClassResult::nodeProcesses)
                        .toList(),
                contains(2, 0));
    }

    @Test
    void aNameThatSelectsNothingIsRejected() {
        checkout.test("UnitTest", "", "@Test void unit() {}");
        checkout.compile();
        assertThat(
                assertThrows(RunFailure.class, () -> jobs("-Dtest=UnitTest,Missing"))
                        .getMessage(),
                is("there is no test class 'Missing'"));
        assertThat(
                assertThrows(RunFailure.class, () -> jobs("gruops")).getMessage(),
                is("there is no module 'gruops'; these exist: api node groups"));
        assertThat(
                run(jobs("-Dtest=UnitTest#unit,UnitTest#missing"), NO_TIMEOUT).failures(),
                containsString("The class has no test with this name."));
    }
}
