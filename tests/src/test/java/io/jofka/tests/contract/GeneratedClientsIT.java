package io.jofka.tests.contract;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.NodeModules;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients are generated with the settings of {@code openapi/generators}, compiled, and do what the examples there show:
 * the same in every language.
 */
@Tag("share-4")
class GeneratedClientsIT {
    /** On a fresh machine, Go compiles its standard library first, beside the other tests. */
    private static final Duration LONG = Duration.ofMinutes(10);

    private static final Path SETTINGS = Folders.root().resolve("openapi/generators");
    private static final Path EXAMPLES = SETTINGS.resolve("examples");
    private static final Path CLIENTS = Folders.target().resolve("clients");
    private static final String EXPECTED = """
            stored 2
            read o-17 12.5
            polled 2
            problem 404 UNKNOWN_TOPIC_OR_PARTITION
            """;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void generateAndStart() throws IOException {
        Folders.delete(CLIENTS);
        List<String> command = new ArrayList<>(List.of(
                jdk("java"),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                Folders.target().resolve("generator/openapi-generator-cli.jar").toString(),
                "batch",
                "--fail-fast",
                "--root-dir",
                Folders.root().resolve("tests").toString()));
        command.addAll(files(SETTINGS, ".yaml"));
        run(command, Map.of(), Folders.root());
        node = TestNode.start("clients");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void java() throws IOException {
        Path classes = CLIENTS.resolve("java-classes");
        List<String> libraries = files(Folders.target().resolve("generator"), ".jar");
        libraries.removeIf(jar -> jar.contains("openapi-generator-cli"));
        String classPath = String.join(File.pathSeparator, libraries);
        List<String> command = new ArrayList<>(List.of(
                jdk("javac"),
                "-J-XX:+UseSerialGC",
                "-J-XX:TieredStopAtLevel=1",
                "-nowarn",
                "-proc:none",
                "-d",
                classes.toString(),
                "-cp",
                classPath));
        command.addAll(files(CLIENTS.resolve("java/src/main/java"), ".java"));
        command.add(EXAMPLES.resolve("Example.java").toString());
        run(command, Map.of(), CLIENTS);
        check(List.of(jdk("java"), "-cp", classes + File.pathSeparator + classPath, "Example"), "java", Map.of());
    }

    @Test
    void typescript() throws IOException {
        Path program = CLIENTS.resolve("typescript-program");
        Folders.copy(CLIENTS.resolve("typescript"), program.resolve("client"));
        Files.copy(EXAMPLES.resolve("example.ts"), program.resolve("example.ts"));
        Files.writeString(program.resolve("package.json"), "{\"type\":\"module\"}");
        Path compiler = NodeModules.install("tests/typescript", "typescript").resolve("bin/tsc");
        String options = "--strict --noUncheckedIndexedAccess --module nodenext --target es2022 --lib es2022,dom";
        List<String> command = new ArrayList<>(List.of("node", compiler.toString()));
        command.addAll(List.of(options.split(" ", -1)));
        command.add("example.ts");
        run(command, Map.of(), program);
        check(List.of("node", program.resolve("example.js").toString()), "typescript", Map.of());
    }

    @Test
    void python() {
        assumeTrue(
                Commands.find("python3").isPresent()
                        && Commands.run(LONG, List.of("python3", "-c", "import pydantic, urllib3, dateutil"))
                                        .exit()
                                == 0,
                "python3 with pydantic, urllib3 and dateutil is not installed: the Python client is not run");
        Map<String, String> environment =
                Map.of("PYTHONPATH", CLIENTS.resolve("python").toString());
        check(List.of("python3", EXAMPLES.resolve("example.py").toString()), "python", environment);
    }

    @Test
    void go() throws IOException {
        assumeTrue(Commands.find("go").isPresent(), "Go is not installed: the Go client is not run");
        Path program = CLIENTS.resolve("go-program");
        Files.createDirectories(program);
        Files.copy(EXAMPLES.resolve("example.go"), program.resolve("main.go"));
        Files.writeString(program.resolve("go.mod"), """
                module example.com/shop/program
                go 1.18
                require example.com/shop/jofka v0.0.0
                replace example.com/shop/jofka => ../go
                """);
        List<String> unoptimized = List.of("go", "build", "-gcflags=all=-N -l -dwarf=false", "-o", "program");
        run(unoptimized, Map.of("GOFLAGS", "-mod=mod", "GOPROXY", "off"), program);
        check(List.of(program.resolve("program").toString()), "go", Map.of());
    }

    private static void check(List<String> program, String topic, Map<String, String> environment) {
        List<String> command = new ArrayList<>(program);
        command.add(node.rest().toString());
        command.add(topic);
        boolean worksAQueue = Set.of("python", "typescript").contains(topic);
        assertThat(
                run(command, environment, CLIENTS),
                is(worksAQueue ? EXPECTED.replace("problem", "worked 2 dead 1\nproblem") : EXPECTED));
    }

    private static String run(List<String> command, Map<String, String> environment, Path folder) {
        return Commands.run(LONG, command, new byte[0], environment, folder).orFail();
    }

    private static String jdk(String program) {
        return Path.of(System.getProperty("java.home"), "bin", program).toString();
    }

    private static List<String> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return new ArrayList<>(files.map(Path::toString)
                    .filter(name -> name.endsWith(suffix))
                    .sorted()
                    .toList());
        }
    }
}
