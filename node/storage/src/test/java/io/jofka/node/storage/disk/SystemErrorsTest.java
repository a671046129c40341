package io.jofka.node.storage.disk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.sameInstance;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.DiskFile;
import io.jofka.node.common.DiskFullException;
import io.jofka.node.common.TooManyOpenFilesException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class SystemErrorsTest {
    private static final Path FULL_DEVICE = Path.of("/dev/full");
    private static final String FULL = "Auf dem Gerät ist kein Speicherplatz mehr verfügbar";
    private static final String QUOTA = "Der zugewiesene Plattenplatz (Quota) ist überschritten";
    private static final String FILES = "Zu viele offene Dateien";

    private final SystemErrors german = new SystemErrors(
            error -> Map.of(28, Set.of(FULL), 122, Set.of(QUOTA), 24, Set.of(FILES), 23, Set.of(FILES + " im System"))
                    .getOrDefault(error, Set.of()));

    @Test
    void fullDiskAndQuotaAreKnownInTheSystemsLanguage() {
        assertThat(german.translate(new IOException(FULL)), instanceOf(DiskFullException.class));
        assertThat(german.translate(new IOException(QUOTA)), instanceOf(DiskFullException.class));
        assertThat(
                german.translate(new FileSystemException("/data/1.log", null, FULL)),
                instanceOf(DiskFullException.class));
        assertThat(
                german.translate(new FileSystemException("/data/1.log", null, FILES)),
                instanceOf(TooManyOpenFilesException.class));
    }

    @Test
    void englishIsAlwaysKnown() {
        for (String full : new String[] {"No space left on device", "Disk quota exceeded", "Quota exceeded"}) {
            assertThat(full, german.translate(new IOException(full)), instanceOf(DiskFullException.class));
        }
        assertThat(
                german.translate(new IOException("Too many open files in system")),
                instanceOf(TooManyOpenFilesException.class));
    }

    @Test
    void otherFailuresStayWhatTheyAre() {
        for (IOException other : new IOException[] {
            new IOException("Eingabe-/Ausgabefehler"),
            new IOException(),
            new FileSystemException("/data/No space left on device/1.log", null, "Eingabe-/Ausgabefehler"),
            new FileSystemException("/data/No space left on device/1.log")
        }) {
            assertThat(german.translate(other), sameInstance(other));
        }
    }

    @Test
    void fullDeviceOfThisSystemIsKnownInWhateverLanguageItRuns() throws IOException {
        Assumptions.assumeTrue(Files.exists(FULL_DEVICE));
        try (DiskFile file = new NioDisk().open(FULL_DEVICE, false)) {
            file.write(new ByteBuffer[] {ByteBuffer.wrap(new byte[] {1})}, 0);
            throw new AssertionError("written to a full device");
        } catch (DiskFullException full) {
            assertThat(full, not(instanceOf(TooManyOpenFilesException.class)));
        }
    }

    /** Also on a system that speaks English: 28 is a full disk, and Linux never says of a file what 69 stands for. */
    @Test
    void theSystemIsAskedForItsSentences() {
        Assumptions.assumeTrue(Files.exists(FULL_DEVICE));
        IOException full = assertThrows(IOException.class, () -> Files.write(FULL_DEVICE, new byte[1]));
        assertThat(SystemErrors.strerror(28), hasItem(full.getMessage()));
        for (String message : SystemErrors.strerror(69)) {
            assertThat(SystemErrors.translated(new IOException(message)), instanceOf(DiskFullException.class));
        }
    }
}
