package io.jofka.runner;

import io.jofka.runner.TestResult.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints the progress of a run and its summary, and writes {@code tests.tsv} and {@code classes.tsv}. Thread-safe. */
final class Report {
    private static final Pattern SEED = Pattern.compile("-Dseed=(-?\\d+)");
    private static final Duration NOTABLE = Duration.ofSeconds(5);
    private static final int COSTLIEST = 15;
    private static final int DETAIL_LINES = 30;
    private static final String ROW = "%8s %8s %10s %9s  %s\n";

    private final Project project;
    private final Map<String, String> properties;
    private final int jobs;
    private final List<ClassResult> results = new ArrayList<>();

    /** @param properties what a command must set to repeat a test of this run */
    Report(Project project, Map<String, String> properties, int jobs) {
        this.project = project;
        this.properties = properties;
        this.jobs = jobs;
        TextFiles.write(project.results().resolve("tests.tsv"), "class\tmethod\toutcome\tmilliseconds\n");
        TextFiles.write(
                project.results().resolve("classes.tsv"),
                "module\tclass\tkind\tseconds\tcpu seconds\tnode processes\tembedded nodes\n");
    }

    synchronized void add(ClassResult result) {
        results.add(result);
        Job job = result.job();
        for (TestResult test : result.tests()) {
            append(
                    "tests.tsv",
                    job.testClass().name(),
                    test.method(),
                    test.outcome().word(),
                    test.millis());
        }
        if (!result.hasRun()) {
            return;
        }
        append(
                "classes.tsv",
                job.module().name(),
                job.testClass().simpleName(),
                job.kind(),
                seconds(result.time()),
                seconds(result.cpu()),
                result.nodeProcesses(),
                result.embeddedNodes());
        if (result.hasFailed()
                || job.testClass().isBlackBox()
                || result.time().compareTo(NOTABLE) > 0
                || results.size() % 25 == 0) {
            Progress.print(String.format(
                    Locale.ROOT,
                    "[%d/%d] %s %s (%s), %s s",
                    results.size(),
                    jobs,
                    result.hasFailed() ? "FAILED" : "ok",
                    job.testClass().simpleName(),
                    job.module().name(),
                    seconds(result.time())));
        }
    }

    private void append(String table, Object... cells) {
        String line = List.of(cells).stream().map(String::valueOf).collect(Collectors.joining("\t", "", "\n"));
        try {
            Files.writeString(project.results().resolve(table), line, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1000.0);
    }

    synchronized List<ClassResult> results() {
        return List.copyOf(results);
    }

    synchronized long count(Outcome outcome) {
        return results.stream().mapToLong(result -> result.with(outcome).size()).sum();
    }

    /** The costliest classes, and the sum for each kind of test. */
    synchronized String costs() {
        List<ClassResult> run = results.stream().filter(ClassResult::hasRun).toList();
        StringBuilder table = new StringBuilder(ROW.formatted("seconds", "CPU s", "processes", "embedded", ""));
        run.stream()
                .sorted(Comparator.comparing(ClassResult::cpu).reversed())
                .limit(COSTLIEST)
                .forEach(result -> table.append(
                        row(List.of(result), result.job().testClass().simpleName())));
        for (Job.Kind kind : Job.Kind.values()) {
            List<ClassResult> ofKind =
                    run.stream().filter(result -> result.job().kind() == kind).toList();
            if (ofKind.size() > 1) {
                table.append(row(ofKind, "sum of " + ofKind.size() + " classes: " + kind.title()));
            }
        }
        return table + "All classes and their output: " + relative(project.results()) + "\n";
    }

    private static String row(List<ClassResult> results, String title) {
        return ROW.formatted(
                seconds(results.stream().map(ClassResult::time).reduce(Duration.ZERO, Duration::plus)),
                seconds(results.stream().map(ClassResult::cpu).reduce(Duration.ZERO, Duration::plus)),
                results.stream().mapToInt(ClassResult::nodeProcesses).sum(),
                results.stream().mapToInt(ClassResult::embeddedNodes).sum(),
                title);
    }

    /** One line for each class and reason. */
    synchronized String skipped() {
        return results.stream()
                .flatMap(result -> result.with(Outcome.SKIPPED).stream()
                        .map(test -> "Skipped in " + result.job().testClass().simpleName() + ": "
                                + test.detail().lines().findFirst().orElse("") + "\n"))
                .distinct()
                .collect(Collectors.joining());
    }

    /** Each failure with the start of its message, and the file with its output. */
    synchronized String failures() {
        StringBuilder text = new StringBuilder();
        for (ClassResult result : results) {
            for (TestResult test : result.with(Outcome.FAILED)) {
                text.append("\nFAILED ").append(name(result, test)).append('\n');
                test.detail()
                        .lines()
                        .limit(DETAIL_LINES)
                        .forEach(line -> text.append("    ").append(line).append('\n'));
                text.append("    Output: ").append(relative(result.log())).append('\n');
            }
        }
        return text.toString();
    }

    /** The command that repeats each failure. */
    synchronized Set<String> repeatCommands() {
        Set<String> commands = new LinkedHashSet<>();
        for (ClassResult result : results) {
            for (TestResult test : result.with(Outcome.FAILED)) {
                List<String> words = new ArrayList<>(
                        List.of("./jofka", "test", result.job().module().name()));
                words.add("-Dtest=" + name(result, test));
                Matcher seed = SEED.matcher(test.detail());
                boolean hasSeed = seed.find();
                properties.forEach((key, value) -> {
                    if (!hasSeed || !key.matches("seed|seeds|seeds\\.base|seeds\\.percent")) {
                        words.add("-D" + key + "=" + value);
                    }
                });
                if (hasSeed) {
                    words.add(seed.group());
                }
                if (test.method().isEmpty() && test.detail().contains(Costs.FILE)) {
                    words.removeIf(word -> word.startsWith("-Dseeds.percent="));
                    words.add("-Dcosts=check");
                }
                commands.add(words.stream().map(Report::quoted).collect(Collectors.joining(" ")));
            }
        }
        return commands;
    }

    private static String quoted(String word) {
        return word.matches("[\\w./=#,:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private static String name(ClassResult result, TestResult test) {
        return result.job().testClass().simpleName() + (test.method().isEmpty() ? "" : "#" + test.method());
    }

    private Path relative(Path file) {
        return project.root().relativize(file);
    }
}
