package io.jofka.runner;

import io.jofka.runner.TestResult.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Selects, builds, runs and reports. Exit codes: 0 if all tests passed, 1 if one failed, 2 if they could not run. */
public final class Main {
    /** The harness divides the ports among at most this many JVMs. */
    private static final int MAX_LANES = 6;

    private final Project project;
    private final Options options;
    private final Git git;

    private Main(Path root, Options options) {
        this.project = Project.read(root);
        this.options = options;
        this.git = new Git(root);
    }

    public static void main(String[] args) {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        if (List.of(args).contains("--help")) {
            System.out.println(Options.USAGE);
            return;
        }
        try {
            // starts the clock
            var _ = Progress.elapsed();
            System.exit(new Main(Path.of("").toAbsolutePath(), Options.parse(List.of(args))).run() ? 0 : 1);
        } catch (RunFailure e) {
            System.err.println("jofka: " + e.getMessage());
            System.exit(2);
        }
    }

    private boolean run() {
        Selection selection = new Selection(project, options, git);
        if (selection.modules().isEmpty()) {
            System.out.println("No file has changed.");
            return true;
        }
        int lanes = lanes();
        Duration timeout = options.timeout(System.getenv("TEST_MINUTES"));
        Costs costs = Costs.read(project);
        long seedsBase = options.positiveNumber("seeds.base").orElseGet(git::seedsBase);
        TextFiles.list(project.results()).forEach(TextFiles::delete);
        build(selection.modules());
        if (options.flag("skipTests")) {
            Progress.print("built, without running tests");
            return true;
        }
        List<Job> jobs = costs.costliestFirst(selection.jobs());
        Map<String, String> properties = new LinkedHashMap<>(options.properties());
        properties.put("seeds.base", Long.toString(seedsBase));
        Suite forSeeds = options.suite() == Suite.QUICK && !options.tests().isEmpty() ? Suite.CI : options.suite();
        properties.putIfAbsent("seeds.percent", Integer.toString(forSeeds.seedsPercent()));
        if (options.suite() == Suite.ALL) {
            // a release must not pass with a part of its tests
            properties.putIfAbsent("tools.required", "true");
        }
        Map<String, String> repeated = new LinkedHashMap<>(properties);
        repeated.keySet().removeAll(List.of("costs", "lanes", "console.required"));
        WorkerCommand command = prepareWorkers(jobs, properties);
        Progress.print("testing " + jobs.size() + " classes");
        List<NpmTests> packages = options.tests().isEmpty() && options.suite() != Suite.EXTENDED
                ? NpmTests.of(project, selection.modules())
                : List.of();
        CompletableFuture<List<NpmTests>> failing = CompletableFuture.supplyAsync(
                () -> packages.stream().filter(tests -> !tests.run()).toList(), task -> new Thread(task).start());
        Report report = new Report(project, repeated, jobs.size());
        boolean checksCosts = options.measuresCosts() && !options.updatesCosts();
        new TestRun(command, timeout, result -> report.add(checksCosts ? costs.check(result) : result))
                .run(jobs, lanes);
        List<NpmTests> failed = failing.join();
        if (packages.isEmpty()
                && report.count(Outcome.PASSED) + report.count(Outcome.FAILED) + report.count(Outcome.SKIPPED) == 0) {
            throw new RunFailure(
                    "no test was selected; check the names of methods, and see tests/README.md for the tags");
        }
        System.out.print("\n" + report.costs());
        if (options.updatesCosts()) {
            costs.update(report.results());
        } else if (checksCosts) {
            System.out.print(costs.comparison(report.results()));
        }
        if (options.coverage()) {
            System.out.println("Coverage: " + new Coverage(project).report(selection.modules()));
        }
        return summarize(report, failed);
    }

    /** Builds what these jobs need besides their classes. */
    private WorkerCommand prepareWorkers(List<Job> jobs, Map<String, String> given) {
        Map<String, String> properties = new LinkedHashMap<>(given);
        if (!given.containsKey("release.dir") && jobs.stream().anyMatch(job -> job.kind() == Job.Kind.RELEASE)) {
            Progress.print("building a release");
            LoggedCommand.require(List.of(project.root().resolve("jofka").toString(), "release"), project, "release");
            properties.put("release.dir", "target/release");
        }
        boolean hasBlackBox = jobs.stream().anyMatch(job -> job.testClass().isBlackBox());
        return new WorkerCommand(
                project,
                properties,
                options.coverage() ? List.of(new Coverage(project).prepare()) : List.of(),
                hasBlackBox ? NativeLibraries.build(project) : Map.of());
    }

    private int lanes() {
        long lanes = options.positiveNumber("lanes")
                .orElse(Math.min(MAX_LANES, Runtime.getRuntime().availableProcessors() + 1L));
        if (lanes > MAX_LANES) {
            throw new RunFailure("-Dlanes must be at most " + MAX_LANES);
        }
        return (int) lanes;
    }

    private void build(List<MavenModule> modules) {
        Build build = new Build(project, options.properties());
        Consumer<List<MavenModule>> compile = options.suite().hasLinters() ? build::lint : build::update;
        if (options.suite() == Suite.QUICK || options.flag("skipTests") || !modules.contains(project.named("tests"))) {
            compile.accept(modules);
        } else {
            CompletableFuture<Void> programs =
                    CompletableFuture.runAsync(() -> prepare("programs"), task -> new Thread(task).start());
            compile.accept(modules);
            // two Mavens must not download into one repository at the same time
            prepare("jars");
            try {
                programs.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RunFailure failure ? failure : e;
            }
        }
    }

    private void prepare(String part) {
        List<String> command = List.of(project.root().resolve("tests/prepare").toString(), part);
        LoggedCommand.require(command, project, "prepare-" + part)
                .lines()
                .filter(line -> line.contains("not installed"))
                .forEach(Progress::print);
    }

    private boolean summarize(Report report, List<NpmTests> failed) {
        System.out.print(report.skipped() + report.failures());
        List<String> commands = new ArrayList<>(report.repeatCommands());
        for (NpmTests tests : failed) {
            System.out.print(tests.failure());
            commands.add("./jofka test " + tests.module().name());
        }
        Duration took = Progress.elapsed();
        System.out.printf(
                "%nThe tests %s after %d min %d s: %d passed, %d failed, %d skipped.%n",
                commands.isEmpty() ? "passed" : "failed",
                took.toMinutes(),
                took.toSecondsPart(),
                report.count(Outcome.PASSED),
                report.count(Outcome.FAILED) + failed.size(),
                report.count(Outcome.SKIPPED));
        if (!commands.isEmpty()) {
            System.out.println("To repeat each failure:");
            commands.forEach(command -> System.out.println("  " + command));
        }
        return commands.isEmpty();
    }
}
