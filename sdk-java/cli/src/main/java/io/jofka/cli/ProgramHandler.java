package io.jofka.cli;

import io.jofka.api.model.FailureReason;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Job;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.error.JofkaException;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a program for each job. Thread-safe. */
final class ProgramHandler implements Job.Handler<byte[], byte[]> {
    /** EX_DATAERR of sysexits.h. */
    private static final int REJECTS = 65;

    /** Systems limit the size of an environment variable. */
    private static final int MAX_KEY = 10_000;

    private static final int TERMINATION_S = 5;

    /** Replaces bytes that are not UTF-8. */
    private static final int NOT_TEXT = 0xFFFD;

    /** Exit codes after SIGHUP, SIGINT or SIGTERM. A terminal sends these signals to this process, too. */
    private static final Set<Integer> SIGNALLED = Set.of(129, 130, 143);

    private final Interruption interruption;
    private final List<String> command;
    private final @Nullable JofkaClient decoder;
    private volatile @Nullable IOException startFailure;
    private volatile @Nullable JofkaException readFailure;

    /**
     * @param decoder null to pass on the stored bytes
     * @throws IllegalArgumentException if there is no such program; otherwise every record would fail
     */
    ProgramHandler(List<String> command, Interruption interruption, @Nullable JofkaClient decoder) {
        this.decoder = decoder;
        this.interruption = interruption;
        String name = command.getFirst();
        Stream<Path> places = name.contains("/") || name.contains(File.separator)
                ? Stream.of(Path.of(name))
                : Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                        .map(directory -> Path.of(directory, name));
        Usage.rejectIf(
                places.noneMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file)),
                "'" + name + "' is not an executable program");
        this.command = List.copyOf(command);
    }

    @Override
    public void handle(Job<byte[], byte[]> job) {
        if (interruption.requested()) {
            job.giveBack();
            return;
        }
        try {
            List<String> errors = new ArrayList<>();
            ConsumerRecord<byte[], byte[]> record = decoder == null
                    ? job.record()
                    : decoder.decode(List.of(job.record()), null, (_, reason) -> errors.add(reason))
                            .getFirst();
            if (errors.isEmpty()) {
                run(job, record);
            } else {
                job.release("The record cannot be decoded: " + errors.getFirst());
            }
        } catch (JofkaException failure) {
            if (!failure.isRetriable()) {
                readFailure = failure;
            }
            job.giveBack();
        }
    }

    private void run(Job<byte[], byte[]> job, ConsumerRecord<byte[], byte[]> record) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.INHERIT);
        builder.environment()
                .putAll(Map.of(
                        "JOFKA_TOPIC", record.topic(),
                        "JOFKA_PARTITION", Integer.toString(record.partition()),
                        "JOFKA_OFFSET", Long.toString(record.offset()),
                        "JOFKA_DELIVERY_COUNT", Integer.toString(job.deliveryCount())));
        String key = record.key() == null ? null : new String(record.key(), StandardCharsets.UTF_8);
        builder.environment()
                .compute(
                        "JOFKA_KEY",
                        (name, inherited) -> key == null
                                        || key.length() > MAX_KEY
                                        || key.contains("\0")
                                        || key.indexOf(NOT_TEXT) >= 0
                                ? null
                                : key);
        builder.environment().compute("JOFKA_SCHEDULED_AT", (name, inherited) -> scheduledAt(record));
        try {
            Process process = builder.start();
            Thread.startVirtualThread(() -> feed(process, record.value()));
            await(process, job);
        } catch (IOException failure) {
            startFailure = failure;
            job.giveBack();
        }
    }

    /** The due time of a schedule's record, in RFC 3339. */
    private static @Nullable String scheduledAt(ConsumerRecord<byte[], byte[]> record) {
        String ms = record.header("jofka-scheduled-at");
        return ms != null && ms.matches("\\d{1,15}")
                ? Instant.ofEpochMilli(Long.parseLong(ms)).toString()
                : null;
    }

    /** Throws if the program could not be started for a job, or its record could not be read. */
    void check() throws IOException {
        JofkaException unread = readFailure;
        if (unread != null) {
            throw unread;
        }
        IOException failure = startFailure;
        if (failure != null) {
            throw new IOException(
                    failure.getMessage() + ". Check the program and the interpreter in its first line.", failure);
        }
    }

    private void await(Process process, Job<byte[], byte[]> job) {
        ErrorOutput errors = new ErrorOutput(process);
        try {
            int exit = process.waitFor();
            String reason = FailureReason.of("The program exited with " + exit + ".", errors.awaitEnd());
            if (exit == REJECTS) {
                job.reject(reason);
            } else if (exit != 0 && !interruption.pause(Duration.ofSeconds(SIGNALLED.contains(exit) ? 1 : 0))) {
                job.giveBack();
            } else if (exit != 0) {
                job.release(reason);
            }
        } catch (InterruptedException stopped) {
            terminate(process);
            Thread.currentThread().interrupt();
        }
    }

    /** Sends SIGTERM to the program and its children, and SIGKILL to those that have not ended in time. */
    private static void terminate(Process process) {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, TERMINATION_S, TimeUnit.SECONDS)
                .join();
        Stream.concat(all.stream(), process.descendants()).toList().forEach(ProcessHandle::destroyForcibly);
    }

    private static void feed(Process process, byte @Nullable [] value) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(value == null ? new byte[0] : value);
        } catch (IOException notRead) {
            // a program need not read its input; its exit code decides
        }
    }
}
