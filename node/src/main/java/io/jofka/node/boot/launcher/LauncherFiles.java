package io.jofka.node.boot.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Reads, writes and deletes the small files of the launcher. */
final class LauncherFiles {
    private LauncherFiles() {}

    /** Empty if the file does not exist. */
    static String read(Path file) throws IOException {
        try {
            return Files.isRegularFile(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
        } catch (NoSuchFileException justDeleted) {
            return "";
        }
    }

    /** Replaces a file atomically, since other launchers read without the lock. Only its owner can read it, since it may have secrets. */
    static void write(Path file, String text) throws IOException {
        Path temporary = Files.createTempFile(Files.createDirectories(file.getParent()), ".", ".new");
        try {
            Files.move(Files.writeString(temporary, text), file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Does not follow symbolic links. */
    static void deleteTree(Path root) throws IOException {
        if (Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            MoreFiles.deleteRecursively(root, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    /** Returns whether the directory is gone. */
    static boolean deleteIfEmpty(Path directory) throws IOException {
        try {
            return Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) && Files.deleteIfExists(directory);
        } catch (DirectoryNotEmptyException hasOtherFiles) {
            return false;
        }
    }
}
