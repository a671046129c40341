package io.jofka.node.links.state;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.startsWith;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReportTest {
    private static final Pattern CODE = Pattern.compile("\"([a-z]+(?:-[a-z]+)+)\"");

    @Test
    void everyCodeThatTheRulesUseHasAText() throws IOException {
        Report report = new Report();
        try (Stream<Path> files = Files.list(Path.of("src/main/java/io/jofka/node/links/sync"))) {
            for (Path file : files.toList()) {
                for (String statement : Files.readString(file).split(";", -1)) {
                    if (statement.contains("Report()")
                            || statement.matches("(?s).*(report|notes|errors|found|all)\\s*\\.add.*")) {
                        CODE.matcher(statement).results().forEach(code -> report.add(code.group(1)));
                    }
                }
            }
        }
        assertThat(report.findings().size(), greaterThan(50));
    }

    @Test
    void aSubjectStaysTextAndLongListsAreCut() {
        Report report = new Report()
                .add("topic-skipped", "100%s", "It has %t.")
                .add("no-match", IntStream.range(10, 22).boxed());
        assertThat(report.errors(), contains(startsWith("Topic 100%s is not copied. It has %t. To promote")));
        assertThat(report.notes(), contains(containsString("18, 19 and 2 more")));
    }
}
