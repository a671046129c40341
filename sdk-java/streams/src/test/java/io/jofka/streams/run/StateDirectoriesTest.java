package io.jofka.streams.run;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoriesTest {
    private static final Row ROW = new Row(Bytes.of(new byte[] {1}), new byte[] {2});

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void aTaskThatAnotherProcessHoldsGetsAFolderOfItsOwn() {
        StateDirectories directories = new StateDirectories(directory, "app", "topic-id");
        try (RowStore first = directories.open(3)) {
            first.apply(List.of(ROW), 7);
            try (RowStore second = directories.open(3)) {
                assertThat(second.nextOffset(), is(0L));
            }
        }
        try (RowStore again = directories.open(3)) {
            assertThat(again.nextOffset(), is(7L));
        }
    }

    @Test
    void oldFilesAreDeletedUnlessTheyAreInUse() throws IOException {
        StateDirectories before = new StateDirectories(directory, "app", "other-topic-id");
        before.open(1).close();
        Path free = directory.resolve("app/other-topic-id/1/1.rows");
        try (RowStore used = before.open(2)) {
            used.apply(List.of(ROW), 1);
            Path inUse = directory.resolve("app/other-topic-id/2/1.rows");
            FileTime old = FileTime.from(Instant.now().minus(Duration.ofDays(1)));
            Files.setLastModifiedTime(free, old);
            Files.setLastModifiedTime(free.resolveSibling("index"), old);
            Files.setLastModifiedTime(inUse, old);
            new StateDirectories(directory, "app", "topic-id").deleteOld();
            assertThat(Files.exists(free), is(false));
            assertThat(Files.exists(free.resolveSibling("index")), is(false));
            assertThat(Files.exists(inUse), is(true));
        }
    }

    /** A machine that has slept for days still ends its tasks before it begins them again. */
    @Test
    void filesAreAsOldAsTheirRowsWheneverTheTaskEnded() throws IOException {
        StateDirectories directories = new StateDirectories(directory, "app", "topic-id");
        try (RowStore rows = directories.open(1)) {
            rows.apply(List.of(ROW), 7);
            Files.setLastModifiedTime(
                    directory.resolve("app/topic-id/1/1.rows"),
                    FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        }
        try (RowStore rows = directories.open(1)) {
            assertThat(rows.nextOffset(), is(0L));
        }
    }
}
