package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExitCodeTest {
    @ParameterizedTest
    @EnumSource(ExitCode.class)
    void thePageHasEachCode(ExitCode code) throws IOException {
        String page = Files.readString(Path.of("..", "..", "docs/use/cli.md"));
        assertThat(page, containsString("| " + code.number() + " | " + code.meaning()));
    }
}
