package io.jofka.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Measures the processor time of a process with all that it has started. */
final class CpuTime {
    private static final int TICK_MS = 10;
    /** After the name of the process: its time in user and in kernel mode, and the same for its ended children. */
    private static final int FIRST_TIME_FIELD = 11;

    private CpuTime() {}

    static Duration of(ProcessHandle root) {
        return Stream.concat(Stream.of(root), root.descendants())
                .map(CpuTime::ofOne)
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration ofOne(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            return Duration.ofMillis(TICK_MS
                    * Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1))
                            .skip(FIRST_TIME_FIELD)
                            .limit(4)
                            .mapToLong(Long::parseLong)
                            .sum());
        } catch (IOException e) {
            // the process has ended, or the system is not Linux and does not tell the time of ended children
            return process.info().totalCpuDuration().orElse(Duration.ZERO);
        }
    }
}
