package io.jofka.node.storage.log;

import io.jofka.node.common.TooManyOpenFilesException;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.storage.log.LogInternals.NewEntries;
import java.io.IOException;

/** Makes a log durable: closed segments first, then the active one, then new directory entries. */
final class LogFlusher {
    private LogFlusher() {}

    /** Called from any thread; one flush per log at a time, concurrently with appends. */
    static long flush(LogInternals log) {
        synchronized (log.forceLock()) {
            log.requireWritable();
            Segment[] all;
            SegmentExtent extent;
            NewEntries entries;
            synchronized (log) {
                all = log.segments();
                extent = all[all.length - 1].extent();
                entries = log.beginFlush();
            }
            FlushPoint before = log.flushPoint();
            if (before.offset() == extent.endOffset() && entries.isEmpty()) {
                return before.offset();
            }
            try {
                log.context.metrics().flushTimer.record(() -> flushAll(log, all, extent, entries));
            } catch (StorageFailure failure) {
                log.abortFlush(entries);
                throw failure;
            }
            log.completeFlush(FlushPoint.all(all[all.length - 1].baseOffset(), extent));
            return extent.endOffset();
        }
    }

    private static void flushAll(LogInternals log, Segment[] all, SegmentExtent extent, NewEntries entries) {
        // everything below the forced offset is durable; above it any segment may be unflushed, even if later ones are
        // durable, because compaction flushes the segments it writes out of order
        for (int i = LogInternals.floor(all, log.flushPoint().offset()); i < all.length; i++) {
            flush(all[i], i == all.length - 1 ? extent.sizeBytes() : all[i].sizeBytes());
        }
        flushAborted(log);
        flushDirectoryEntries(log, entries);
        sealGaps(log, all);
    }

    /** Flushes the aborted-transaction index, so that the outcome stays known if a flushed marker is damaged. */
    static void flushAborted(LogInternals log) {
        try {
            log.aborted.flush();
        } catch (TooManyOpenFilesException none) {
            throw DirectoryHealth.full("Too many open files to flush " + log.paths.partition(), none);
        } catch (IOException failure) {
            throw log.context
                    .health()
                    .takeOffline("flush the aborted-transaction index of " + log.paths.partition(), failure);
        }
    }

    /** Without a durable seal, recovery treats a gap between two segments as a lost tail of the first one. */
    private static void sealGaps(LogInternals log, Segment[] all) {
        for (int i = all.length - 2;
                i >= 0 && all[i].endOffset() > log.flushPoint().offset();
                i--) {
            if (all[i].endsWithGap) {
                SegmentSealer.seal(log, all[i]);
            }
        }
    }

    /**
     * Flushes what a segment seal ending at this offset states to be durable: all segments that start below the offset,
     * and all directory entries. Called under the force lock.
     */
    static void flushBelow(LogInternals log, long offset) {
        for (Segment segment : log.segments()) {
            if (segment.baseOffset() < offset) {
                flush(segment, segment.sizeBytes());
            }
        }
        flushDirectoryEntries(log);
    }

    /**
     * Flushes the directory entries of the log's files and folder, so that no marker or seal refers to a file that a
     * power failure removes. Called under the force lock.
     */
    static void flushDirectoryEntries(LogInternals log) {
        flushDirectoryEntries(log, log.takeNewEntries());
    }

    private static void flushDirectoryEntries(LogInternals log, NewEntries entries) {
        try {
            if (entries.files()) {
                log.context.disk().flushDirectory(log.paths.directory());
            }
            if (entries.directory()) {
                log.context.disk().flushDirectory(log.context.root());
            }
        } catch (TooManyOpenFilesException none) {
            log.abortFlush(entries);
            throw DirectoryHealth.full("Too many open files to flush " + log.paths.partition(), none);
        } catch (IOException failure) {
            throw log.context.health().takeOffline("flush " + log.paths.partition(), failure);
        }
    }

    /** Called under the force lock, so that the segment cannot be retired meanwhile. */
    static void flush(Segment segment, int size) {
        if (segment.flushedBytes >= size) {
            return;
        }
        LogContext context = segment.paths().context();
        OpenFile file = context.files().acquire(segment);
        if (file == null) {
            throw new IllegalStateException(segment + " is retired under the force lock");
        }
        try {
            file.clearWritten();
            file.file().force();
            segment.flushedBytes = size;
        } catch (TooManyOpenFilesException none) {
            file.markWritten();
            throw DirectoryHealth.full("Too many open files to flush " + segment, none);
        } catch (IOException failure) {
            throw context.health().takeOffline("flush " + segment, failure);
        } finally {
            file.release();
        }
    }
}
