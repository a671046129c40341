package io.jofka.tests.tools;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A Java program of Apache Kafka's own, with the libraries of its own version (tests/bench/prepare fetches them). */
public final class KafkaProgram implements AutoCloseable {
    static final Path LIBRARIES = Folders.target().resolve("kafka/tools");

    private static final int TAIL = 10;

    private final Process process;
    private final Path log;

    private KafkaProgram(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    public static boolean isThere() {
        return Files.exists(LIBRARIES.resolve(".complete"));
    }

    static List<String> command(String... program) {
        return Commands.java(Stream.concat(Stream.of("-Xmx256m", "-cp", LIBRARIES + "/*"), Stream.of(program))
                .toList());
    }

    /** Runs it to its end. */
    public static String run(Duration deadline, String... program) {
        return Commands.run(deadline, command(program)).orFail();
    }

    public static KafkaProgram start(String name, String... program) throws IOException {
        Path log = Files.createDirectories(Folders.target().resolve("nodes")).resolve(name + ".log");
        return new KafkaProgram(
                new ProcessBuilder(new ArrayList<>(command(program)))
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start(),
                log);
    }

    public boolean alive() {
        return process.isAlive();
    }

    /** What it has printed until now. */
    public List<String> lines() {
        try {
            return Files.readAllLines(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The end of that. */
    public String tail() {
        List<String> lines = lines();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL), lines.size()));
    }

    /** Sends SIGKILL and waits for the end. */
    public void kill() {
        process.destroyForcibly();
        Await.until(Duration.ofSeconds(30), "the program has ended", () -> !process.isAlive());
    }

    @Override
    public String toString() {
        return process + ": " + String.join("\n", lines());
    }

    @Override
    public void close() {
        kill();
    }
}
