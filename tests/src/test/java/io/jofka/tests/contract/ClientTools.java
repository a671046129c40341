package io.jofka.tests.contract;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs openapi-generator and the compilers of its clients. */
final class ClientTools {
    /** Just below the runner's limit for a class. Beside clusters, a compiler gets only a quarter of a core. */
    static final Duration LONG = Duration.ofMinutes(18);

    static final Path SETTINGS = Folders.root().resolve("openapi/generators");
    static final Path EXAMPLES = SETTINGS.resolve("examples");

    private ClientTools() {}

    /** Generates clients with the settings of {@code openapi/generators}. Returns the folder with one folder for each. */
    static Path generate(Path scratch, String... languages) {
        List<String> command = java(
                "-jar",
                Folders.target().resolve("generator/openapi-generator-cli.jar").toString(),
                "batch",
                "--fail-fast",
                "--root-dir",
                scratch.toString());
        for (String language : languages) {
            command.add(SETTINGS.resolve(language + ".yaml").toString());
        }
        run(command, Map.of(), Folders.root());
        return scratch.resolve("target/clients");
    }

    /** Skips the test if the Python client cannot run. */
    static void assumePython() {
        assumeTrue(
                Commands.find("python3").isPresent()
                        && Commands.run(LONG, List.of("python3", "-c", "import pydantic, urllib3, dateutil"))
                                        .exit()
                                == 0,
                "python3 with pydantic, urllib3 and dateutil is not installed: the Python client is not run");
    }

    /** The command for a short run of a JVM, to which more arguments can be added. */
    static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(jdk("java"), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        return command;
    }

    static String jdk(String program) {
        return Path.of(System.getProperty("java.home"), "bin", program).toString();
    }

    static String run(List<String> command, Map<String, String> environment, Path folder) {
        return Commands.run(LONG, command, new byte[0], environment, folder).orFail();
    }

    static List<String> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return new ArrayList<>(files.map(Path::toString)
                    .filter(name -> name.endsWith(suffix))
                    .sorted()
                    .toList());
        }
    }
}
