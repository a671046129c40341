package io.jofka.streams.state;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileStoreTest {
    private final MemoryBudget budget = new MemoryBudget(64 << 20);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private static Bytes key(int number) {
        return Bytes.of(("key" + number).getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    private static Map<Bytes, String> content(RowStore store) {
        Map<Bytes, String> rows = new HashMap<>();
        store.forEach((key, value) -> rows.put(key, Arrays.toString(value)));
        return rows;
    }

    /** Leaves a folder as a crash after its last commit does. */
    private static void crashed(Path directory) {
        try {
            Files.delete(directory.resolve("index"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Random commits over many small files, compared with a map, and opened again now and then. */
    @Test
    void itHasWhatAMapHas() {
        for (int seed = 1; seed <= 6; seed++) {
            Random random = new Random(seed);
            Path own = directory.resolve("s" + seed);
            HeapStore expected = new HeapStore();
            FileStore store = new FileStore(own, budget, 4000);
            for (int commit = 0; commit < 200; commit++) {
                List<Row> rows = new ArrayList<>();
                for (int i = random.nextInt(20); i >= 0; i--) {
                    byte[] value = new byte[random.nextInt(random.nextInt(10) == 0 ? 3000 : 40)];
                    random.nextBytes(value);
                    rows.add(new Row(key(random.nextInt(200)), random.nextInt(4) == 0 ? null : value));
                }
                store.apply(rows, commit + 1);
                expected.apply(rows, commit + 1);
                Bytes one = key(random.nextInt(250));
                assertThat("seed " + seed, store.get(one), is(expected.get(one)));
                if (random.nextInt(30) == 0) {
                    store.close();
                    if (random.nextBoolean()) {
                        crashed(own);
                    }
                    store = new FileStore(own, budget, 4000);
                    assertThat(store.nextOffset(), is(commit + 1L));
                }
            }
            assertThat("seed " + seed, content(store), is(content(expected)));
            assertThat(store.size(), is(content(expected).size()));
            store.close();
        }
        assertThat(budget.used(), is(0L));
    }

    /** Files are read in steps that end somewhere in a commit, and some commits are larger than a step. */
    @Test
    void commitsOfAnySizeAreReadAfterACrash() {
        Random random = new Random(1);
        HeapStore expected = new HeapStore();
        try (FileStore store = new FileStore(directory, budget, 4 << 20)) {
            for (int commit = 0; commit < 60; commit++) {
                List<Row> rows = new ArrayList<>();
                for (int i = 0; i <= commit % 3; i++) {
                    byte[] value = new byte[random.nextInt(1 << random.nextInt(1, 21))];
                    random.nextBytes(value);
                    rows.add(new Row(key(random.nextInt(100)), value));
                }
                store.apply(rows, commit + 1);
                expected.apply(rows, commit + 1);
            }
        }
        crashed(directory);
        try (FileStore store = new FileStore(directory, budget)) {
            assertThat(store.nextOffset(), is(60L));
            assertThat(content(store), is(content(expected)));
        }
    }

    /** A crash may leave any beginning of the last block. */
    @Test
    void aTornCommitIsNotThere() throws IOException {
        try (FileStore store = new FileStore(directory, budget)) {
            store.apply(List.of(new Row(key(1), new byte[] {1})), 10);
            store.apply(List.of(new Row(key(1), new byte[] {2}), new Row(key(2), new byte[] {3})), 20);
        }
        Path file = directory.resolve("1.rows");
        byte[] whole = Files.readAllBytes(file);
        int first = 8 + 8 + 8 + 8 + 4 + 1;
        for (int length = whole.length - 1; length >= first; length--) {
            Files.write(file, Arrays.copyOf(whole, length));
            try (FileStore store = new FileStore(directory, budget)) {
                assertThat(store.nextOffset(), is(10L));
                assertThat(store.get(key(1)), is(new byte[] {1}));
                assertThat(store.get(key(2)), nullValue());
            }
        }
    }

    @Test
    void damagedFilesAreDeleted() throws IOException {
        try (FileStore store = new FileStore(directory, budget, 100)) {
            for (int i = 0; i < 20; i++) {
                store.apply(List.of(new Row(key(i), new byte[50])), i + 1);
            }
        }
        Path file = directory.resolve("2.rows");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1]++;
        Files.write(file, bytes);
        crashed(directory);
        try (FileStore store = new FileStore(directory, budget)) {
            assertThat(store.nextOffset(), is(0L));
            assertThat(store.size(), is(0));
        }
    }

    @Test
    void anIndexThatIsDamagedOrOfOtherFilesDoesNotCount() throws IOException {
        try (FileStore store = new FileStore(directory, budget)) {
            store.apply(List.of(new Row(key(1), new byte[] {1})), 10);
        }
        Path file = directory.resolve("index");
        byte[] old = Files.readAllBytes(file);
        try (FileStore store = new FileStore(directory, budget)) {
            assertThat("it is gone before the rows change", Files.exists(file), is(false));
            store.apply(List.of(new Row(key(1), null), new Row(key(2), new byte[] {2})), 20);
        }
        byte[] whole = Files.readAllBytes(file);
        List<byte[]> bad = new ArrayList<>(List.of(old, new byte[0], Arrays.copyOf(whole, whole.length - 1)));
        for (int at = 0; at < whole.length; at += at < 100 ? 1 : 997) {
            byte[] damaged = whole.clone();
            damaged[at]++;
            bad.add(damaged);
        }
        for (byte[] index : bad) {
            Files.write(file, index);
            try (FileStore store = new FileStore(directory, budget)) {
                assertThat(store.nextOffset(), is(20L));
                assertThat(store.get(key(1)), nullValue());
                assertThat(store.get(key(2)), is(new byte[] {2}));
            }
        }
        assertThat(budget.used(), is(0L));
    }

    @Test
    void aClearedStoreIsAsNew() {
        try (FileStore store = new FileStore(directory, budget, 100)) {
            for (int i = 0; i < 20; i++) {
                store.apply(List.of(new Row(key(i), new byte[50])), i + 1);
            }
            store.clear();
            assertThat(store.nextOffset(), is(0L));
            assertThat(store.get(key(1)), nullValue());
            store.apply(List.of(new Row(key(2), new byte[] {2})), 5);
        }
        try (FileStore store = new FileStore(directory, budget)) {
            assertThat(store.nextOffset(), is(5L));
            assertThat(store.size(), is(1));
        }
        assertThat(budget.used(), is(0L));
    }

    @Test
    void filesWithoutLiveRowsGoAway() throws IOException {
        try (FileStore store = new FileStore(directory, budget, 10_000)) {
            for (int i = 0; i < 5000; i++) {
                store.apply(List.of(new Row(key(i % 10), new byte[100])), i + 1);
            }
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.count(), lessThan(4L));
        }
    }

    /** Rows that come and go beside others that stay, as those of windows beside a table. */
    @Test
    void deletedRowsLeaveNothingInTheLongRun() throws IOException {
        List<Row> staying = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            staying.add(new Row(key(i), new byte[20]));
        }
        try (FileStore store = new FileStore(directory, budget, 10_000)) {
            store.apply(staying, 1);
            for (int i = 1_000; i < 51_000; i++) {
                store.apply(List.of(new Row(key(i), new byte[20]), new Row(key(i - 10), null)), i);
            }
            assertThat(store.size(), is(510));
        }
        long bytes = 0;
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                bytes += Files.size(file);
            }
        }
        assertThat(bytes, lessThan(100_000L));
    }

    @Test
    void anIndexThatIsFullSaysSo() {
        try (FileStore store = new FileStore(directory, new MemoryBudget(40_000))) {
            StoreFullException full = assertThrows(StoreFullException.class, () -> {
                for (int i = 0; i < 10_000; i++) {
                    store.apply(List.of(new Row(key(i), new byte[1])), i + 1);
                }
            });
            assertThat(full.getMessage(), containsString("Add a member, or give this one more heap."));
        }
    }

    @Test
    void scansSeeEachRowOnceWhileOthersChange() {
        for (RowStore store : List.of(new HeapStore(), new FileStore(directory, budget))) {
            List<Row> rows = new ArrayList<>();
            for (int i = 0; i < 5000; i++) {
                rows.add(new Row(key(i), new byte[] {1}));
            }
            store.apply(rows, 1);
            List<Bytes> seen = new ArrayList<>();
            int calls = 0;
            for (long from = 0; from < RowStore.END; calls++) {
                from = store.scan(from, 100, (number, key, value) -> seen.add(key));
                // the index grows, and the rows move to other places
                List<Row> more = new ArrayList<>(rows.subList(0, 200));
                for (int i = 0; i < 100; i++) {
                    more.add(new Row(
                            Bytes.of(("more" + calls + " " + i).getBytes(StandardCharsets.UTF_8)), new byte[1]));
                }
                store.apply(more, calls + 2);
            }
            seen.removeIf(key -> new String(key.array(), StandardCharsets.UTF_8).startsWith("more"));
            assertThat(seen.size(), is(5000));
            assertThat(Set.copyOf(seen).size(), is(5000));
            assertThat(calls, greaterThan(40));
            assertThat(store.size(), is(5000 + 100 * calls));
            store.close();
        }
    }

    /** Such as with too many open files: the others would bring back their rows at the next start. */
    @Test
    void ifAFileCannotBeOpenedNoneIsLeft() throws IOException {
        try (FileStore store = new FileStore(directory, budget, 100)) {
            for (int i = 0; i < 20; i++) {
                store.apply(List.of(new Row(key(i), new byte[100])), i + 1);
            }
        }
        Files.createDirectory(directory.resolve("99.rows"));
        new FileStore(directory, budget, 100).close();
        try (Stream<Path> left = Files.list(directory)) {
            assertThat(
                    left.map(file -> file.getFileName().toString()).sorted().toList(), is(List.of("1.rows", "index")));
        }
    }
}
