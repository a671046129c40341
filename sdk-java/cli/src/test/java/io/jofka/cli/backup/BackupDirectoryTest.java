package io.jofka.cli.backup;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.Compression;
import io.jofka.api.model.FetchPosition;
import io.jofka.cli.backup.Manifest.SavedGroup;
import io.jofka.cli.backup.Manifest.SavedPartition;
import io.jofka.cli.backup.Manifest.SavedTopic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupDirectoryTest {
    private static final Manifest MANIFEST = new Manifest(
            BackupDirectory.WITHOUT_SCHEMAS,
            "2026-01-31T08:00:00Z",
            List.of(new SavedTopic(
                    "orders",
                    3,
                    Map.of("retention.ms", "1000"),
                    List.of(new SavedPartition(5, 6, 1), new SavedPartition(7, 7, 0)),
                    Map.of("cleanup.policy", "delete"),
                    70)),
            List.of(new SavedGroup("billing", List.of(new FetchPosition("orders", 0, 6)))));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path scratch;

    @SuppressWarnings("NullAway.Init")
    private Path root;

    @BeforeEach
    void write() throws Exception {
        root = scratch.resolve("backup");
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
        batch.append(1_000, null, ByteBuffer.wrap(new byte[] {1, 2}), List.of());
        ByteBuffer bytes = batch.build(5, 0);
        BackupDirectory directory = BackupDirectory.create(root);
        BatchFile file = directory.newLog("orders", 0);
        BatchFile.Mark empty = file.mark();
        file.append(ByteBuffer.allocate(500));
        file.reset(empty);
        file.append(bytes);
        directory.finish(MANIFEST);
    }

    private String rejected() {
        IOException rejected =
                assertThrows(IOException.class, () -> BackupDirectory.open(root).manifest());
        return String.valueOf(rejected.getMessage());
    }

    @Test
    void whatWasWrittenIsRead() throws IOException {
        BackupDirectory directory = BackupDirectory.open(root);
        assertThat(directory.manifest(), is(MANIFEST));
        try (SavedLog log = directory.readLog("orders", 0)) {
            BatchReader batch = log.next();
            assertThat(batch, notNullValue());
            assertThat(batch == null ? -1 : batch.toList().getFirst().offset(), is(5L));
            assertThat(log.next(), nullValue());
        }
        try (SavedLog empty = directory.readLog("orders", 1)) {
            assertThat(empty.next(), nullValue());
        }
    }

    @Test
    void aDamagedFileIsNamed() throws IOException {
        Path file = root.resolve("topics/orders/0.batches");
        byte[] bytes = Files.readAllBytes(file);
        bytes[65] ^= 1;
        Files.write(file, bytes);
        assertThat(rejected(), containsString("0.batches is damaged"));
    }

    @Test
    void aMissingFileIsNamed() throws IOException {
        Files.delete(root.resolve("topics/orders/0.batches"));
        assertThat(rejected(), containsString("0.batches is missing"));
    }

    @Test
    void aListWithoutAFileOfTheBackupIsDamaged() throws IOException {
        Path list = root.resolve("SHA256SUMS");
        Files.write(
                list,
                Files.readAllLines(list).stream()
                        .filter(line -> !line.endsWith(".batches"))
                        .toList());
        assertThat(rejected(), containsString("it does not list topics/orders/0.batches"));
    }

    @Test
    void anUnfinishedBackupIsRecognized() throws IOException {
        Files.delete(root.resolve("SHA256SUMS"));
        assertThat(rejected(), containsString("has no finished backup"));
    }

    @Test
    void aNewBackupNeedsAnEmptyFolder() {
        IOException rejected = assertThrows(IOException.class, () -> BackupDirectory.create(root));
        assertThat(rejected.getMessage(), containsString("is not empty"));
    }

    @Test
    void aNewVolumeCountsAsEmpty() throws IOException {
        Path volume = scratch.resolve("volume");
        Files.createDirectories(volume.resolve("lost+found"));
        BackupDirectory.create(volume).finish(new Manifest(BackupDirectory.WITHOUT_SCHEMAS, "", List.of(), List.of()));
        assertThat(BackupDirectory.open(volume).manifest().records(), is(0L));
    }
}
