package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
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
 * Runs at the end of {@code ./jofka test --ci}, and reads the results of that run. A guarantee cites either methods, or a class
 * with all its methods, so a class with tests that rotate must be cited by method.
 */
@Tag("last")
class GuaranteesIT {
    private static final Pattern CITED = Pattern.compile("`([A-Z]\\w*(?:Test|Sim|Fuzz|IT)(?:#\\w+)?)`");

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

    @Test
    void everyTestThatTheGuaranteesCiteHasRun() throws IOException {
        List<String> cited = CITED.matcher(Files.readString(Folders.root().resolve("docs/reference/guarantees.md")))
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        assertThat(cited, hasItems("CrashIT", "ReplicaSim"));
        List<Result> results = Files.readAllLines(Folders.root().resolve("target/test-results/tests.tsv")).stream()
                .map(Result::of)
                .toList();
        List<String> missing = new ArrayList<>();
        for (String name : cited) {
            List<Result> meant = results.stream()
                    .filter(result ->
                            result.testClass().equals(name) || result.name().equals(name))
                    .toList();
            if (meant.isEmpty()) {
                missing.add(name + " does not exist");
            }
            meant.stream()
                    .filter(result -> !result.hasRun())
                    .forEach(result -> missing.add(result.name() + " was " + result.outcome()));
        }
        assertThat("tests that docs/reference/guarantees.md cites, but that did not run", missing, empty());
    }
}
