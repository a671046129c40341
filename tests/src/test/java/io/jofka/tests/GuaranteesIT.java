package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;

import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs at the end of {@code ./jofka test --ci}, and reads the results of that run. A citation of a class stands for all its
 * methods, so it does not count for CI if one of them is an extended test.
 */
@Tag("last")
class GuaranteesIT {
    private static final String PAGE = "docs/reference/guarantees.md";
    private static final Pattern CITED = Pattern.compile("`([A-Z]\\w*(?:Test|Sim|Fuzz|IT)(?:#\\w+)?)`");

    private final String page;
    private final List<Result> results;

    GuaranteesIT() throws IOException {
        page = Files.readString(Folders.root().resolve(PAGE));
        results = Files.readAllLines(Folders.root().resolve("target/test-results/tests.tsv")).stream()
                .map(Result::of)
                .toList();
    }

    /** A line of the runner's {@code tests.tsv}. */
    private record Result(String testClass, String method, String outcome) {
        static Result of(String line) {
            String[] cells = line.split("\t", -1);
            return new Result(cells[0].replaceAll(".*\\.", ""), cells[1], cells[2]);
        }

        String name() {
            return testClass + "#" + method;
        }

        boolean hasRun() {
            return outcome.equals("passed") || outcome.equals("failed");
        }
    }

    private static List<String> cited(String text) {
        return CITED.matcher(text)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    private List<Result> meantBy(String name) {
        return results.stream()
                .filter(result ->
                        result.testClass().equals(name) || result.name().equals(name))
                .toList();
    }

    @Test
    void everyCitedTestExistsAndNoneWasSkipped() {
        assertThat(cited(page), hasItems("PowerLossIT", "ReplicaSim"));
        List<String> missing = new ArrayList<>();
        for (String name : cited(page)) {
            if (meantBy(name).isEmpty()) {
                missing.add(name + " does not exist");
            }
            meantBy(name).stream()
                    .filter(result -> result.outcome().equals("skipped"))
                    .forEach(result -> missing.add(result.name() + " was skipped"));
        }
        assertThat("tests that " + PAGE + " cites", missing, empty());
    }

    @Test
    void everyGuaranteeCitesATestThatHasRun() {
        List<String> guarantees = page.lines()
                .filter(line -> line.startsWith("| ") && !line.equals("| guarantee | tests |"))
                .toList();
        assertThat(guarantees, hasItem(containsString("`CrashIT")));
        List<String> unchecked = guarantees.stream()
                .filter(row -> cited(row).stream().noneMatch(this::hasRun))
                .toList();
        assertThat("rows of " + PAGE + " without a test in this run", unchecked, empty());
    }

    private boolean hasRun(String name) {
        List<Result> meant = meantBy(name);
        return !meant.isEmpty() && meant.stream().allMatch(Result::hasRun);
    }
}
