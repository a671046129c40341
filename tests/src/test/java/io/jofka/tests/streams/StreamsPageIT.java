package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.streams.Topic;
import io.jofka.tests.MavenProject;
import io.jofka.tests.PageCommands;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first steps of docs/use/streams.md as a newcomer takes them. */
@Tag("extended")
class StreamsPageIT {
    private static final Topic<String, String> COUNTS = Topic.of("counts", Serde.text(), Serde.text());

    @Test
    void aNewcomerCountsWords() throws IOException {
        assumeTrue(Commands.find("mvn").isPresent(), "Maven is not on the PATH: the first steps are not taken");
        Path scratch = Folders.temporary("streams-page");
        List<Process> programs = new ArrayList<>();
        try (TestNode node = TestNode.start("streams-page");
                JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            // the page's program creates the topics; here the line may be written before it does
            client.admin().topics().create("lines", 3);
            client.admin().topics().create("counts", 3);
            MavenProject project = MavenProject.in(scratch);
            int blocks =
                    PageCommands.run("docs/use/streams.md", node, project.folder(), project.environment(), programs);
            assertThat(blocks, greaterThan(3));
            try (Latest<String, String> counts = new Latest<>(client, COUNTS, "counts")) {
                Path printed = project.folder().resolve("program.txt");
                Await.until(
                        Duration.ofSeconds(60),
                        () -> "counts are " + counts.read() + "; " + text(printed),
                        () -> counts.read().equals(Map.of("to", "2", "be", "2", "or", "1", "not", "1")));
            }
        } finally {
            programs.forEach(Process::destroyForcibly);
            Folders.delete(scratch);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
