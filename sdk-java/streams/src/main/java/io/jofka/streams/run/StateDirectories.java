package io.jofka.streams.run;

import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.FileStore;
import io.jofka.streams.state.MemoryBudget;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of the tasks of a member, in {@code <dir>/<application>/<id of the state topic>/<task>}. Members on one
 * machine may share the folder: a task that another one still holds gets a further folder.
 */
final class StateDirectories {
    private static final Logger LOG = System.getLogger("io.jofka.streams");
    /** Half of the time for which the state topic keeps deletions: older files may have rows that are gone. */
    static final Duration MAX_AGE = Duration.ofHours(12);

    private static final int MAX_COPIES = 100;

    private final Path application;
    private final Path directory;
    private final MemoryBudget budget = new MemoryBudget(Runtime.getRuntime().maxMemory() / 4);

    StateDirectories(Path dir, String application, String stateId) {
        this.application = dir.resolve(application);
        this.directory = this.application.resolve(stateId);
    }

    /** Deletes files that no task will read again: those of other state topics, and of tasks that are elsewhere. */
    void deleteOld() {
        if (!Files.isDirectory(application)) {
            return;
        }
        try (Stream<Path> all = Files.walk(application, 2)) {
            for (Path own : all.filter(DirectoryLock::isKnown).toList()) {
                Optional<DirectoryLock> lock = DirectoryLock.take(own);
                if (lock.isPresent()) {
                    DirectoryLock held = lock.get();
                    try (held) {
                        deleteOld(own);
                    }
                }
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.INFO, "Old files in {0} stay for now: {1}", application, e.toString());
        }
    }

    /** Opens the files of a task. */
    RowStore open(int task) {
        try {
            for (int copy = 1; copy <= MAX_COPIES; copy++) {
                Path own = directory.resolve(copy == 1 ? Integer.toString(task) : task + "-" + copy);
                Optional<DirectoryLock> lock = DirectoryLock.take(own);
                if (lock.isPresent()) {
                    return open(own, lock.get());
                }
            }
            throw new TaskFailure(
                    "Task " + task + " has " + MAX_COPIES + " folders in " + directory + ", all in use.", null);
        } catch (IOException | UncheckedIOException e) {
            throw new TaskFailure(
                    "Cannot use the folder " + directory.toAbsolutePath() + " for state: " + e
                            + ". Name another one in StreamsConfig.dir.",
                    e);
        }
    }

    private RowStore open(Path own, DirectoryLock lock) throws IOException {
        try {
            deleteOld(own);
            return new LockedStore(new FileStore(own, budget), lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static void deleteOld(Path own) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(own)) {
            files = all.filter(FileStore::owns).toList();
        }
        // the index is written whenever a task ends, also one that had not heard from the cluster for long
        List<Path> rows = files.stream().filter(FileStore::hasRows).toList();
        Instant newest = Instant.MIN;
        for (Path file : rows) {
            Instant changed = Files.getLastModifiedTime(file).toInstant();
            newest = changed.isAfter(newest) ? changed : newest;
        }
        if (newest.isBefore(Instant.now().minus(MAX_AGE))) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    /** Files that are free for others once they are closed. */
    private record LockedStore(FileStore store, DirectoryLock lock) implements RowStore {
        @Override
        public byte @Nullable [] get(Bytes key) {
            return store.get(key);
        }

        @Override
        public void apply(List<Row> rows, long nextOffset) {
            store.apply(rows, nextOffset);
        }

        @Override
        public void clear() {
            store.clear();
        }

        @Override
        public long nextOffset() {
            return store.nextOffset();
        }

        @Override
        public void forEach(BiConsumer<Bytes, byte[]> each) {
            store.forEach(each);
        }

        @Override
        public long scan(long from, int most, Visitor each) {
            return store.scan(from, most, each);
        }

        @Override
        public int size() {
            return store.size();
        }

        @Override
        public long sizeBytes() {
            return store.sizeBytes();
        }

        @Override
        public void chargeMemory(long bytes) {
            store.chargeMemory(bytes);
        }

        @Override
        public void close() {
            try (lock) {
                store.close();
            }
        }
    }
}
