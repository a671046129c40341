package io.jofka.tests.kafka;

import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A file of scenarios, and the settings of the servers that it needs. */
record ScenarioFile(String name, Settings settings, List<Scenario> scenarios) {
    static final Path FOLDER = Folders.root().resolve("tests/src/test/resources/kafka");

    record Settings(Map<String, String> kafka, Map<String, String> jofka) {}

    static List<ScenarioFile> all() {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .map(ScenarioFile::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ScenarioFile read(Path file) {
        try {
            return ScenarioParser.parse(file.getFileName().toString(), Files.readAllLines(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
