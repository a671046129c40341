package io.jofka.tests.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The log files of servers, in {@code tests/target/nodes}. */
public final class NodeLogs {
    private static final int TAIL_LINES = 60;
    private static final AtomicInteger COUNT = new AtomicInteger();

    private NodeLogs() {}

    /** A path that no other server of this run has. */
    static Path next(String name) {
        Path folder = Folders.target().resolve("nodes");
        Folders.make(folder);
        return folder.resolve(name + "-" + ProcessHandle.current().pid() + "-" + COUNT.incrementAndGet() + ".log");
    }

    /** The path of a log and its last lines. */
    public static String tail(Path log) {
        try {
            List<String> lines = Files.exists(log) ? Files.readAllLines(log) : List.of();
            return log + ":\n" + String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return log + ": " + e.getMessage();
        }
    }
}
