package io.jofka.launcher;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandsTest {
    private final Path home;
    private final Map<String, String> variables = new HashMap<>(Map.of("JOFKA_CACHE_DIR", "", "JOFKA_CLUSTER", "c"));

    CommandsTest(@TempDir Path home) throws IOException {
        this.home = home;
        Files.writeString(home.resolve("VERSION"), "1.0\n");
    }

    /** The shell code without quotes, and with HOME for the directory of the distribution. */
    private String run(String line) throws IOException {
        return new Commands(new Installation(home, "jofka", new Environment(variables)), "")
                .run(List.of(line.split(" ")))
                .replace("'", "")
                .replace(home.toString(), "HOME");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            up a=b                      | -Da=b -cp HOME/lib/jofka-node.jar io.jofka.node.boot.Main
            up --nodes 3                | Launcher HOME/bin/jofka jofka c up --nodes 3
            --dir topic status          | Launcher HOME/bin/jofka jofka c status --dir topic
            config check a=b            | -Da=b -cp HOME/lib/jofka-node.jar io.jofka.node.boot.ConfigCheckCommand
            config list                 | io.jofka.cli.Main "$@"
            --timeout 1 topic list      | io.jofka.cli.Main "$@"
            import registry             | io.jofka.cli.Main "$@"
            import kafka --help         | ImportCommand --help
            certs --help                | CertificateCommand --help
            raft recover a=b            | RecoverCommand a=b
            raft recover 2 --help       | RecoverCommand 2 --help
            stop --help                 | c stop --help
            raft recover --accept-loss 2 | c recover --accept-loss 2
            """)
    void eachCommandHasItsProgram(String line, String end) throws IOException {
        assertThat(run(line), endsWith(end));
    }

    @ParameterizedTest
    @CsvSource({"up -Da=b, key=value", "options 1, no arguments", "test, clone", "upp, unknown"})
    void otherArgumentsAreRejected(String line, String reason) {
        assertThat(assertThrows(CommandFailure.class, () -> run(line)).getMessage(), containsString(reason));
    }

    @Test
    void pluginsFollowTheNodeInTheOrderOfTheirNames() throws IOException {
        for (String name : List.of("b.jar", "a.jar", "notes.txt")) {
            FileTrees.touch(home.resolve("plugins").resolve(name));
        }
        String classPath = "-cp HOME/lib/jofka-node.jar:HOME/plugins/a.jar:HOME/plugins/b.jar ";
        assertThat(run("up"), containsString(classPath));
        assertThat(run("import kafka"), containsString(classPath));
    }

    @Test
    void aMissingDirectoryOfPluginsPreventsAStartButNotAStop() throws IOException {
        variables.put("JOFKA_PLUGIN_DIR", home.resolve("missing").toString());
        assertThat(
                assertThrows(CommandFailure.class, () -> run("restart 1")).getMessage(),
                containsString("JOFKA_PLUGIN_DIR"));
        assertThat(run("down"), endsWith(" down"));
    }
}
