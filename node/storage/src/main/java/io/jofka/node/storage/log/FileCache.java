package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Disk;
import io.jofka.node.common.TooManyOpenFilesException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The open segment files of a directory, up to a limit. A second-chance clock chooses which to close, clean files
 * first. A dirty file is flushed in the background before it is closed, so that an append does not wait for the flush
 * of another log. While many files wait to be flushed, the cache may exceed its limit by an eighth. Thread-safe; lock
 * order: segment, then cache.
 */
final class FileCache {
    private static final int CLOSE_BATCH_SIZE = 16;

    private final Disk disk;
    private final DirectoryHealth health;
    private final LogMetrics metrics;
    private final int limit;
    private final Consumer<Runnable> background;

    /** Dirty files that wait to be flushed and closed. */
    private final AtomicInteger closing = new AtomicInteger();

    @GuardedBy("this")
    private final ArrayDeque<OpenFile> ring = new ArrayDeque<>();

    @GuardedBy("this")
    private int open;

    /** @param background runs work that is not urgent; must never drop it */
    FileCache(Disk disk, DirectoryHealth health, LogMetrics metrics, int limit, Consumer<Runnable> background) {
        this.disk = new RetryingDisk(disk, this::closeIdleFiles);
        this.background = background;
        this.health = health;
        this.metrics = metrics;
        this.limit = limit;
    }

    /**
     * The disk for all operations on the directory: it closes cached files when the process runs out of file
     * descriptors.
     */
    Disk disk() {
        return disk;
    }

    /** Closes some idle files, clean ones first; false when there are none. */
    private boolean closeIdleFiles() {
        List<OpenFile> victims = new ArrayList<>();
        synchronized (this) {
            for (boolean written : new boolean[] {false, true}) {
                for (OpenFile file : ring) {
                    if (victims.size() < CLOSE_BATCH_SIZE && file.isIdle() && file.isWritten() == written) {
                        victims.add(file);
                    }
                }
            }
        }
        // the segment may keep its reference: a closed file cannot be retained
        victims.forEach(this::evict);
        return !victims.isEmpty();
    }

    /**
     * Returns the segment's file, retained for the caller; null when the segment was retired (deleted or replaced), in
     * which case the caller reads the log's list of segments again.
     */
    @Nullable
    OpenFile acquire(Segment segment) {
        OpenFile file = segment.openFile;
        if (file != null && file.retain()) {
            return file;
        }
        return acquireSlow(segment, false);
    }

    /** Creates the file of a new segment; an existing file must be empty. */
    OpenFile create(Segment segment) throws IOException {
        OpenFile file = acquireSlow(segment, true);
        if (file == null) {
            throw new IllegalStateException("a new segment is not retired");
        }
        return file;
    }

    private @Nullable OpenFile acquireSlow(Segment segment, boolean create) {
        OpenFile file;
        synchronized (segment) {
            file = segment.openFile;
            if (file != null && file.retain()) {
                return file;
            }
            if (segment.isRetired()) {
                return null;
            }
            try {
                file = new OpenFile(disk.open(segment.path(), create), segment, health);
            } catch (NoSuchFileException | FileNotFoundException absent) {
                if (segment.isRetired()) {
                    return null;
                }
                if (create) {
                    throw DirectoryHealth.unreadable(segment + ": its folder is missing", absent);
                }
                file = new OpenFile(new MissingFile(segment.path()), segment, health);
            } catch (TooManyOpenFilesException none) {
                throw DirectoryHealth.full("Too many open files to open " + segment, none);
            } catch (IOException failure) {
                throw create
                        ? segment.writeFailed("create a segment", failure)
                        : DirectoryHealth.unreadable(segment.toString(), failure);
            }
            file.retain();
            segment.openFile = file;
            // a file opened before the segment was retired is the right one; after that, the path may refer to another
            // file
            if (segment.isRetired()) {
                segment.openFile = null;
                file.release();
                file.release();
                return null;
            }
        }
        metrics.filesOpened.increment();
        admit(file);
        return file;
    }

    /** Removes the file of a deleted, replaced or closed segment from the cache. */
    void invalidate(Segment segment, boolean skipFlush) {
        OpenFile file;
        synchronized (segment) {
            file = segment.openFile;
            segment.openFile = null;
        }
        if (file != null && file.evict()) {
            if (skipFlush) {
                file.markDeleted();
            }
            synchronized (this) {
                open--;
            }
            file.release();
        }
    }

    int openFiles() {
        synchronized (this) {
            return open;
        }
    }

    private void admit(OpenFile file) {
        OpenFile victim = null;
        synchronized (this) {
            if (ring.size() > 2 * limit) {
                ring.removeIf(OpenFile::isEvicted);
            }
            ring.addLast(file);
            open++;
            if (open > limit) {
                victim = chooseVictim(file);
            }
        }
        if (victim != null) {
            close(victim);
        }
    }

    @GuardedBy("this")
    private @Nullable OpenFile chooseVictim(OpenFile newest) {
        int cleanOnly = ring.size();
        for (int looks = 3 * ring.size(); looks > 0; looks--) {
            OpenFile next = ring.pollFirst();
            if (next == null) {
                return null;
            }
            if (next.isEvicted()) {
                continue;
            }
            boolean spared = next == newest || next.testAndClearUsed() || (cleanOnly-- > 0 && next.isWritten());
            if (!spared) {
                return next;
            }
            ring.addLast(next);
        }
        return null;
    }

    private void close(OpenFile victim) {
        Segment segment = victim.segment();
        synchronized (segment) {
            if (segment.openFile == victim) {
                segment.openFile = null;
            }
        }
        if (!victim.isWritten() || closing.get() >= Math.max(CLOSE_BATCH_SIZE, limit / 8)) {
            evict(victim);
            return;
        }
        closing.incrementAndGet();
        background.accept(() -> {
            try {
                evict(victim);
            } finally {
                closing.decrementAndGet();
            }
        });
    }

    private void evict(OpenFile victim) {
        if (victim.evict()) {
            synchronized (this) {
                open--;
            }
            victim.release();
        }
    }
}
