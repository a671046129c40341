package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of the first steps and of the REST guides do what the page says, in the order of the page. */
@Tag("quick")
class ReadmeIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @BeforeAll
    static void start() {
        scratch = Folders.temporary("readme");
        node = TestNode.start("readme");
    }

    @AfterAll
    static void stop() {
        node.close();
        Folders.delete(scratch);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "README.md",
                "docs/use/first-steps.md",
                "docs/use/rest-produce.md",
                "docs/use/rest-consume.md",
                "docs/use/rest-transactions.md",
                "docs/use/queues.md",
                "docs/use/schemas.md",
                "docs/use/search.md"
            })
    void everyCommandDoesWhatThePageSays(String page) throws IOException {
        assumeTrue(
                Commands.find("curl").isPresent(), "curl is not installed: the commands of " + page + " are not run");
        assertThat(PageCommands.run(page, node, scratch, Map.of()), greaterThan(0));
    }

    @Test
    void theTwoCommandsOfTheLauncherAreThere() throws IOException {
        String launcher = Commands.run(
                                Duration.ofSeconds(20),
                                List.of(Folders.root().resolve("jofka").toString(), "help"))
                        .orFail()
                + Files.readString(Folders.root().resolve("README.md"));
        assertThat(launcher, containsString("./jofka up"));
        assertThat(launcher, containsString("./jofka test"));
    }
}
