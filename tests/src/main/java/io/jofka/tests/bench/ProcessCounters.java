package io.jofka.tests.bench;

import io.jofka.tests.harness.ProcessFigures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What processes have done so far, from {@code /proc} on Linux. Context switches are those of the threads that still exist. */
record ProcessCounters(double cpuSeconds, long reads, long writes, long switches) {
    static ProcessCounters of(List<Long> pids) {
        List<Path> processes =
                pids.stream().map(pid -> Path.of("/proc", pid.toString())).toList();
        return new ProcessCounters(
                pids.stream()
                        .mapToDouble(pid -> ProcessFigures.of(pid).cpuSeconds())
                        .sum(),
                processes.stream()
                        .mapToLong(process -> sum(process.resolve("io"), "syscr:"))
                        .sum(),
                processes.stream()
                        .mapToLong(process -> sum(process.resolve("io"), "syscw:"))
                        .sum(),
                processes.stream().mapToLong(ProcessCounters::switches).sum());
    }

    private static long switches(Path process) {
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            return threads.mapToLong(thread -> sum(thread.resolve("status"), "ctxt_switches:"))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long sum(Path file, String name) {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.contains(name))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw new UncheckedIOException(e);
            }
            // the thread has ended
            return 0;
        }
    }

    /** Adds the counts since {@code before}, divided by an amount of work. */
    void report(ProcessCounters before, Figures figures, String target, String config, double amount, String unit) {
        figures.add(target, "read_calls", config, (reads - before.reads) / amount, "per " + unit);
        figures.add(target, "write_calls", config, (writes - before.writes) / amount, "per " + unit);
        figures.add(target, "context_switches", config, (switches - before.switches) / amount, "per " + unit);
    }
}
