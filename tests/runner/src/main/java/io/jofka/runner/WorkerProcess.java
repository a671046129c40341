package io.jofka.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.runner.TestResult.Outcome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A {@link Worker} as the runner sees it. */
final class WorkerProcess implements AutoCloseable {
    /** The harness of the black-box tests prints lines that begin like these. */
    private static final String NODE_PROCESS = "Starting the node process ";

    private static final String EMBEDDED_NODE = "Starting the embedded node ";
    private static final int EXIT_TIMEOUT_S = 60;

    private final Path launched;
    private final Process process;
    private final BufferedReader output;
    private final Writer input;
    private volatile boolean hasTimedOut;

    /** @param launched the directory in which each node that a launcher starts leaves a file */
    WorkerProcess(ProcessBuilder command, Path launched) {
        this.launched = launched;
        try {
            process = command.redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        output = process.inputReader(UTF_8);
        input = process.outputWriter(UTF_8);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Runs a job. If the JVM ends or exceeds the timeout, the job has failed and this worker takes no other. */
    ClassResult run(Job job, Path logFile, Duration timeout) {
        long began = System.nanoTime();
        Duration cpuBefore = CpuTime.of(process.toHandle());
        Path threads = Path.of(logFile + ".threads");
        CompletableFuture<Boolean> finished =
                new CompletableFuture<Boolean>().completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS);
        var _ = finished.thenAcceptAsync(isInTime -> {
            if (!isInTime) {
                hasTimedOut = true;
                dumpThreads(threads);
                kill();
            }
        });
        List<TestResult> tests = new ArrayList<>();
        List<String> starts = new ArrayList<>();
        TextFiles.write(logFile, "");
        try (Writer log = Files.newBufferedWriter(logFile)) {
            if (!send(job) || !readUntilDone(log, tests, starts)) {
                String reason = hasTimedOut
                        ? "The class has not ended within " + timeout.toSeconds()
                                + " s (TEST_MINUTES). Its threads are in " + threads + ".*"
                        : "The JVM of the class ended with the exit code "
                                + process.onExit().join().exitValue() + ".";
                tests.add(new TestResult(Outcome.FAILED, "", 0, reason));
                kill();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            finished.complete(true);
        }
        for (String method : job.methods()) {
            if (tests.stream()
                    .noneMatch(test ->
                            test.method().equals(method) || test.method().isEmpty())) {
                tests.add(new TestResult(Outcome.FAILED, method, 0, "The class has no test with this name."));
            }
        }
        Duration cpu = CpuTime.of(process.toHandle()).minus(cpuBefore);
        int processes = (int)
                starts.stream().filter(line -> line.startsWith(NODE_PROCESS)).count();
        return new ClassResult(
                job,
                List.copyOf(tests),
                Duration.ofNanos(System.nanoTime() - began),
                cpu.isNegative() ? Duration.ZERO : cpu,
                processes + takeLaunchedNodes(),
                starts.size() - processes,
                logFile);
    }

    private int takeLaunchedNodes() {
        List<Path> files = TextFiles.list(launched);
        files.forEach(TextFiles::delete);
        return files.size();
    }

    private boolean send(Job job) {
        List<String> fields = new ArrayList<>(List.of(job.testClass().name(), job.tags()));
        fields.addAll(job.methods());
        try {
            input.write(String.join("\t", fields) + "\n");
            input.flush();
            return true;
        } catch (IOException e) {
            // the JVM has ended, which the caller reports
            return false;
        }
    }

    /** Returns false if the output ends first. */
    private boolean readUntilDone(Writer log, List<TestResult> tests, List<String> starts) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            // a test may have printed the start of a line
            int result = line.indexOf(Worker.RESULT);
            if (line.endsWith(Worker.DONE)) {
                return true;
            } else if (result >= 0) {
                log.write(line, 0, result);
                tests.add(TestResult.decode(line.substring(result + Worker.RESULT.length())));
            } else {
                log.write(line + "\n");
                log.flush();
                if (line.startsWith(NODE_PROCESS) || line.startsWith(EMBEDDED_NODE)) {
                    starts.add(line);
                }
            }
        }
        return false;
    }

    private void dumpThreads(Path prefix) {
        Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .filter(each -> each.info().command().orElse("").endsWith("java"))
                .forEach(jvm -> {
                    // unlike Thread.print, this includes virtual threads
                    List<String> command = List.of(
                            WorkerCommand.jdkProgram("jcmd"),
                            "" + jvm.pid(),
                            "Thread.dump_to_file",
                            "-overwrite",
                            prefix + "." + jvm.pid());
                    try {
                        Process jcmd = new ProcessBuilder(command)
                                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                .start();
                        jcmd.onExit()
                                .completeOnTimeout(jcmd, EXIT_TIMEOUT_S, TimeUnit.SECONDS)
                                .join()
                                .destroyForcibly();
                    } catch (IOException e) {
                        Progress.print("The threads of process " + jvm.pid() + " cannot be saved: " + e.getMessage());
                    }
                });
    }

    /** Uses handles, since {@link Process#destroyForcibly} would close the output under its reader. */
    private void kill() {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    /** Lets the worker close what its tests have shared. */
    @Override
    public void close() {
        var _ = process.onExit()
                .completeOnTimeout(process, EXIT_TIMEOUT_S, TimeUnit.SECONDS)
                .thenRunAsync(this::kill);
        try (output) {
            input.close();
            output.transferTo(Writer.nullWriter());
        } catch (IOException e) {
            // it has ended by itself, which has failed its job
            kill();
        }
    }
}
