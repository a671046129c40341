package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.storage.Log.StateSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The latest two producer-state snapshots of a log. Small ones are stored in the directory's checkpoint, so that
 * closing ten thousand idle logs writes a single file; larger ones have their own file with a CRC. Neither is flushed:
 * losing one only means a longer scan. Thread-safe.
 */
final class ProducerSnapshots {
    private static final int KIND = 0x4a465053;
    private static final int VERSION = 1;
    private static final int KEPT = 2;

    /** {@code inline} is null for a snapshot with its own file. */
    record Stored(long offset, byte @Nullable [] inline) {}

    private final LogPaths paths;

    /** At most two, by ascending offset. */
    @GuardedBy("this")
    private List<Stored> stored = List.of();

    ProducerSnapshots(LogPaths paths) {
        this.paths = paths;
    }

    synchronized List<Stored> stored() {
        return stored;
    }

    /** Sets the snapshots found by recovery or in the checkpoint: any number, in any order. */
    synchronized void initialize(List<Stored> found) {
        List<Stored> sorted = new ArrayList<>(found);
        sorted.sort((one, other) -> Long.compare(one.offset, other.offset));
        stored = List.copyOf(sorted.subList(Math.max(0, sorted.size() - KEPT), sorted.size()));
    }

    /**
     * After a crash. A replay restores only the aborted transactions after its snapshot, and the checkpoint counts only
     * those before the snapshots that it lists. Later snapshots are therefore deleted if one of those can be used.
     *
     * @return false if a later one remains, so that the index of aborted transactions has to be checked
     */
    synchronized boolean keepCheckpointed(@Nullable LogState state, long startOffset) {
        List<Long> listed = state == null
                ? List.of()
                : state.snapshots().stream().map(Stored::offset).toList();
        List<Stored> later =
                stored.stream().filter(one -> !listed.contains(one.offset)).toList();
        if (stored.stream().noneMatch(one -> one.offset >= startOffset && listed.contains(one.offset))) {
            return later.isEmpty();
        }
        later.forEach(this::delete);
        stored = stored.stream().filter(one -> listed.contains(one.offset)).toList();
        return true;
    }

    synchronized void write(StateSnapshot snapshot) {
        byte[] bytes = snapshot.bytes();
        boolean inline = bytes.length <= paths.context().config().inlineSnapshotBytes();
        if (!inline) {
            try {
                ChecksummedFile.write(
                        paths.context().disk(), path(snapshot.offset()), KIND, VERSION, ByteBuffer.wrap(bytes));
            } catch (IOException failure) {
                throw paths.writeFailed("write a producer-state snapshot", failure);
            }
        }
        List<Stored> next = new ArrayList<>(stored);
        if (inline) {
            // an older file with the same offset must not be used if the checkpoint is lost
            next.stream().filter(old -> old.offset == snapshot.offset()).forEach(this::delete);
        }
        next.removeIf(old -> old.offset == snapshot.offset());
        next.add(new Stored(snapshot.offset(), inline ? bytes.clone() : null));
        while (next.size() > KEPT) {
            delete(next.removeFirst());
        }
        stored = List.copyOf(next);
    }

    /** Returns the latest valid snapshot at or below {@code endOffset}. */
    synchronized Optional<StateSnapshot> latest(long endOffset) {
        for (int i = stored.size() - 1; i >= 0; i--) {
            Stored candidate = stored.get(i);
            if (candidate.offset > endOffset) {
                continue;
            }
            byte[] inline = candidate.inline;
            if (inline != null) {
                return Optional.of(new StateSnapshot(candidate.offset, inline.clone()));
            }
            Optional<StateSnapshot> read =
                    read(path(candidate.offset)).map(content -> snapshot(candidate.offset, content));
            if (read.isPresent()) {
                return read;
            }
        }
        return Optional.empty();
    }

    private Optional<ByteBuffer> read(Path file) {
        try {
            return ChecksummedFile.read(paths.context().disk(), file, KIND, VERSION);
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable("a producer-state snapshot of " + paths.partition(), failure);
        }
    }

    /** The file has the offset, then the state. */
    void writeBase(StateSnapshot snapshot) {
        ByteBuffer content = ByteBuffer.allocate(Long.BYTES + snapshot.bytes().length);
        content.putLong(snapshot.offset()).put(snapshot.bytes()).flip();
        try {
            ChecksummedFile.replace(paths.context().disk(), paths.file(LogPaths.BASE_SNAPSHOT), KIND, VERSION, content);
        } catch (IOException failure) {
            throw paths.writeFailed("write a producer-state snapshot", failure);
        }
    }

    Optional<StateSnapshot> base() {
        return read(paths.file(LogPaths.BASE_SNAPSHOT)).map(content -> snapshot(content.getLong(), content));
    }

    private static StateSnapshot snapshot(long offset, ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        return new StateSnapshot(offset, bytes);
    }

    /** Removes snapshots above the offset, including files that are not among the latest two. */
    synchronized void truncateTo(long offset) throws IOException {
        stored = stored.stream().filter(kept -> kept.offset <= offset).toList();
        for (String name : paths.context().disk().list(paths.directory())) {
            if (LogPaths.offsetOf(name, LogPaths.SNAPSHOT) > offset) {
                paths.context().disk().deleteIfExists(paths.file(name));
            }
        }
    }

    private void delete(Stored old) {
        if (old.inline == null) {
            try {
                paths.context().disk().deleteIfExists(path(old.offset));
            } catch (IOException failure) {
                throw paths.writeFailed("delete a producer-state snapshot", failure);
            }
        }
    }

    private Path path(long offset) {
        return paths.file(LogPaths.name(offset, LogPaths.SNAPSHOT));
    }

    /**
     * Returns the snapshots that match the recovered log. Later ones are deleted, durably, before their offsets are
     * reused.
     */
    static List<Stored> recover(
            LogPaths paths, List<String> names, @Nullable LogState state, long trustedTo, long end, boolean damaged)
            throws IOException {
        List<Stored> found = new ArrayList<>();
        if (state != null) {
            state.snapshots().stream()
                    .filter(stored -> stored.inline() != null && stored.offset() <= trustedTo)
                    .forEach(found::add);
        }
        boolean removed = false;
        for (String name : names) {
            long offset = LogPaths.offsetOf(name, LogPaths.SNAPSHOT);
            if (offset > end) {
                if (damaged) {
                    continue;
                }
                paths.context().disk().deleteIfExists(paths.file(name));
                removed = true;
            } else if (offset >= 0) {
                found.add(new Stored(offset, null));
            }
        }
        if (removed) {
            paths.context().disk().flushDirectory(paths.directory());
        }
        return found;
    }
}
