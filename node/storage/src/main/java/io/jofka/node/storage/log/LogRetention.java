package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Retention;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Deletes the oldest segments: always those entirely below the log start offset; with cleanup policy
 * delete also those whose last write is too long ago, and those that exceed the maximum log size. Segments with records
 * at or above the high watermark are never deleted, nor are those of a tiered log that are not uploaded yet.
 * If all segments are due, an empty one replaces them.
 *
 * <p>The new log start offset is durable before the first file is deleted, so a crash leaves no gap: recovery removes
 * everything below it.
 */
final class LogRetention {
    private final LogInternals log;
    private final LogConfig config;

    LogRetention(LogInternals log) {
        this.log = log;
        this.config = log.config();
    }

    long apply(long nowMs, long highWatermark) {
        synchronized (log.forceLock()) {
            synchronized (log) {
                log.requireWritable();
                if (log.damage() != null) {
                    return 0;
                }
                Retention limits =
                        config.delete() ? new Retention(config.retentionMs(), config.retentionBytes()) : Retention.NONE;
                long uploaded = config.remote().map(LogConfig.Remote::endOffset).orElse(Long.MAX_VALUE);
                int due = countDeletable(log.segments(), limits, nowMs, Math.min(highWatermark, uploaded));
                return due == 0 ? 0 : delete(due);
            }
        }
    }

    long firstRetained(Retention limits, long nowMs, long highWatermark) {
        synchronized (log) {
            Segment[] all = log.segments();
            int due = countDeletable(all, limits, nowMs, highWatermark);
            return Math.max(log.startOffset(), due == 0 ? 0 : all[due - 1].endOffset());
        }
    }

    /** Moves the log start offset up; if it is beyond the log end offset, the log restarts there empty. */
    void advanceTo(long offset) {
        synchronized (log.forceLock()) {
            LogFlusher.flushDirectoryEntries(log);
            synchronized (log) {
                log.requireWritable();
                if (offset > log.endOffset()) {
                    log.requireUndamaged();
                    new LogTruncation(log).restartAt(offset);
                } else if (offset > log.startOffset()) {
                    recordStart(offset);
                    log.raiseStart(offset);
                }
            }
        }
    }

    /** Writes the start marker. A full disk is tolerated if the metadata of a tiered log already has the offset. */
    private void recordStart(long offset) {
        try {
            OffsetMarkers.write(log.paths, LogPaths.START, offset);
        } catch (StorageFailure failure) {
            if (failure.scope() != StorageFailure.Scope.FULL || offset > remoteStart()) {
                throw failure;
            }
        }
    }

    private long remoteStart() {
        return config.remote().map(LogConfig.Remote::startOffset).orElse(-1L);
    }

    private int countDeletable(Segment[] all, Retention limits, long nowMs, long bound) {
        long newerBytes = Segment.totalBytes(all);
        int due = 0;
        while (due < all.length) {
            Segment segment = all[due];
            SegmentExtent extent = segment.extent();
            boolean last = due == all.length - 1;
            if ((last && extent.sizeBytes() == 0) || extent.endOffset() > bound) {
                break;
            }
            boolean below = extent.endOffset() <= Math.max(log.startOffset(), remoteStart());
            newerBytes -= extent.sizeBytes();
            if (!below && !limits.isExceeded(nowMs - writtenMs(all, due, nowMs), newerBytes)) {
                break;
            }
            due++;
        }
        return due;
    }

    /** A segment that compaction has emptied expires with the next records, or its readers would be out of range early. */
    private long writtenMs(Segment[] all, int from, long nowMs) {
        for (int i = from; i < all.length; i++) {
            if (all[i].sizeBytes() > 0 || !config.compact()) {
                return all[i].written.lastMs();
            }
        }
        return nowMs;
    }

