package io.jofka.node.boot.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The shell script that has started this program. It also starts the nodes, with the options of their JVMs.
 *
 * @param name as the user types it
 */
record Script(Path file, String name) {
    /** Runs a short command, and returns its output and errors. */
    static Result run(ProcessBuilder command) throws IOException {
        Process process = command.redirectErrorStream(true).start();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), UTF_8);
            return new Result(process.onExit().join().exitValue() == 0, text.strip());
        }
    }

    record Result(boolean succeeded, String output) {}

    /** Waits between two checks of another process. */
    static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
}
