package io.jofka.node.boot;

import io.jofka.api.TextFiles;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks before the start that the node may use its data folder: later failures name only the path. */
final class DataDirectory {
    private DataDirectory() {}

    /** Whether this process can create files in a folder. */
    static boolean isWritable(Path directory) {
        return Files.isWritable(directory) && Files.isExecutable(directory);
    }

    /**
     * Why the folder cannot be used. Creates nothing.
     *
     * @param directory absolute
     */
    static Optional<String> fault(Path directory, Predicate<Path> writable) {
        Path existing = directory;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        for (Path part : List.of(existing, directory.resolve("metadata"), directory.resolve("log"))) {
            if (!Files.exists(part)) {
                continue;
            }
            if (!Files.isDirectory(part)) {
                return Optional.of("The data folder " + directory + " cannot be used: " + part + " is not a folder.");
            }
            if (!writable.test(part) && isReadOnly(part)) {
                return Optional.of(
                        "The data folder " + directory + " cannot be used: " + part
                                + " is on a read-only file system. With systemd, add it to ReadWritePaths= (docs/operate/install.md).");
            }
            if (!writable.test(part)) {
                return Optional.of("The data folder " + directory + " cannot be used: permission denied for user "
                        + System.getProperty("user.name") + " in " + part
                        + ". Change the owner of that folder, or set jofka.data-dir.");
            }
        }
        return Optional.empty();
    }

    private static boolean isReadOnly(Path directory) {
        try {
            directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
            return false;
        } catch (IOException rejected) {
            return TextFiles.reason(rejected).contains("read-only");
        }
    }

    /** Creates a missing folder so that only its owner can open it. */
    static void create(Path directory) {
        try {
            if (!Files.exists(directory)) {
                Files.createDirectories(directory);
                restrict(directory);
            }
        } catch (IOException e) {
            throw new StartFailure("The data folder cannot be created: " + TextFiles.describe(e) + ".", e);
        }
    }

    /** The metadata has the password hashes of all users. */
    static void protect(Path directory) {
        restrict(directory.resolve("metadata"));
    }

    private static void restrict(Path directory) {
        try {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException | UnsupportedOperationException e) {
            System.getLogger(DataDirectory.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "other users of this machine may be able to read {0}: {1}",
                            directory,
                            e.toString());
        }
    }
}
