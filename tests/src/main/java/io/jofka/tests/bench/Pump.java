package io.jofka.tests.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.requests.AbstractRequest;

/** Compiles and runs {@code tests/bench/pump.c}, the client that costs almost no CPU time. Its source explains the roles. */
final class Pump {
    private final Path scratch;
    private final Path program;
    private int files;

    /** What the client has printed, and the counters of the server around the measurement. */
    record Result(Map<String, Double> values, ProcessCounters before, ProcessCounters after) {
        double get(String name) {
            return Objects.requireNonNull(values.get(name), name);
        }
    }

    Pump(Path scratch) {
        this.scratch = scratch;
        program = scratch.resolve("pump");
        String source = Folders.root().resolve("tests/bench/pump.c").toString();
        Commands.run(Duration.ofMinutes(1), List.of("cc", "-O2", "-Wall", "-o", program.toString(), source))
                .orFail();
    }

    /** Returns the argument for a connection that repeats this request. */
    String connection(String role, int port, AbstractRequest request) {
        try {
            Path file = scratch.resolve(Integer.toString(files++));
            Files.write(file, KafkaConnection.frame(request, KafkaConnection.header(request, 0)));
            return role + ":" + port + ":" + file.getFileName();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Result run(BenchTarget target, List<String> connections, int inFlight, double seconds) {
        List<String> command =
                new ArrayList<>(List.of(program.toString(), Double.toString(seconds), Integer.toString(inFlight)));
        command.addAll(connections);
        try {
            Process process = new ProcessBuilder(command)
                    .directory(scratch.toFile())
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader output = process.inputReader(UTF_8)) {
                expect(target, output, "ready");
                ProcessCounters before = ProcessCounters.of(target.server().pids());
                process.outputWriter(UTF_8).append('\n').flush();
                Map<String, Double> values = Stream.of(
                                expect(target, output, "requests=").split(" ", -1))
                        .map(pair -> pair.split("=", -1))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> Double.valueOf(pair[1])));
                return new Result(
                        values, before, ProcessCounters.of(target.server().pids()));
            } finally {
                process.destroyForcibly().onExit().join();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String expect(BenchTarget target, BufferedReader output, String start) throws IOException {
        String line = output.readLine();
        if (line == null || !line.startsWith(start)) {
            throw new IllegalStateException(target.name() + ": " + (line == null ? "the client has crashed" : line));
        }
        return line;
    }
}