    @GuardedBy("log")
    private long delete(int due) {
        Segment[] all = log.segments();
        // a new active segment has no file before the first append, so its base offset must be recorded
        Segment[] kept = due < all.length
                ? Arrays.copyOfRange(all, due, all.length)
                : new Segment[] {
                    Segment.empty(
                            log.paths, log.endOffset(), log.context.clock().wallMs())
                };
        try {
            OffsetMarkers.write(log.paths, LogPaths.START, Math.max(kept[0].baseOffset(), log.startOffset()));
        } catch (StorageFailure failure) {
            if (failure.scope() != StorageFailure.Scope.FULL) {
                throw failure;
            }
            return deleteWithoutMarker(all, due);
        }
        long freed = remove(Arrays.asList(all).subList(0, due), kept);
        dropAborted();
        removeDeletionMarkers();
        return freed;
    }

    /**
     * When the disk is too full even for the start marker: durably deletes only the oldest segment, so that the
     * remaining files show where the log starts. This frees space for the marker, unless something else uses it.
     */
    @GuardedBy("log")
    private long deleteWithoutMarker(Segment[] all, int due) {
        Segment[] kept = Arrays.copyOfRange(all, 1, all.length);
        if (kept.length == 0) {
            kept = new Segment[] {createEmptySegment(log)};
        }
        boolean noted = writeDeletionMarker(all[0]);
        long freed = remove(List.of(all[0]), kept);
        if (!noted) {
            // the disk had no room even for a directory entry until now
            var _ = writeDeletionMarker(all[0]);
        }
        LogFlusher.flushDirectoryEntries(log);
        return due > 1 ? freed + delete(due - 1) : freed;
    }

    /** Removes the markers of deleted segments, which the start marker supersedes. */
    private void removeDeletionMarkers() {
        try {
            for (String name : log.context.disk().list(log.paths.directory())) {
                if (name.endsWith(LogPaths.DELETED)) {
                    log.context.disk().deleteIfExists(log.paths.file(name));
                }
            }
        } catch (IOException failure) {
            var _ = log.paths.writeFailed("delete a file", failure);
        }
    }

    /** Leaves an empty file, so that recovery does not take the segment for lost; false if the disk is too full. */
    private boolean writeDeletionMarker(Segment segment) {
        try {
            log.context
                    .disk()
                    .open(log.paths.file(LogPaths.name(segment.baseOffset(), LogPaths.DELETED)), true)
                    .close();
            log.paths.flushDirectory();
            return true;
        } catch (IOException failure) {
            StorageFailure outcome = log.paths.writeFailed("note the deletion of a segment", failure);
            if (outcome.scope() != StorageFailure.Scope.FULL) {
                throw outcome;
            }
            return false;
        }
    }

    /** Only closed segments can be replaced. The new active one gets its file at once, which records where it starts. */
    @SuppressWarnings("ReferenceEquality")
    static void rollIfActive(LogInternals log, Segment segment) {
        synchronized (log.forceLock()) {
            synchronized (log) {
                log.requireWritable();
                if (log.active() == segment && segment.endOffset() > segment.baseOffset()) {
                    log.roll(createEmptySegment(log));
                }
            }
        }
    }

    /** Creates a new active segment together with its file, which takes no space while it is empty. Needs both locks. */
    static Segment createEmptySegment(LogInternals log) {
        Segment fresh =
                Segment.empty(log.paths, log.endOffset(), log.context.clock().wallMs());
        try {
            log.context.files().create(fresh).release();
            synchronized (log) {
                log.fileCreated(fresh);
            }
            LogFlusher.flushDirectoryEntries(log);
            return fresh;
        } catch (IOException failure) {
            throw log.paths.writeFailed("create a segment", failure);
        } catch (StorageFailure failure) {
            if (fresh.exists && failure.scope() == StorageFailure.Scope.FULL) {
                fresh.retire();
                log.paths.removeFiles(fresh);
            }
            throw failure;
        }
    }

    @GuardedBy("log")
    private long remove(List<Segment> gone, Segment... kept) {
        log.dropOldest(gone, kept);
        long freed = 0;
        for (Segment segment : gone) {
            freed += segment.sizeBytes();
            log.paths.removeFiles(segment);
        }
        return freed;
    }

    private void dropAborted() {
        try {
            log.aborted.dropBelow(log.startOffset());
        } catch (IOException failure) {
            var _ = log.paths.writeFailed("write the aborted-transaction index", failure);
        }
    }
}
