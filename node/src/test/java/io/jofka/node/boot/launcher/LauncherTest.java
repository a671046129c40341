package io.jofka.node.boot.launcher;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LauncherTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            down --help                  | 0 | Usage: ./jofka down
            down --wip                   | 1 | Possible solutions: --wipe
            status --wipe                | 1 | Unknown option: '--wipe'
            status --dir=                | 1 | --dir needs a folder
            kill                         | 1 | Missing required parameter: 'NODE'
            stop 1 2                     | 1 | too many arguments: 2
            restart 1 a=b --dir=@x c=d   | 1 | there is no cluster in
            recover 1 --attempt 2        | 1 | Unknown option
            up --nodes 3 --nodes 5       | 1 | only once
            up --nodes 3 a=b port        | 1 | 'port' is not of the form key=value
            up --nodes 3 --rest-port 0   | 1 | --rest-port must be from 1 to 65000
            up --nodes 3 --brokers 1     | 1 | --nodes cannot be combined
            up --nodes 3 --brokers -1    | 1 | cannot be negative
            up --controllers 3           | 1 | must be given together
            """)
    void helpAndMistakesCreateNothing(String line, int exit, String text, @TempDir Path directory) {
        Path cluster = directory.resolve("cluster");
        StringWriter printed = new StringWriter();
        int code = new Launcher(new Script(directory.resolve("jofka"), "./jofka"), cluster.toString())
                .commandLine()
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute(line.split(" ", -1));
        assertThat(printed.toString(), containsString(text));
        assertThat(code, is(exit));
        assertThat(Files.exists(cluster), is(false));
    }
}
