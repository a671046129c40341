package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Disk;
import io.jofka.node.common.DiskFullException;
import io.jofka.node.common.Invariant;
import java.io.IOException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Connects a log to the {@link Journal}. The journal takes only bytes of the active segment, and only after a flush of
 * the log itself has made that file and everything before it durable.
 *
 * <p>Its entries carry an id, and apply to the log as long as its folder has an empty file that is named after the id.
 * That file is deleted before any byte of a segment is removed or replaced, and goes with the folder. So an entry that
 * applies can be replayed at any time, and repeatedly.
 *
 * <p>Thread-safe. The monitor is the innermost lock and is never held during I/O, so that the journal does not wait for
 * the flush of a log.
 */
final class JournalLink {
    /** The bytes between the durable end of the active segment and its extent. */
    record UnflushedRange(Segment segment, SegmentExtent extent, JournalFrame.Entry entry) {}

    private final LogInternals log;

    /** Whether somebody has waited for a flush of this log. */
    private volatile boolean flushRequested;

    /** How far the journal has made the log durable. */
    private volatile @Nullable FlushPoint journaled;

    /** 0 without an id. */
    @GuardedBy("this")
    private long id;

    /** The segment whose bytes the journal may take. */
    @GuardedBy("this")
    private @Nullable Segment attached;

    /** Whether the journal may have entries with the id. */
    private volatile boolean mayHaveEntries;

    JournalLink(LogInternals log) {
        this.log = log;
    }

    /** How far the log is durable, in its segments or in the journal. */
    FlushPoint durablePoint() {
        // read in this order: an invalidation advances the flush point before it clears the journaled one
        FlushPoint inJournal = journaled;
        FlushPoint inSegments = log.flushPoint();
        return inJournal != null && inJournal.offset() > inSegments.offset() ? inJournal : inSegments;
    }

    /** Detaches the log. Returns whether the journal has records that are not durable in the segments. */
    synchronized boolean close() {
        attached = null;
        return durablePoint().offset() > log.flushPoint().offset();
    }

    /** What the journal has to store; null if the log has to be flushed itself. */
    synchronized @Nullable UnflushedRange unflushedRange() {
        flushRequested = true;
        Segment active = log.active();
        SegmentExtent extent = active.extent();
        if (active != attached || log.isClosed() || log.aborted.isUnflushed()) {
            return null;
        }
        mayHaveEntries = true;
        FlushPoint before = journaled;
        int stored = before != null && before.segmentBase() == active.baseOffset() ? before.position() : 0;
        int from = Math.min(Math.max(stored, active.flushedBytes), extent.sizeBytes());
        return new UnflushedRange(
                active,
                extent,
                new JournalFrame.Entry(
                        log.paths.partition(),
                        id,
                        active.baseOffset(),
                        extent.endOffset(),
                        from,
                        extent.sizeBytes() - from));
    }

    /** The piece is durable in the journal. Returns false if it has been canceled in the meantime. */
    synchronized boolean markJournaled(UnflushedRange range) {
        if (range.segment() != attached || range.entry().logId() != id || log.isClosed()) {
            return false;
        }
        journaled = FlushPoint.all(range.segment().baseOffset(), range.extent());
        log.markChanged();
        return true;
    }

    /** Flushes the log itself, and lets the journal take what is appended to its active segment afterwards. */
    long flush() {
        synchronized (log.forceLock()) {
            log.requireWritable();
            Segment active = log.active();
            boolean attaches = flushRequested && active.sizeBytes() > 0 && !isAttached(active) && createIdFile();
            long offset = LogFlusher.flush(log);
            if (attaches) {
                attach(active);
            }
            return offset;
        }
    }

    /** Returns true, and lets the journal take nothing more until the next flush, if somebody has deleted the id file. */
    boolean detachIfIdIsDeleted() {
        if (!mayHaveEntries || !isIdDeleted(id())) {
            return false;
        }
        synchronized (this) {
            boolean wasAttached = attached != null;
            attached = null;
            return wasAttached;
        }
    }

    /** The loss of the whole folder does not count: that is damage, which is repaired. */
    private boolean isIdDeleted(long current) {
        Disk disk = log.context.disk();
        try {
            return current != 0
                    && !disk.exists(log.paths.file(fileName(current)))
                    && disk.exists(log.paths.directory());
        } catch (IOException failure) {
            return true;
        }
    }

    private synchronized boolean isAttached(Segment segment) {
        return segment == attached;
    }

    private synchronized void attach(Segment segment) {
        attached = segment;
    }

    private synchronized long id() {
        return id;
    }

    /** Called for each segment, since the folder may have been deleted. Returns false without space or a file descriptor. */
    private boolean createIdFile() {
        try {
            if (id() == 0) {
                // the log was flushed before it was opened, or by the cancellation
                deleteIdFiles();
                synchronized (this) {
                    id = log.context.newId();
                }
            }
            log.context.disk().open(log.paths.file(fileName(id())), true).close();
            log.markDirectoryDirty();
            return true;
        } catch (DiskFullException shortage) {
            return false;
        } catch (IOException failure) {
            throw log.paths.writeFailed("create the journal id", failure);
        }
    }

    /**
     * Flushes what the journal has of this log, and then invalidates its entries, durably. Must be called under the force
     * lock before bytes of a segment are removed or replaced.
     */
    void invalidateEntries() {
        Invariant.check(log.holdsForceLock(), "the force lock of %s is not held", log.paths.partition());
        synchronized (this) {
            attached = null;
        }
        if (mayHaveEntries) {
            var _ = LogFlusher.flush(log);
            mayHaveEntries = false;
        }
        synchronized (this) {
            id = 0;
            journaled = null;
        }
        try {
            deleteIdFiles();
        } catch (IOException failure) {
            throw log.paths.writeFailed("delete the journal id", failure);
        }
        LogFlusher.flushDirectoryEntries(log);
    }

    private void deleteIdFiles() throws IOException {
        Disk disk = log.context.disk();
        for (String name : disk.list(log.paths.directory())) {
            if (name.endsWith(LogPaths.JOURNAL_ID)) {
                disk.deleteIfExists(log.paths.file(name));
                log.markDirectoryDirty();
            }
        }
    }

    static String fileName(long id) {
        return HexFormat.of().toHexDigits(id) + LogPaths.JOURNAL_ID;
    }
}
