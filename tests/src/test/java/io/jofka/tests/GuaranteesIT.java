package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItems;

import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs at the end of {@code ./jofka test --all}, and reads the reports of that run. */
@Tag("last")
class GuaranteesIT {
    private static final Pattern CITED = Pattern.compile("`([A-Z]\\w*(?:Test|Sim|Fuzz|IT))`");
    private static final Pattern SUMMARY =
            Pattern.compile("Tests run: (\\d+), Failures: \\d+, Errors: \\d+, Skipped: (\\d+),.* in [\\w.]+\\.(\\w+)");

    @Test
    void everyClassThatTheGuaranteesCiteHasRun() throws IOException {
        Set<String> missing = new TreeSet<>();
        CITED.matcher(Files.readString(Folders.root().resolve("docs/reference/guarantees.md")))
                .results()
                .forEach(cited -> missing.add(cited.group(1)));
        assertThat(missing, hasItems("FailoverIT", "ReplicaSim"));
        try (Stream<Path> reports = Files.find(Folders.root(), 6, (file, _) -> isReport(file))) {
            for (Path report : reports.toList()) {
                SUMMARY.matcher(Files.readString(report))
                        .results()
                        .filter(summary -> Integer.parseInt(summary.group(1)) > Integer.parseInt(summary.group(2)))
                        .forEach(summary -> missing.remove(summary.group(3)));
            }
        }
        assertThat("classes that docs/reference/guarantees.md cites, but that did not run", missing, empty());
    }

    private static boolean isReport(Path file) {
        return file.toString().matches(".*/(surefire|failsafe)-reports/[^/]+\\.txt");
    }
}
