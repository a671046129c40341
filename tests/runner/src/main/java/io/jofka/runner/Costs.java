package io.jofka.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The table {@code tests/costs.tsv}: what each class costs in CI, and which paths it covers. */
final class Costs {
    static final String FILE = "tests/costs.tsv";

    private static final String HEADER = "module\tclass\tcpu seconds\tnode processes\tpaths\n";
    /** The first class of a JVM also pays for loading the libraries, and any class may be the first. */
    private static final double WARM_UP_SECONDS = 10;

    private final Project project;
    private final Map<String, Row> rows = new TreeMap<>();

    /**
     * A class in CI, without its extended tests.
     *
     * @param paths how the files begin whose changes make {@code --changed} run the whole class
     */
    record Row(String module, String testClass, double cpuSeconds, int nodeProcesses, List<String> paths) {
        static Row parse(String line) {
            if (!line.matches("[\\w-]+\t\\w+\t\\d+(\\.\\d+)?\t\\d{1,6}(\t\\S+( \\S+)*)?")) {
                throw new RunFailure("a line of " + FILE + " does not have the columns of its header: " + line);
            }
            List<String> cells = List.of(line.split("[\t ]", -1));
            return new Row(
                    cells.get(0),
                    cells.get(1),
                    Double.parseDouble(cells.get(2)),
                    Integer.parseInt(cells.get(3)),
                    cells.subList(4, cells.size()));
        }

        /** Classes of one name in a module share a row. */
        Row plus(Row other) {
            return new Row(
                    module, testClass, cpuSeconds + other.cpuSeconds, nodeProcesses + other.nodeProcesses, paths);
        }

        String key() {
            return module + "\t" + testClass;
        }

        String line() {
            String covered = paths.isEmpty() ? "" : "\t" + String.join(" ", paths);
            return String.format(Locale.ROOT, "%s\t%.1f\t%d%s\n", key(), cpuSeconds, nodeProcesses, covered);
        }
    }

    private Costs(Project project) {
        this.project = project;
    }

    static Costs read(Project project) {
        Costs costs = new Costs(project);
        Path file = project.root().resolve(FILE);
        String text = Files.exists(file) ? TextFiles.read(file) : HEADER;
        for (Row row : text.lines().skip(1).map(Row::parse).toList()) {
            if (costs.rows.put(row.key(), row) != null) {
                throw new RunFailure(FILE + " has two rows for " + row.testClass());
            }
        }
        return costs;
    }

    private static String key(TestClass testClass) {
        return testClass.module().name() + "\t" + testClass.simpleName();
    }

    List<Row> rows() {
        return List.copyOf(rows.values());
    }

    Optional<Row> row(TestClass testClass) {
        return Optional.ofNullable(rows.get(key(testClass)));
    }

    private double cpuSeconds(Job job) {
        return row(job.testClass()).map(Row::cpuSeconds).orElse(0.0);
    }

    List<Job> costliestFirst(List<Job> jobs) {
        return jobs.stream()
                .sorted(Comparator.<Job>comparingDouble(this::cpuSeconds).reversed())
                .toList();
    }

    /** Adds a failure if a class that needs a row has none, or has started more processes than its row allows. */
    ClassResult check(ClassResult result) {
        TestClass testClass = result.job().testClass();
        // after a failure, a class replaces the nodes that its tests share
        if (!result.hasRun() || result.hasFailed()) {
            return result;
        }
        String advice = " ./jofka test -Dtest=" + testClass.simpleName() + " -Dcosts=update writes the row.";
        Row row = rows.get(key(testClass));
        if (row == null) {
            return testClass.isBlackBox() || result.nodeProcesses() > 0
                    ? result.withFailure("The class has no row in " + FILE + "." + advice)
                    : result;
        } else if (row.cpuSeconds() == 0 && !row.paths().isEmpty()) {
            return result.withFailure("The class has run in CI, but " + FILE + " counts it as extended." + advice);
        } else if (result.nodeProcesses() > row.nodeProcesses()) {
            return result.withFailure("The class has started " + result.nodeProcesses() + " node processes, but " + FILE
                    + " allows " + row.nodeProcesses() + "." + advice);
        }
        return result;
    }

    /** Tells the speed of this machine, and names the classes that took more than twice their rows at that speed. */
    String comparison(List<ClassResult> results) {
        List<Double> ratios = results.stream()
                .filter(result -> result.hasRun() && cpuSeconds(result.job()) >= 1)
                .map(result -> result.cpuSeconds() / cpuSeconds(result.job()))
                .sorted()
                .toList();
        if (ratios.isEmpty()) {
            return "";
        }
        double median = ratios.get(ratios.size() / 2);
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "The median class took %.2f times the CPU time in %s.\n", median, FILE));
        for (ClassResult result : results) {
            double expected = median * cpuSeconds(result.job());
            if (result.cpuSeconds() > Math.max(2 * expected, expected + median * WARM_UP_SECONDS)) {
                lines.add(String.format(
                        Locale.ROOT,
                        "%s took %.1f CPU seconds, more than twice the %.1f that its row means on this machine.\n",
                        result.job().testClass().simpleName(),
                        result.cpuSeconds(),
                        expected));
            }
        }
        return String.join("", lines);
    }

    /** Writes the rows of the classes that have neither failed nor skipped a test, and removes those of deleted classes. */
    void update(List<ClassResult> results) {
        Map<String, Row> measured = new TreeMap<>();
        for (ClassResult result : results) {
            TestClass testClass = result.job().testClass();
            Optional<Row> old = row(testClass);
            boolean isComplete = !result.hasFailed()
                    && result.with(TestResult.Outcome.SKIPPED).isEmpty();
            if (isComplete && (result.hasRun() || old.isPresent())) {
                Row row = new Row(
                        testClass.module().name(),
                        testClass.simpleName(),
                        result.hasRun() ? Math.max(0.1, result.cpuSeconds()) : 0,
                        result.nodeProcesses(),
                        old.map(Row::paths).orElse(List.of()));
                measured.merge(row.key(), row, Row::plus);
            }
        }
        rows.putAll(measured);
        Set<String> existing = project.modules().stream()
                .flatMap(module -> TestClass.of(module).stream())
                .map(Costs::key)
                .collect(Collectors.toSet());
        rows.keySet().retainAll(existing);
        TextFiles.write(
                project.root().resolve(FILE),
                rows.values().stream().map(Row::line).collect(Collectors.joining("", HEADER, "")));
    }
}
