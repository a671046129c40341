package io.jofka.runner;

import io.jofka.runner.TestResult.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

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
        Duration timeout = timeout();
        long seedsBase = options.positiveNumber("seeds.base").orElseGet(git::seedsBase);
        TextFiles.list(project.results()).forEach(TextFiles::delete);
        build(selection.modules());
        if (options.flag("skipTests")) {
            Progress.print("built, without running tests");
            return true;
        }
        List<Job> jobs = selection.jobs(TestClass::tags, seedsBase);
        selection
                .share(selection.shares(TestClass::tags), seedsBase)
                .ifPresent(share ->
                        Progress.print("This run has " + share + " of the rotating tests; " + "./jofka test --ci -D"
                                + share.replace('-', '=') + " -Dseeds.base=" + seedsBase + " repeats it"));
        Map<String, String> properties = new LinkedHashMap<>(options.properties());
        properties.put("seeds.base", Long.toString(seedsBase));
        Suite forSeeds = options.suite() == Suite.QUICK && !options.tests().isEmpty() ? Suite.CI : options.suite();
        properties.putIfAbsent("seeds.percent", Integer.toString(forSeeds.seedsPercent()));
        Progress.print("testing " + jobs.size() + " classes");
        boolean hasConsole =
                options.tests().isEmpty() && selection.modules().contains(project.named(ConsoleTests.MODULE));
        CompletableFuture<Boolean> console = CompletableFuture.supplyAsync(
                () -> !hasConsole || ConsoleTests.run(project), task -> new Thread(task).start());
        Map<String, String> repeated = new LinkedHashMap<>(properties);
        repeated.keySet().removeAll(List.of("share", "lanes", "console.required"));
        Report report = new Report(project, repeated, jobs.size());
        boolean hasBlackBox = jobs.stream().anyMatch(job -> job.testClass().isBlackBox());
        Map<String, String> environment = hasBlackBox ? NativeLibraries.build(project) : Map.of();
        new TestRun(new WorkerCommand(project, properties, environment), timeout, report::add).run(jobs, lanes);
        boolean hasConsolePassed = console.join();
        if (!hasConsole
                && report.count(Outcome.PASSED) + report.count(Outcome.FAILED) + report.count(Outcome.SKIPPED) == 0) {
            throw new RunFailure(
                    "no test was selected; check the names of methods, and see tests/README.md for the tags");
        }
        return summarize(report, hasConsolePassed);
    }

    private int lanes() {
        long lanes = options.positiveNumber("lanes")
                .orElse(Math.min(MAX_LANES, Runtime.getRuntime().availableProcessors() + 1L));
        if (lanes > MAX_LANES) {
            throw new RunFailure("-Dlanes must be at most " + MAX_LANES);
        }
        return (int) lanes;
    }

    private static Duration timeout() {
        String minutes = Objects.requireNonNullElse(System.getenv("TEST_MINUTES"), "20");
        if (!minutes.matches("[1-9][0-9]{0,5}")) {
            throw new RunFailure("TEST_MINUTES must be a positive number, not '" + minutes + "'");
        }
        return Duration.ofMinutes(Long.parseLong(minutes));
    }

    private void build(List<MavenModule> modules) {
        Build build = new Build(project, options.properties());
        if (options.suite() == Suite.QUICK) {
            build.update(modules);
        } else if (options.flag("skipTests") || !modules.contains(project.named("tests"))) {
            build.lint(modules);
        } else {
            CompletableFuture<Void> programs =
                    CompletableFuture.runAsync(() -> prepare("programs"), task -> new Thread(task).start());
            build.lint(modules);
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
        Path log = project.results().resolve("prepare-" + part + ".log");
        List<String> command = List.of(project.root().resolve("tests/prepare").toString(), part);
        if (LoggedCommand.run(command, project.root(), log, _ -> {}) != 0) {
            throw new RunFailure("tests/prepare " + part + " failed:\n" + TextFiles.read(log));
        }
        TextFiles.read(log)
                .lines()
                .filter(line -> line.contains("not installed"))
                .forEach(Progress::print);
    }

    private boolean summarize(Report report, boolean hasConsolePassed) {
        System.out.print("\n" + report.costs() + report.skipped() + report.failures());
        List<String> commands = new ArrayList<>(report.repeatCommands());
        if (!hasConsolePassed) {
            System.out.print(ConsoleTests.failure(project));
            commands.add("./jofka test " + ConsoleTests.MODULE);
        }
        Duration took = Progress.elapsed();
        System.out.printf(
                "%nThe tests %s after %d min %d s: %d passed, %d failed, %d skipped.%n",
                commands.isEmpty() ? "passed" : "failed",
                took.toMinutes(),
                took.toSecondsPart(),
                report.count(Outcome.PASSED),
                report.count(Outcome.FAILED) + (hasConsolePassed ? 0 : 1),
                report.count(Outcome.SKIPPED));
        if (!commands.isEmpty()) {
            System.out.println("To repeat each failure:");
            commands.forEach(command -> System.out.println("  " + command));
        }
        return commands.isEmpty();
    }
}
