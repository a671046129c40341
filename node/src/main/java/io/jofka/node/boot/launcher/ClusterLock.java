package io.jofka.node.boot.launcher;

import io.jofka.api.TextFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets one launcher at a time change a cluster: two would start the same nodes twice. The lock is a directory with the pid of its
 * holder, so that the lock of a killed launcher can be taken over.
 */
final class ClusterLock implements AutoCloseable {
    private static final int MAX_ATTEMPTS = 50;

    private final Path directory;
    private final AtomicBoolean isHeld = new AtomicBoolean(true);

    ClusterLock(Path cluster) throws IOException {
        directory = Path.of(cluster + ".lock");
        Files.createDirectories(directory.getParent());
        for (int attempt = 1; !tryCreate(); attempt++) {
            String holder = LauncherFiles.read(directory.resolve("pid")).strip();
            if (holder.matches("[0-9]{1,18}")
                    && ProcessHandle.of(Long.parseLong(holder)).isEmpty()) {
                LauncherFiles.deleteTree(directory);
            } else if (attempt < MAX_ATTEMPTS) {
                Script.pause();
            } else {
                throw new LauncherFailure("another launcher (pid " + (holder.isEmpty() ? "unknown" : holder)
                        + ") is changing the cluster in " + cluster + "; wait for it, or delete " + directory
                        + " if it no longer runs");
            }
        }
        Files.writeString(directory.resolve("pid"), ProcessHandle.current().pid() + "\n");
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    private boolean tryCreate() throws IOException {
        try {
            Files.createDirectory(directory);
            return true;
        } catch (FileAlreadyExistsException held) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            if (isHeld.getAndSet(false)) {
                LauncherFiles.deleteTree(directory);
            }
        } catch (IOException e) {
            System.err.println("note: the lock stays until the next command: " + TextFiles.describe(e));
        }
    }
}
