package io.jofka.streams.run;

import io.jofka.api.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps a folder for one user, among all processes of the machine. */
final class DirectoryLock implements AutoCloseable {
    private static final String FILE = "lock";
    /**
     * Folders of this process. Their lock files must not be opened again: closing one would end the lock of the process.
     */
    private static final Set<Path> OURS = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final FileChannel file;

    private DirectoryLock(Path directory, FileChannel file) {
        this.directory = directory;
        this.file = file;
    }

    /** Whether the folder has had a user. */
    static boolean isKnown(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    /** Returns empty if somebody else has the folder, which is created if it is not there. */
    static Optional<DirectoryLock> take(Path directory) throws IOException {
        Path known = directory.toAbsolutePath().normalize();
        if (!OURS.add(known)) {
            return Optional.empty();
        }
        FileChannel file = null;
        boolean isLocked = false;
        try {
            // state can do without permissions where the file system has none
            var _ = PrivateFiles.restrict(Files.createDirectories(known));
            file = FileChannel.open(known.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            isLocked = file.tryLock() != null;
            return isLocked ? Optional.of(new DirectoryLock(known, file)) : Optional.empty();
        } finally {
            if (!isLocked) {
                if (file != null) {
                    file.close();
                }
                OURS.remove(known);
            }
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            OURS.remove(directory);
        }
    }
}
