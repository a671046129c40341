package io.jofka.node.boot;

import io.jofka.api.PrivateFiles;
import io.jofka.api.TextFiles;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

    /**
     * Restricts the records and the metadata, which has the password hashes. A folder that existed stays as it is: it may be a mount
     * point, whose group Kubernetes would otherwise restore on all files at each start.
     */
    static void protect(Path directory) {
        Stream.of("metadata", "log")
                .map(directory::resolve)
                .filter(Files::exists)
                .forEach(DataDirectory::restrict);
    }

    private static void restrict(Path directory) {
        if (!PrivateFiles.restrict(directory)) {
            System.getLogger(DataDirectory.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "Other users of this machine may be able to read {0}, because its mode cannot be set to 700.",
                            directory);
        }
    }
}
