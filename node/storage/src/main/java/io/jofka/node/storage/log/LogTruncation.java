package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Disk;
import java.io.IOException;
import java.util.Comparator;

/**
 * Truncates a log at an offset, or restarts it empty at one; durable on return. Before any data is removed, a durable
 * marker lowers the offset up to which recovery trusts the checkpoint. Files are then deleted from newest to oldest, so
 * that a crash never leaves a gap in the log. Holds the force lock and the monitor of {@link LogInternals}.
 */
final class LogTruncation {
    private final LogInternals log;
    private final Disk disk;

    LogTruncation(LogInternals log) {
        this.log = log;
        this.disk = log.context.disk();
    }

    /**
     * Removes everything at and above the offset, including any damage there; batches are not split. Also removes an
     * epoch that starts at the log end offset and has no records: otherwise a follower that had led without writing
     * anything would differ from its leader forever.
     */
    void truncateTo(long offset) {
        synchronized (log.forceLock()) {
            synchronized (log) {
                log.requireWritable();
                if (offset >= log.endOffset() && log.damage() == null) {
                    if (log.startOffset() >= log.endOffset() && holdsContent()) {
                        restart(log.endOffset());
                    }
                    log.truncateEpochs(offset);
                    return;
                }
                if (offset < log.segments()[0].baseOffset()) {
                    restart(offset);
                    return;
                }
                try {
                    cut(Math.min(offset, log.endOffset()));
                } catch (IOException failure) {
                    throw log.paths.writeFailed("truncate the log", failure);
                }
            }
        }
    }

    /**
     * Whether any records are left in the files. Those below the log start offset must be removed from an otherwise
     * empty log: their epochs are forgotten, records of an older epoch may follow, and recovery treats a batch whose
     * epoch is lower than that of the previous one as invalid.
     */
    private boolean holdsContent() {
        Segment[] all = log.segments();
        return all.length > 1 || all[0].sizeBytes() > 0;
    }

    /** Removes everything; the log restarts empty at the offset. */
    void restartAt(long offset) {
        synchronized (log.forceLock()) {
            synchronized (log) {
                log.requireWritable();
                restart(offset);
            }
        }
    }

    @GuardedBy("log")
    private void restart(long offset) {
        log.journal.invalidateEntries();
        OffsetMarkers.write(log.paths, LogPaths.START, offset);
        writeMarker(offset);
        try {
            Segment[] old = log.segments();
            Segment fresh = Segment.empty(log.paths, offset, log.context.clock().wallMs());
            log.restart(fresh);
            truncateIndexes(offset);
            for (int i = old.length - 1; i >= 0; i--) {
                log.paths.removeFiles(old[i]);
            }
            removeUnknown(-1);
            log.paths.flushDirectory();
            log.restarted();
        } catch (IOException failure) {
            throw log.paths.writeFailed("truncate the log", failure);
        }
    }

    @GuardedBy("log")
    private void cut(long offset) throws IOException {
        Segment[] all = log.segments();
        int at = LogInternals.floor(all, offset);
        Segment last = all[at];
        // the file of a segment without records has bytes if its first batch is damaged
        try (SegmentReader reader = last.exists ? new SegmentReader(log, last) : null) {
            SparseIndex index = reader == null ? new SparseIndex() : reader.index(true);
            SegmentExtent extent = reader == null || last.sizeBytes() == 0
                    ? new SegmentExtent(0, last.baseOffset(), -1)
                    : extentAt(reader, index, offset);
            long end = extent.endOffset();
            if (end <= log.startOffset()) {
                restart(end);
                return;
            }
            log.journal.invalidateEntries();
            writeMarker(end);

            Segment shorter = new Segment(log.paths, last.baseOffset(), extent, last.written);
            shorter.setIndex(reader == null ? index : index.truncatedTo(extent, reader));
            shorter.exists = last.exists
                    && (reader == null
                            || extent.sizeBytes() > 0
                            || !reader.file().isMissing());
            shorter.damage.inherit(last.damage, extent);
            log.truncate(at, shorter);
            truncateIndexes(end);

            for (int i = all.length - 1; i > at; i--) {
                log.paths.removeFiles(all[i]);
                log.paths.flushDirectory();
            }
            removeUnknown(last.baseOffset());
            disk.deleteIfExists(log.paths.index(last.baseOffset()));
            log.paths.flushDirectory();
            if (reader != null) {
                reader.file().file().truncate(extent.sizeBytes());
                reader.file().file().force();
            }
        } finally {
            log.context.files().invalidate(last, false);
        }
    }

    /** The marker has the lowest offset of all truncations since the last checkpoint. */
    @GuardedBy("log")
    private void writeMarker(long end) {
        long lowest = Math.min(end, log.truncationMarker());
        OffsetMarkers.write(log.paths, LogPaths.TRUNCATED, lowest);
        log.beginTruncation(lowest);
    }

    /**
     * The extent of the segment without the batches that reach the offset. It ends with the last remaining batch, even
     * if offsets are missing after it, because that is the end that recovery would find.
     */
    private static SegmentExtent extentAt(SegmentReader reader, SparseIndex index, long offset) {
        Segment segment = reader.segment();
        if (offset >= reader.extent().endOffset()) {
            return reader.extent();
        }
        // start one entry earlier, so that the walk finds a batch that remains
        int entry = index.floorOffset(offset - segment.baseOffset()) - 1;
        BatchCursor.Start start = BatchCursor.Start.at(segment, index, entry);
        SegmentExtent kept =
                new SegmentExtent(start.position(), start.offset(), entry < 0 ? -1 : index.maxTimestampBefore(entry));
        try (BatchCursor walk = BatchCursor.of(reader, start, 0).ignoringDamage()) {
            while (walk.next() && walk.lastOffset() < offset) {
                kept = new SegmentExtent(
                        walk.end(), walk.nextOffset(), Math.max(kept.maxTimestampMs(), walk.maxTimestampMs()));
            }
        }
        // damaged records below the offset still belong to the log, and will be repaired
        SegmentDamage.Bytes damage = segment.damage.at(kept.sizeBytes());
        return damage != null && damage.fromOffset() < offset
                ? new SegmentExtent(
                        damage.toPosition(),
                        Math.min(damage.toOffset(), offset),
                        reader.extent().maxTimestampMs())
                : kept;
    }

    private void truncateIndexes(long end) throws IOException {
        log.aborted.truncateTo(end);
        log.snapshots.truncateTo(end);
    }

    /** Deletes files after the last segment that are not in the list because of damage, newest first. */
    private void removeUnknown(long lastBase) throws IOException {
        var bases = disk.list(log.paths.directory()).stream()
                .mapToLong(name ->
                        Math.max(LogPaths.offsetOf(name, LogPaths.LOG), LogPaths.offsetOf(name, LogPaths.INDEX)))
                .filter(base -> base > lastBase)
                .distinct()
                .boxed()
                .sorted(Comparator.reverseOrder())
                .toList();
        for (long base : bases) {
            disk.deleteIfExists(log.paths.index(base));
            disk.deleteIfExists(log.paths.log(base));
            log.paths.flushDirectory();
        }
    }
}
