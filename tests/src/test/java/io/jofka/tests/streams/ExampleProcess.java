package io.jofka.tests.streams;

import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A program for stream processing as a process of its own: an example, or the class with this full name. */
final class ExampleProcess implements AutoCloseable {
    private final Path folder;
    private final Path output;
    private final Process process;

    /** Starts it in this folder. */
    ExampleProcess(String name, TestNode node, Path folder) {
        this(name, folder, List.of(node.rest().toString()));
    }

    ExampleProcess(String name, Path folder, List<String> arguments) {
        this.folder = folder;
        this.output = folder.resolve(name + ".txt");
        try {
            Files.createDirectories(folder);
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx64m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    name.contains(".") ? name : "io.jofka.examples.streams." + name));
            command.addAll(arguments);
            process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path folder() {
        return folder;
    }

    /** Sends SIGKILL. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Sends SIGTERM and waits for the end. Returns the exit code. */
    int stop() throws InterruptedException {
        process.destroy();
        return process.waitFor();
    }

    String printed() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
