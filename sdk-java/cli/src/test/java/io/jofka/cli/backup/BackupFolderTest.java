package io.jofka.cli.backup;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.model.BackupContent;
import io.jofka.api.model.BackupPartition;
import io.jofka.api.model.BackupTopic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFolderTest {
    private static final String CHUNK = "00000000-0000-0000-0000-000000000007/chunks/00ff";
    private static final BackupContent CONTENT = new BackupContent(
            BackupContent.FORMAT,
            Instant.parse("2026-01-31T08:00:00Z"),
            List.of(new BackupTopic(
                    "orders", 3, Map.of("retention.ms", "1000"), List.of(new BackupPartition(5, 6, 1)))),
            List.of(),
            List.of(),
            0,
            0,
            0,
            0,
            List.of(),
            List.of(),
            null);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path scratch;

    private Path root() {
        return scratch.resolve("backup");
    }

    @BeforeEach
    void write() throws IOException {
        BackupFolder folder = BackupFolder.create(root());
        folder.write(CHUNK, new byte[] {1, 2, 3, 4});
        folder.finish(CONTENT);
    }

    private String rejected() {
        return String.valueOf(
                assertThrows(IOException.class, () -> BackupFolder.open(root()).verify())
                        .getMessage());
    }

    @Test
    void whatWasWrittenIsReadWithoutWhatFileManagersAdd() throws IOException {
        Files.writeString(root().resolve(".DS_Store"), "");
        Files.writeString(root().resolve(CHUNK).resolveSibling("._00ff"), "");
        BackupFolder folder = BackupFolder.open(root());
        folder.verify();

        assertThat(folder.content(), is(CONTENT));
        assertThat(folder.read(CHUNK, 1, 9), is(new byte[] {2, 3, 4}));
        assertThat(new String(folder.list("", 60), StandardCharsets.UTF_8), is("4 " + CHUNK + "\n"));
        assertThat(
                new String(folder.list(CHUNK, 1_000), StandardCharsets.UTF_8),
                matchesPattern("\\d+ SHA256SUMS\n\\d+ backup.json\n"));
    }

    @Test
    void aNodeReachesNoFileOutsideOfTheBackup() throws IOException {
        Files.writeString(scratch.resolve("secret"), "");
        BackupFolder folder = BackupFolder.open(root());

        for (String key :
                List.of("../secret", scratch + "/secret", CHUNK + "/../../../../secret", CHUNK.replace("00ff", ".."))) {
            assertThrows(IOException.class, () -> folder.read(key, 0, 1));
            assertThrows(IOException.class, () -> folder.write(key, new byte[1]));
        }
    }

    @Test
    void onlyTheOwnerCanReadTheFolder() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root())), is("rwx------"));
        assertThat(
                PosixFilePermissions.toString(Files.getPosixFilePermissions(root().resolve(CHUNK))), is("rw-------"));
    }

    @Test
    void aDamagedFileIsNamed() throws IOException {
        Files.write(root().resolve(CHUNK), new byte[] {1, 2, 3, 5});

        assertThat(rejected(), containsString("00ff is damaged"));
    }

    @Test
    void aMissingFileIsNamed() throws IOException {
        Files.delete(root().resolve(CHUNK));

        assertThat(rejected(), containsString("00ff is missing"));
    }

    @Test
    void aListWithoutAFileOfTheBackupIsDamaged() throws IOException {
        Path list = root().resolve("SHA256SUMS");
        Files.write(
                list,
                Files.readAllLines(list).stream()
                        .filter(line -> !line.endsWith(CHUNK))
                        .toList());

        assertThat(rejected(), containsString("it does not list " + CHUNK));
    }

    @Test
    void anUnfinishedBackupIsRecognized() throws IOException {
        Files.delete(root().resolve("SHA256SUMS"));

        assertThat(rejected(), containsString("has no finished backup"));
    }

    @Test
    void aNewBackupNeedsAnEmptyFolderOrANewVolume() throws IOException {
        Path volume = scratch.resolve("volume");
        Files.createDirectories(volume.resolve("lost+found"));
        BackupFolder.create(volume).finish(CONTENT);

        assertThat(BackupFolder.open(volume).content(), is(CONTENT));
        assertThat(
                assertThrows(IOException.class, () -> BackupFolder.create(root()))
                        .getMessage(),
                containsString("is not empty"));
    }
}
