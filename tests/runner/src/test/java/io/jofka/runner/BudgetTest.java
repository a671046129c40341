package io.jofka.runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The budget of CI. Whoever adds a test makes room for it, if necessary by giving another the tag {@code extended}. */
class BudgetTest {
    private static final double MAX_CPU_SECONDS = 1_650;
    private static final int MAX_NODE_PROCESSES = 40;

    private final Project project = Project.read(Path.of("../.."));
    private final Costs costs = Costs.read(project);
    private final List<TestClass> classes = project.modules().stream()
            .flatMap(module -> TestClass.of(module).stream())
            .toList();

    @Test
    void theClassesOfCiFitIntoTheBudget() {
        assertThat(
                "CPU seconds in " + Costs.FILE,
                costs.rows().stream().mapToDouble(Costs.Row::cpuSeconds).sum(),
                lessThanOrEqualTo(MAX_CPU_SECONDS));
        assertThat(
                "node processes in " + Costs.FILE,
                costs.rows().stream().mapToInt(Costs.Row::nodeProcesses).sum(),
                lessThanOrEqualTo(MAX_NODE_PROCESSES));
    }

    @Test
    void everyRowHasAClass() {
        List<Costs.Row> others = new ArrayList<>(costs.rows());
        classes.forEach(testClass -> costs.row(testClass).ifPresent(others::remove));
        assertThat(others, empty());
    }

    @Test
    void everyClassWithExtendedTestsNamesThePathsThatItCovers() {
        List<String> without = classes.stream()
                .filter(BudgetTest::hasExtendedTests)
                .filter(testClass -> costs.row(testClass)
                        .map(Costs.Row::paths)
                        .orElse(List.of())
                        .isEmpty())
                .map(TestClass::simpleName)
                .toList();
        assertThat("classes without paths in " + Costs.FILE, without, empty());
    }

    /** Reads the source, since a run of this module does not compile the others. */
    private static boolean hasExtendedTests(TestClass testClass) {
        Path source = testClass
                .module()
                .directory()
                .resolve("src/test/java/" + testClass.name().replace('.', '/') + ".java");
        return TextFiles.read(source).lines().anyMatch(line -> line.strip().equals("@Tag(\"extended\")"));
    }

    @Test
    void everyCoveredPathExists() {
        List<String> missing = costs.rows().stream()
                .flatMap(row -> row.paths().stream())
                .filter(path -> !Files.exists(project.root().resolve(path)))
                .toList();
        assertThat(missing, empty());
    }
}
