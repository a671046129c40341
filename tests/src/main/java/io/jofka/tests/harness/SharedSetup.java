package io.jofka.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** Creates files that tests share. Test classes run in several JVMs at once, and none may use what another is writing. */
public final class SharedSetup {
    private SharedSetup() {}

    /** Checks whether the files exist, and creates them if not. */
    @FunctionalInterface
    public interface Step {
        void run() throws IOException;
    }

    /** Runs the step while no other thread or JVM runs one with this name. */
    public static synchronized void exclusively(String name, Step step) {
        try {
            Files.createDirectories(Folders.target());
            try (FileChannel lock = FileChannel.open(
                    Folders.target().resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                // released when the channel is closed
                lock.lock();
                step.run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
