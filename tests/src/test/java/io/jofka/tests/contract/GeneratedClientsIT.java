package io.jofka.tests.contract;

import static io.jofka.tests.contract.ClientTools.EXAMPLES;
import static io.jofka.tests.contract.ClientTools.files;
import static io.jofka.tests.contract.ClientTools.run;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.NodeModules;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.Rest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients are generated as docs/use/clients.md says, compiled, and do what the examples of {@code openapi/generators} show,
 * on a node that requires a login.
 */
@Tag("extended")
@SuppressWarnings("NullAway.Init")
class GeneratedClientsIT {
    private static final String DOCUMENT =
            Folders.root().resolve("openapi/openapi.yaml").toString();
    private static final String GROUP = "polled 2\n";
    private static final String GROUP_AND_QUEUE = GROUP + "worked 2 dead 1\n";

    private static Path clients;
    private static SecureNode node;

    @BeforeAll
    static void generateAndStart(@TempDir Path scratch) throws IOException, GeneralSecurityException {
        node = new SecureNode(scratch);
        node.start();
        clients = ClientTools.generate(scratch, "go", "java", "python", "typescript");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void java() throws IOException, GeneralSecurityException {
        Path classes = clients.resolve("java-classes");
        List<String> libraries = files(Folders.target().resolve("generator"), ".jar");
        libraries.removeIf(jar -> jar.contains("openapi-generator-cli"));
        String classPath = String.join(File.pathSeparator, libraries);
        List<String> command = new ArrayList<>(List.of(
                ClientTools.jdk("javac"),
                "-J-XX:+UseSerialGC",
                "-J-XX:TieredStopAtLevel=1",
                "-nowarn",
                "-proc:none",
                "-d",
                classes.toString(),
                "-cp",
                classPath));
        command.addAll(files(clients.resolve("java/src/main/java"), ".java"));
        command.add(EXAMPLES.resolve("Example.java").toString());
        run(command, Map.of(), clients);
        node.check(
                "java", ClientTools.java("-cp", classes + File.pathSeparator + classPath, "Example"), Map.of(), GROUP);
    }

    @Test
    void typescript(@TempDir Path program) throws IOException, GeneralSecurityException {
        Folders.copy(clients.resolve("typescript"), program.resolve("client"));
        // as clients.md advises; this file is the generator's own, and is the same for every API
        Path runtime = program.resolve("client/runtime.ts");
        Files.writeString(runtime, "// @ts-nocheck\n" + Files.readString(runtime));
        checkTypeScript("example", program, GROUP_AND_QUEUE);
    }

    @Test
    void openapiFetch(@TempDir Path program) throws IOException, GeneralSecurityException {
        String generator = module("openapi-typescript", "bin/cli.js");
        run(
                List.of("node", generator, DOCUMENT, "--default-non-nullable=false", "-o", "schema.d.ts"),
                Map.of(),
                program);
        Files.createSymbolicLink(program.resolve("node_modules"), Path.of(module("openapi-fetch", "..")));
        checkTypeScript("example-openapi-fetch", program, "");
    }

    @Test
    void heyApi(@TempDir Path program) throws IOException, GeneralSecurityException {
        String generator = module("@hey-api/openapi-ts", "bin/run.js");
        Folders.copy(ClientTools.SETTINGS, program.resolve("openapi/generators"));
        Files.copy(Path.of(DOCUMENT), program.resolve("openapi/openapi.yaml"));
        run(List.of("node", generator, "-f", "openapi/generators/hey-api.mjs"), Map.of(), program);
        checkTypeScript("example-hey-api", program, "");
    }

    @Test
    void python() throws IOException, GeneralSecurityException {
        ClientTools.assumePython();
        node.check(
                "python",
                List.of("python3", EXAMPLES.resolve("example.py").toString()),
                Map.of("PYTHONPATH", clients.resolve("python").toString()),
                GROUP_AND_QUEUE);
    }

    @Test
    void go() throws IOException, GeneralSecurityException {
        assumeTrue(Commands.find("go").isPresent(), "Go is not installed: the Go client is not run");
        Path program = clients.resolve("go-program");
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
        node.check("go", List.of(program.resolve("program").toString()), Map.of(), GROUP);
    }

    @Test
    void theRecommendedRulesOfRedoclyReportNoError() throws IOException {
        String report = run(
                List.of(
                        "node",
                        module("@redocly/cli", "bin/cli.js"),
                        "lint",
                        "--extends=recommended",
                        "--format=json",
                        DOCUMENT),
                Map.of("REDOCLY_TELEMETRY", "off", "REDOCLY_SUPPRESS_UPDATE_NOTICE", "true"),
                clients);
        assertThat(report, Rest.JSON.readTree(report).at("/totals/errors").asInt(-1), is(0));
    }

    private static void checkTypeScript(String example, Path program, String extras)
            throws IOException, GeneralSecurityException {
        Files.copy(EXAMPLES.resolve(example + ".ts"), program.resolve("example.ts"));
        Files.writeString(program.resolve("package.json"), "{\"type\":\"module\"}");
        String options = "--strict --noUncheckedIndexedAccess --module nodenext --target es2022"
                + " --lib es2022,dom,dom.iterable --skipDefaultLibCheck example.ts";
        List<String> command = new ArrayList<>(List.of("node", module("@typescript/native", "bin/tsc")));
        command.addAll(List.of(options.split(" ", -1)));
        run(command, Map.of(), program);
        node.check(example, List.of("node", program.resolve("example.js").toString()), Map.of(), extras);
    }

    private static String module(String name, String file) {
        return NodeModules.install("tests/typescript", name).resolve(file).toString();
    }
}
