package io.jofka.cli;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Job;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a program for each job. Thread-safe. */
final class ProgramHandler implements Job.Handler<String, byte[]> {
    /** EX_DATAERR of sysexits.h. */
    private static final int REJECTS = 65;

    /** Systems limit the size of an environment variable. */
    private static final int MAX_KEY = 10_000;

    private final List<String> command;

    /** @throws IllegalArgumentException if there is no such program; otherwise every record would fail */
    ProgramHandler(List<String> command) {
        String name = command.getFirst();
        Stream<Path> places = name.contains("/") || name.contains(File.separator)
                ? Stream.of(Path.of(name))
                : Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                        .map(folder -> Path.of(folder, name));
        Usage.reject(
                places.noneMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file)),
                "'" + name + "' is not an executable program");
        this.command = List.copyOf(command);
    }

    @Override
    public void handle(Job<String, byte[]> job) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        ConsumerRecord<String, byte[]> record = job.record();
        builder.environment()
                .putAll(Map.of(
                        "JOFKA_TOPIC", record.topic(),
                        "JOFKA_PARTITION", Integer.toString(record.partition()),
                        "JOFKA_OFFSET", Long.toString(record.offset()),
                        "JOFKA_DELIVERY_COUNT", Integer.toString(job.deliveryCount())));
        String key = record.key();
        builder.environment()
                .compute(
                        "JOFKA_KEY",
                        (name, inherited) -> key == null || key.length() > MAX_KEY || key.contains("\0") ? null : key);
        Process process = builder.start();
        Thread.startVirtualThread(() -> feed(process, job.value()));
        try {
            int exit = process.waitFor();
            if (exit == REJECTS) {
                job.reject("The program exited with " + exit + ".");
            } else if (exit != 0) {
                job.release("The program exited with " + exit + ".");
            }
        } catch (InterruptedException stopped) {
            Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
            Thread.currentThread().interrupt();
        }
    }

    private static void feed(Process process, byte @Nullable [] value) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(value == null ? new byte[0] : value);
        } catch (IOException notRead) {
            // a program need not read its input; its exit code decides
        }
    }
}
