package io.jofka.node.storage.disk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deletes files on the file system of this machine. Each test keeps the deleted file open without the disk's knowledge,
 * to see how much of it is left.
 */
class GradualDeletionTest {
    private static final int STEP = 1_000;
    private static final int SIZE = 10 * STEP + 7;

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = Files.write(Files.createDirectory(directory.resolve("log")).resolve("segment"), new byte[SIZE]);
    }

    private static NioDisk disk(long scarceBytes) {
        return disk(1_000, scarceBytes, Runnable::run);
    }

    private static NioDisk disk(int mostSteps, long scarceBytes, Consumer<Runnable> background) {
        return new NioDisk(
                new GradualDeletion(new GradualDeletion.Limits(STEP, 0, mostSteps, scarceBytes, 2), background));
    }

    @Test
    void spaceIsFreedStepByStepAfterTheNameIsGone() throws IOException {
        try (FileChannel seen = FileChannel.open(file)) {
            disk(0).deleteIfExists(file);
            assertThat(Files.exists(file), is(false));
            assertThat("the last step closes the file", seen.size(), is((long) STEP));
        }
    }

    @Test
    void replacedFilesAndDeletedDirectoriesAreFreedTheSameWay() throws IOException {
        Path other = Files.write(file.resolveSibling("other"), new byte[SIZE]);
        Path small = Files.write(file.resolveSibling("small"), new byte[] {1, 2, 3});
        NioDisk disk = disk(0);
        try (FileChannel replaced = FileChannel.open(file);
                FileChannel deleted = FileChannel.open(other)) {
            disk.rename(small, file);
            assertThat(replaced.size(), is((long) STEP));
            assertThat(Files.readAllBytes(file), is(new byte[] {1, 2, 3}));
            disk.deleteTree(directory.resolve("log"));
            assertThat(deleted.size(), is((long) STEP));
        }
        assertThat(Files.exists(directory.resolve("log")), is(false));
    }

    @Test
    void contentStaysUntilTheLastReaderHasClosedTheFile() throws IOException {
        NioDisk disk = disk(0);
        try (FileChannel seen = FileChannel.open(file)) {
            DiskFile first = disk.open(file, false);
            DiskFile second = disk.open(file, false);
            disk.deleteIfExists(file);
            first.close();
            first.close();
            assertThat(second.read(ByteBuffer.allocate(SIZE), 0), is(SIZE));
            second.close();
            assertThat(seen.size(), is((long) STEP));
        }
    }

    @Test
    void fileWithAnotherHardLinkKeepsItsContent() throws IOException {
        Path backup = Files.createLink(directory.resolve("backup"), file);
        disk(0).deleteIfExists(file);
        assertThat(Files.size(backup), is((long) SIZE));
    }

    @Test
    void nothingIsHeldBackWhenSpaceIsScarce() throws IOException {
        try (FileChannel seen = FileChannel.open(file)) {
            disk(Long.MAX_VALUE).deleteIfExists(file);
            assertThat(Files.exists(file), is(false));
            assertThat("left to the file system", seen.size(), is((long) SIZE));
        }
    }

    /** Files are cut only at multiples of the smallest step: sockets may still refer to their pages. */
    @Test
    void stepsGrowWithTheSpaceThatIsWaiting() throws IOException {
        Path other = Files.write(file.resolveSibling("other"), new byte[SIZE]);
        List<Runnable> later = new ArrayList<>();
        NioDisk disk = disk(5, 0, later::add);
        try (FileChannel first = FileChannel.open(file);
                FileChannel second = FileChannel.open(other)) {
            disk.deleteIfExists(file);
            disk.deleteIfExists(other);
            later.forEach(Runnable::run);
            assertThat("steps of 4,002 bytes for 20,014", first.size(), is(3L * STEP));
            assertThat("steps of 2,001 bytes for the rest", second.size(), is((long) STEP));
        }
    }

    @Test
    void filesBeyondTheLimitAndSymbolicLinksAreOnlyUnlinked() throws IOException {
        Path target = Files.write(directory.resolve("target"), new byte[SIZE]);
        Path link = Files.createSymbolicLink(file.resolveSibling("link"), target);
        disk(0).deleteIfExists(link);
        assertThat(Files.size(target), is((long) SIZE));

        Path second = Files.write(file.resolveSibling("second"), new byte[SIZE]);
        Path third = Files.write(file.resolveSibling("third"), new byte[SIZE]);
        List<Runnable> later = new ArrayList<>();
        NioDisk disk = disk(1_000, 0, later::add);
        try (FileChannel seen = FileChannel.open(third)) {
            for (Path each : List.of(file, second, third)) {
                disk.deleteIfExists(each);
            }
            later.forEach(Runnable::run);
            assertThat(seen.size(), is((long) SIZE));
        }
    }

    @Test
    void failedRemovalChangesNothing() throws IOException {
        NioDisk disk = disk(0);
        try (FileChannel seen = FileChannel.open(file)) {
            disk.rename(file.resolveSibling("absent"), file);
            throw new AssertionError("renamed a file that does not exist over one of " + seen.size() + " bytes");
        } catch (IOException absent) {
            assertThat(Files.size(file), is((long) SIZE));
        }
    }
}
