package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoryTest {
    @TempDir
    Path directory;

    @Test
    void aFolderOfAnotherUserIsNamed() throws IOException {
        Path data = directory.resolve("data");
        Path log = Files.createDirectories(data.resolve("log"));
        assertThat(DataDirectory.fault(data, _ -> true), is(Optional.empty()));
        assertThat(
                DataDirectory.fault(data, part -> !part.equals(log)).orElse(""),
                containsString("permission denied for user " + System.getProperty("user.name") + " in " + log));
    }

    @Test
    void recordsAndMetadataOfAnExistingFolderBecomePrivate() throws IOException {
        for (String part : List.of("log", "metadata", "")) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(directory.resolve(part)), PosixFilePermissions.fromString("rwxrwxr-x"));
        }
        DataDirectory.create(directory);
        DataDirectory.protect(directory);
        for (String part : List.of("log", "metadata", "")) {
            String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(part)));
            assertThat(part, mode, is(part.isEmpty() ? "rwxrwxr-x" : "rwx------"));
        }
    }

    @Test
    void aMissingFolderNeedsAParentThatCanBeWritten() throws IOException {
        Path missing = directory.resolve("a/b/data");
        assertThat(DataDirectory.fault(missing, directory::equals), is(Optional.empty()));
        assertThat(DataDirectory.fault(missing, _ -> false).orElse(""), containsString("permission denied"));
        Path file = Files.createFile(directory.resolve("file"));
        assertThat(DataDirectory.fault(file.resolve("data"), _ -> true).orElse(""), containsString("is not a folder"));
    }
}
