package io.jofka.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps other users of the machine away from records and secrets, where the file system has POSIX permissions. */
public final class PrivateFiles {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private PrivateFiles() {}

    /**
     * Closes a directory, and so all that is in it, to everyone but its owner. Returns false if it stays open: only its owner may
     * change it, and some file systems reject or ignore the change.
     */
    public static boolean restrict(Path directory) {
        try {
            if (!Files.getPosixFilePermissions(directory).equals(OWNER_ONLY)) {
                Files.setPosixFilePermissions(directory, OWNER_ONLY);
            }
            return Files.getPosixFilePermissions(directory).equals(OWNER_ONLY);
        } catch (IOException | UnsupportedOperationException rejected) {
            return false;
        }
    }

    /** Creates an empty file that only its owner can read. */
    public static Path createFile(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                : Files.createFile(file);
    }
}
