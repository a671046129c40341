package io.jofka.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * CPU time, resident memory and open files of a process, read from {@code /proc} on Linux. Memory shared by several
 * processes is divided among them (Pss), so that sums count it once.
 */
public record ProcessFigures(double cpuSeconds, long residentBytes, long openFiles) {
    private static final double TICKS_PER_SECOND = 100;

    /** Reads the figures of a running process. */
    public static ProcessFigures of(long pid) {
        Path proc = Path.of("/proc", Long.toString(pid));
        try {
            double cpu = cpuSecondsIn(Files.readString(proc.resolve("stat")));
            long resident = 0;
            for (String line : Files.readAllLines(proc.resolve("smaps_rollup"))) {
                if (line.startsWith("Pss:")) {
                    resident = Long.parseLong(line.replaceAll("\\D", "")) * 1024;
                }
            }
            try (var files = Files.list(proc.resolve("fd"))) {
                return new ProcessFigures(cpu, resident, files.count());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The CPU time of a JVM's JIT compilers. Their threads must not end: {@code -XX:-UseDynamicNumberOfCompilerThreads}. */
    public static double compilerSeconds(long pid) {
        try (var threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            double seconds = 0;
            for (Path thread : threads) {
                try {
                    String stat = Files.readString(thread.resolve("stat"));
                    seconds += stat.contains(" CompilerThre") ? cpuSecondsIn(stat) : 0;
                } catch (IOException ended) {
                    // other threads may end at any time
                }
            }
            return seconds;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static double cpuSecondsIn(String stat) {
        List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
        return (Long.parseLong(fields.get(11)) + Long.parseLong(fields.get(12))) / TICKS_PER_SECOND;
    }

    public double residentMiB() {
        return residentBytes / (1024.0 * 1024.0);
    }
}
