package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The sessions in docs/use/cli.md ({@code console} blocks) are what the command line prints: every line behind {@code $} is run.
 * {@code -Dgolden=update} records them anew. Times, ids and rates may differ.
 */
@Tag("extended")
class TranscriptIT {
    private static final Path PAGE = Folders.root().resolve("docs/use/cli.md");
    private static final String PROMPT = "$ ";

    @Test
    void thePageShowsWhatIsPrinted() throws IOException {
        List<String> recorded = new ArrayList<>();
        int commands = 0;
        Path scratch = Folders.temporary("transcript");
        try (TestNode node = TestNode.start("transcript")) {
            Shell shell = new Shell(node, scratch);
            boolean inside = false;
            for (String line : Files.readAllLines(PAGE)) {
                boolean command = inside && line.startsWith(PROMPT);
                if (!inside || command || line.startsWith("```")) {
                    recorded.add(line);
                }
                if (line.startsWith("```")) {
                    inside = line.equals("```console");
                }
                if (command) {
                    commands++;
                    Commands.Result result = shell.run("exec 2>&1; " + line.substring(PROMPT.length()));
                    result.out().lines().forEach(printed -> recorded.add(documented(node, printed)));
                }
            }
        } finally {
            Folders.delete(scratch);
        }
        assertThat(commands, greaterThan(10));
        String page = String.join("\n", recorded) + "\n";
        if ("update".equals(System.getProperty("golden"))) {
            Files.writeString(PAGE, page);
        }
        List<String> documented = lasting(Files.readString(PAGE)).lines().toList();
        List<String> printed = lasting(page).lines().toList();
        for (int i = 0; i < printed.size(); i++) {
            assertThat("after " + documented.get(Math.max(0, i - 1)), printed.get(i), is(documented.get(i)));
        }
        assertThat(printed.size(), is(documented.size()));
    }

    /** The node's ports as the page has them, in the same width. */
    private static String documented(TestNode node, String line) {
        String rest = node.rest().getAuthority();
        return line.replace(rest, padded("127.0.0.1:8080", rest))
                .replace(node.kafka(), padded("127.0.0.1:9092", node.kafka()))
                .stripTrailing();
    }

    private static String padded(String address, String width) {
        return address + " ".repeat(Math.max(0, width.length() - address.length()));
    }

    /** What is the same each time: without times, random ids, measured figures, and bars. */
    private static String lasting(String page) {
        return page.replaceAll("(?m)^<= .*\\R", "")
                .replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UUID")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z", "TIME")
                .replaceAll("[0-9][0-9.,]*( ?(us|ms|s|records/s|[KMGT]?i?B/s))\\b", "N")
                .replaceAll(
                        "(timestampMs\":|group epoch +|(log end|committed) offset +|applied index +|leader +)\\d+.*",
                        "$1N")
                .replaceAll(" +", " ");
    }
}
