package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.MavenProject;
import io.jofka.tests.PageCommands;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The project of docs/use/testing.md, outside the checkout and with its own versions of the node's libraries. */
@Tag("extended")
class TestingPageIT {
    private final Path scratch = Folders.temporary("testing-page");

    @AfterEach
    void deleteProject() {
        Folders.delete(scratch);
    }

    @Test
    void anApplicationWithSpringKafkaTestsItsCode() throws IOException {
        assumeTrue(Commands.find("mvn").isPresent(), "Maven is not on the PATH: the project is not built");
        MavenProject project = MavenProject.forTests(scratch);
        PageCommands.run("docs/use/testing.md", project.folder(), project.environment());
        // the report has the class path
        assertThat(
                Files.readString(project.folder().resolve("target/surefire-reports/TEST-ShopTest.xml")),
                allOf(
                        containsString("kafka-clients-3.7."),
                        containsString("jackson-databind-2.15."),
                        containsString("logback-classic"),
                        not(containsString("kafka-clients-4")),
                        not(containsString("helidon"))));
        assertThat(Files.readString(project.folder().resolve("test.log")), not(containsString("SLF4J")));
    }
}
