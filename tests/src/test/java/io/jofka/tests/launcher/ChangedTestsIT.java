package io.jofka.tests.launcher;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which tests {@code ./jofka test --changed} selects, in a small repository. */
class ChangedTestsIT {
    @TempDir
    Path repository;

    @BeforeEach
    void commitThreeModules() throws IOException {
        write("pom.xml", "<module>api</module>\n<module>node</module>\n<module>node/groups</module>\n");
        write("api/pom.xml", "  <artifactId>api</artifactId>\n");
        write("node/groups/pom.xml", "  <artifactId>groups</artifactId>\n      <artifactId>api</artifactId>\n");
        write("node/pom.xml", "  <artifactId>node</artifactId>\n      <artifactId>groups</artifactId>\n");
        write("api/src/test/java/PageTest.java", "\"../docs/problems.md\"");
        write("node/groups/src/test/java/GroupSim.java", "");
        write("node/src/test/java/BootTest.java", "");
        write("docs/problems.md", "");
        shell("git init -q && git add . && git -c user.name=test -c user.email=test@example.org commit -qm start");
    }

    @Test
    void aChangeSelectsItsModuleAndThoseThatDependOnIt() throws IOException {
        write("node/groups/src/main/java/New.java", "");
        assertThat(
                selection(),
                allOf(containsString("GroupSim"), containsString("BootTest"), not(containsString("PageTest"))));
    }

    @Test
    void aChangedPageSelectsTheTestThatReadsIt() throws IOException {
        write("docs/problems.md", "changed");
        assertThat(selection(), containsString("PageTest"));
    }

    @Test
    void withoutChangesNothingIsSelected() {
        assertThat(selection(), allOf(containsString("No file has changed."), not(containsString("verify"))));
    }

    private String selection() {
        return shell("say() { echo \"$*\"; }; . \"$2\"; select_changed; echo \"$selection\"");
    }

    private String shell(String script) {
        String library = Path.of("../deploy/lib/test.sh").toAbsolutePath().toString();
        List<String> command = List.of("sh", "-euc", "cd \"$1\"; " + script, "sh", repository.toString(), library);
        return Commands.run(Duration.ofSeconds(60), command).orFail();
    }

    private void write(String name, String text) throws IOException {
        Path file = repository.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
