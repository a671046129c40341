package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Disk;
import io.jofka.node.storage.disk.NioDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes and one lock. */
class DirectoryLockTest {
    private static final int TAKEN = 10;
    private static final int REJECTED = 11;

    @TempDir
    private Path directory;

    /** The other process. */
    public static void main(String[] args) {
        try (Closeable lock = new NioDisk().lock(Path.of(args[0]))) {
            System.exit(lock == null ? 1 : TAKEN);
        } catch (IOException held) {
            System.exit(REJECTED);
        }
    }

    private static int otherProcess(Path file) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(String.valueOf(System.getProperty("java.home")), "bin", "java")
                                .toString(),
                        "-Xmx64m",
                        "-cp",
                        String.valueOf(System.getProperty("java.class.path")),
                        DirectoryLockTest.class.getName(),
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat("the other process ends", process.waitFor(60, TimeUnit.SECONDS), is(true));
        return process.exitValue();
    }

    @Test
    void lockIsKeptWhenASecondOwnerInThisProcessIsRefused() throws Exception {
        Disk disk = new NioDisk();
        Path file = directory.resolve("lock");
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);
        try (Closeable lock = disk.lock(file)) {
            assertThat(lock != null, is(true));
            for (Path path : new Path[] {file, link}) {
                try (Closeable second = new NioDisk().lock(path)) {
                    throw new AssertionError("taken twice: " + second);
                } catch (IOException held) {
                    assertThat(otherProcess(file), is(REJECTED));
                }
            }
        }
        assertThat(otherProcess(file), is(TAKEN));
    }
}
