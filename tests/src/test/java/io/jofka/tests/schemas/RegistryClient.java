package io.jofka.tests.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.NodeModules;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A program of tests/schemas that runs a client of Confluent's registry. It finds the schemas and a value in its working
 * directory, uses a client with empty caches for each command, and answers with one line:
 *
 * <ul>
 *   <li>{@code write TYPE TOPIC prefix|header} registers the schema, and prints the serialized value in Base64, followed
 *       by the header with the schema id if the client can write one.
 *   <li>{@code read TYPE TOPIC BASE64} prints the value as JSON.
 * </ul>
 */
final class RegistryClient implements AutoCloseable {
    static final Path SOURCES = Folders.root().resolve("tests/schemas");

    private static final Map<String, String> SCHEMAS =
            Map.of("AVRO", "order.avsc", "PROTOBUF", "order.proto", "JSON", "order.schema.json");
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private final Path folder = Folders.temporary("registry-client");
    private final Kind kind;
    private final Process process;

    enum Kind {
        CONFLUENT_JS,
        KAFKAJS,
        PYTHON,
        JAVA;

        List<String> types() {
            return this == JAVA ? List.of("AVRO") : List.of("AVRO", "PROTOBUF", "JSON");
        }
    }

    RegistryClient(Kind kind, String url) throws IOException {
        String script = SOURCES.resolve("target/clients.js").toString();
        List<String> command = switch (kind) {
            case CONFLUENT_JS -> List.of("node", script, "confluent", url);
            case KAFKAJS -> List.of("node", script, "kafkajs", url);
            case PYTHON -> List.of("python3", SOURCES.resolve("client.py").toString(), url);
            case JAVA ->
                Commands.java(List.of(
                        "-Dstdout.encoding=UTF-8",
                        "-cp",
                        jars() + "/*",
                        SOURCES.resolve("JavaClient.java").toString(),
                        url));
        };
        for (String file : List.of("order.json", "money.proto")) {
            Files.copy(SOURCES.resolve(file), folder.resolve(file));
        }
        this.kind = kind;
        this.process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectError(folder.resolve("errors").toFile())
                .start();
    }

    /** Installs, checks and compiles the programs; skips the test if a tool is missing. */
    static void prepare() {
        for (String tool : List.of("python3", "protoc", "mypy", "ruff")) {
            assumeTrue(Commands.find(tool).isPresent(), tool + " is not installed (tests/prepare)");
        }
        assumeTrue(
                Files.exists(jars().resolve(".complete")), "the Java registry client is not installed (tests/prepare)");
        var _ = NodeModules.install("tests/schemas", "avsc");
        run(SOURCES, "node node_modules/typescript/bin/tsc");
        run(SOURCES, "ruff check --no-cache --line-length=120 client.py");
        run(SOURCES, "mypy --strict --cache-dir=target/mypy --no-site-packages --ignore-missing-imports client.py");
    }

    private static Path jars() {
        return Folders.target().resolve("kafka/registry-client");
    }

    private static void run(Path in, String command) {
        Commands.run(DEADLINE, List.of(command.split(" ", -1)), new byte[0], Map.of(), in)
                .orFail();
    }

    Kind kind() {
        return kind;
    }

    /** Gives the program a compatible schema that differs by this word from all others, and returns its text. */
    String revise(String type, String revision) throws IOException {
        String file = SCHEMAS.getOrDefault(type, type);
        String schema = Files.readString(SOURCES.resolve(file)).replace("REVISION", revision);
        Files.writeString(folder.resolve(file), schema);
        if (type.equals("PROTOBUF")) {
            run(folder, "protoc --include_imports --descriptor_set_out=order.desc order.proto");
        }
        return schema;
    }

    /** The value and, if there is one, the header with its schema id. */
    List<byte[]> write(String type, String topic, boolean idInHeader) throws IOException {
        return Stream.of(ask("write", type, topic, idInHeader ? "header" : "prefix")
                        .split(" ", -1))
                .map(Base64.getDecoder()::decode)
                .toList();
    }

    JsonNode read(String type, String topic, String base64) throws IOException {
        return Rest.JSON.readTree(ask("read", type, topic, base64));
    }

    private String ask(String... words) throws IOException {
        String command = String.join(" ", words);
        process.outputWriter(UTF_8).append(command).append('\n').flush();
        String answer = process.inputReader(UTF_8).readLine();
        if (answer == null) {
            throw new AssertionError(
                    kind + " failed to " + command + ":\n" + Files.readString(folder.resolve("errors")));
        }
        return answer;
    }

    @Override
    public void close() {
        process.destroyForcibly();
        Folders.delete(folder);
    }
}
