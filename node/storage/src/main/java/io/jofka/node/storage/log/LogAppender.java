package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.Invariant;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * One append. It is first planned (which batches go to which segment), then written, then published, so that it leaves
 * nothing behind if the disk fills up halfway. The three steps are atomic with respect to other changes of the log.
 */
final class LogAppender {
    /** Batches {@code from} to {@code to} (exclusive) of the append, written to the segment at {@code position}. */
    private record SegmentWrite(Segment segment, int position, int from, int to, int sizeBytes) {}

    private final LogInternals log;
    private final ByteBuffer[] buffers;
    private final List<BatchHeader> headers;
    private final LogConfig config;
    private final WriteTimes written;
    private final List<Segment> created = new ArrayList<>(0);
    private final List<Segment> closed = new ArrayList<>(0);

    LogAppender(LogInternals log, ByteBuffer[] buffers, List<BatchHeader> headers, long ageMs) {
        this.log = log;
        this.buffers = buffers;
        this.headers = headers;
        this.config = log.config();
        this.written = WriteTimes.at(log.context.clock().wallMs() - Math.max(0, ageMs));
    }

    void run() {
        boolean early;
        synchronized (log) {
            log.requireWritable();
            log.requireUndamaged();
            if (headers.isEmpty()) {
                return;
            }
            boolean markers = headers.getFirst().isControl() && headers.stream().allMatch(BatchHeader::isControl);
            log.context.reserve().requireSpaceToAppend(log.paths.partition(), check(), markers);
            List<SegmentWrite> pieces = plan(prepare(log.active()));
            write(pieces);
            publish(pieces);
            log.integrity.appended(headers.getFirst().baseOffset());
            early = log.context.earlyFlush().isDue(log.active());
        }
        for (Segment segment : closed) {
            log.context.background().accept(() -> SegmentSealer.seal(log, segment));
        }
        if (early) {
            log.context.background().accept(() -> EarlyFlush.run(log));
        }
    }

    /** Returns the size of the batches. */
    private long check() {
        long expected = log.endOffset();
        long bytes = 0;
        for (BatchHeader header : headers) {
            Invariant.check(
                    header.baseOffset() >= expected,
                    "append of offset %d to %s, which ends at %d",
                    header.baseOffset(),
                    log.paths.partition(),
                    expected);
            expected = header.nextOffset();
            bytes += header.sizeBytes();
        }
        long given = 0;
        for (ByteBuffer buffer : buffers) {
            given += buffer.remaining();
        }
        Invariant.check(given == bytes, "%d bytes given, %d in the batches", given, bytes);
        return bytes;
    }

    /** @param appendable whether the active segment can take more batches */
    private List<SegmentWrite> plan(boolean appendable) {
        List<SegmentWrite> pieces = new ArrayList<>(1);
        Segment segment = log.active();
        int position = segment.sizeBytes();
        int from = 0;
        int size = 0;
        for (int i = 0; i < headers.size(); i++) {
            BatchHeader header = headers.get(i);
            if ((i == 0 && (!appendable || isOver(segment))) || mustRoll(segment, (long) position + size, header)) {
                pieces.add(new SegmentWrite(segment, position, from, i, size));
                segment = Segment.empty(
                        log.paths, baseOfNext(i), log.context.clock().wallMs());
                position = 0;
                from = i;
                size = 0;
            }
            size += header.sizeBytes();
        }
        pieces.add(new SegmentWrite(segment, position, from, headers.size(), size));
        return pieces;
    }

    /**
     * Base offset of a new segment. A segment starts where the previous one ends, even if offsets are missing, as in
     * the copy of a compacted log, because recovery treats a gap between two segments as a lost tail. Only a gap too
     * wide for the index remains.
     */
    private long baseOfNext(int i) {
        BatchHeader header = headers.get(i);
        long end = i == 0 ? log.endOffset() : headers.get(i - 1).nextOffset();
        return header.lastOffset() - end > Integer.MAX_VALUE ? header.baseOffset() : end;
    }

    /** Whether the active segment was begun too long ago, or has only deleted records, which new ones would keep on disk. */
    private boolean isOver(Segment active) {
        return active.sizeBytes() > 0
                && (written.lastMs() - active.written.firstMs() > config.segmentMs()
                        || active.endOffset() <= log.startOffset());
    }

    /** Whether to roll because of size, or of offsets that the index cannot hold. */
    private boolean mustRoll(Segment segment, long sizeBytes, BatchHeader header) {
        if (header.lastOffset() - segment.baseOffset() > Integer.MAX_VALUE) {
            return true;
        }
        return sizeBytes > 0 && sizeBytes + header.sizeBytes() > Math.min(config.segmentBytes(), Integer.MAX_VALUE);
    }

    /** Loads the index of the active segment. Returns false if its file has lost its end. */
    private boolean prepare(Segment active) {
        if (active.sizeBytes() == 0) {
            forgetIfDeleted(active);
            return true;
        }
        if (active.sizeVerified && active.loadedIndex() != null) {
            return true;
        }
        try (SegmentReader reader = new SegmentReader(log, active)) {
            var _ = reader.index(true);
            if (reader.file().file().sizeBytes() >= active.sizeBytes()) {
                return true;
            }
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable(active.toString(), failure);
        }
        LogScrub.inspect(log, active);
        return false;
    }

    /** The file of an empty segment is simply created again. */
    private void forgetIfDeleted(Segment empty) {
        try {
            if (empty.exists && !log.context.disk().exists(empty.path())) {
                log.context.files().invalidate(empty, false);
                empty.exists = false;
            }
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable(empty.toString(), failure);
        }
    }

    private static SparseIndex indexOf(Segment segment) {
        return Objects.requireNonNull(segment.loadedIndex(), "index of an active segment");
    }

    /** Returns the segment's file. A segment with records is never retired while the monitor is held. */
    private static OpenFile acquireFile(Segment segment) {
        OpenFile file = segment.paths().context().files().acquire(segment);
        if (file == null) {
            throw new IllegalStateException(segment + " is retired");
        }
        return file;
    }

    private void write(List<SegmentWrite> pieces) {
        Segment first = pieces.getFirst().segment;
        if (pieces.size() == 1 || !first.exists) {
            writeAll(pieces);
            return;
        }
        // keep the file open: undoing the append must not need a file descriptor when there is none left for the next
        // segment
        OpenFile file = acquireFile(first);
        try {
            writeAll(pieces);
        } finally {
            file.release();
        }
    }

    private void writeAll(List<SegmentWrite> pieces) {
        for (int i = 0; i < pieces.size(); i++) {
            SegmentWrite piece = pieces.get(i);
            if (piece.sizeBytes == 0 && piece.segment.exists) {
                continue;
            }
            try {
                write(piece);
            } catch (IOException failure) {
                throw undoUnlessOffline(log.paths.writeFailed("append to the log", failure), pieces.subList(0, i + 1));
            } catch (StorageFailure failure) {
                throw undoUnlessOffline(failure, pieces.subList(0, i + 1));
            }
        }
    }

    private StorageFailure undoUnlessOffline(StorageFailure failure, List<SegmentWrite> pieces) {
        if (failure.scope() != StorageFailure.Scope.DIRECTORY) {
            undo(pieces);
        }
        return failure;
    }

    private void write(SegmentWrite piece) throws IOException {
        Segment segment = piece.segment;
        OpenFile file;
        if (segment.exists) {
            file = acquireFile(segment);
        } else {
            file = log.context.files().create(segment);
            created.add(segment);
        }
        try {
            if (!segment.sizeVerified) {
                long size = file.file().sizeBytes();
                if (size != piece.position) {
                    throw DirectoryHealth.damaged(segment + " has " + size + " bytes, not " + piece.position);
                }
                segment.sizeVerified = true;
            }
            file.markWritten();
            file.file().write(slices(piece), piece.position);
        } finally {
            file.release();
        }
    }

    /** Returns the parts of the buffers with the piece's batches; a batch never spans buffers. */
    private ByteBuffer[] slices(SegmentWrite piece) {
        if (piece.from == 0 && piece.to == headers.size()) {
            return buffers;
        }
        long skip = 0;
        for (int i = 0; i < piece.from; i++) {
            skip += headers.get(i).sizeBytes();
        }
        long left = piece.sizeBytes;
        List<ByteBuffer> slices = new ArrayList<>();
        for (ByteBuffer buffer : buffers) {
            int from = (int) Math.min(skip, buffer.remaining());
            int count = (int) Math.min(left, buffer.remaining() - from);
            skip -= from;
            if (count > 0) {
                slices.add(buffer.slice(buffer.position() + from, count));
                left -= count;
            }
        }
        return slices.toArray(new ByteBuffer[0]);
    }

    /**
     * Truncates the active segment and removes the new ones; nothing was published yet. Durable, because the caller
     * reports the append as rejected: its records must not reappear after a crash. A file that could not be opened, for
     * lack of a descriptor for example, needs no undoing, which would take a descriptor too.
     */
    private void undo(List<SegmentWrite> pieces) {
        try {
            for (SegmentWrite piece : pieces.reversed()) {
                Segment segment = piece.segment;
                if (segment.exists) {
                    OpenFile file = acquireFile(segment);
                    try {
                        file.file().truncate(piece.position);
                        file.file().force();
                    } finally {
                        file.release();
                    }
                } else if (created.contains(segment)) {
                    log.context.files().invalidate(segment, true);
                    log.context.disk().deleteIfExists(segment.path());
                    log.context.disk().flushDirectory(log.paths.directory());
                }
            }
        } catch (IOException failure) {
            throw log.context.health().takeOffline("undo an append to " + log.paths.partition(), failure);
        }
    }

    @GuardedBy("log")
    private void publish(List<SegmentWrite> pieces) {
        EpochTable epochs = log.epochs();
        for (SegmentWrite piece : pieces) {
            Segment segment = piece.segment;
            if (segment != log.active()) {
                roll(segment);
            }
            if (!segment.exists) {
                log.fileCreated(segment);
            }
            if (piece.sizeBytes == 0) {
                // its offsets are too far from the next ones, so it stays empty
                continue;
            }
            SegmentExtent extent = segment.extent();
            long maxTimestamp = extent.maxTimestampMs();
            SparseIndex index = indexOf(segment);
            int position = piece.position;
            for (int i = piece.from; i < piece.to; i++) {
                BatchHeader header = headers.get(i);
                index.addBatch(
                        header.baseOffset() - segment.baseOffset(),
                        header.nextOffset() - header.baseOffset(),
                        position,
                        header.sizeBytes(),
                        maxTimestamp,
                        config.indexIntervalBytes());
                position += header.sizeBytes();
                maxTimestamp = Math.max(maxTimestamp, header.maxTimestampMs());
                epochs = epochs.with(header.leaderEpoch(), header.baseOffset());
            }
            segment.written = extent.sizeBytes() == 0 ? written : segment.written.including(written);
            log.extend(new SegmentExtent(position, headers.get(piece.to - 1).nextOffset(), maxTimestamp), epochs);
            log.context.metrics().appendedBytes.add(piece.sizeBytes);
        }
        log.context.metrics().appends.increment();
        log.appended();
    }

    @GuardedBy("log")
    private void roll(Segment next) {
        Segment old = log.active();
        log.roll(next);
        log.context.metrics().segmentsRolled.increment();
        SparseIndex index = old.loadedIndex();
        if (index != null) {
            log.context.indexes().admit(old, index);
        }
        closed.add(old);
    }
}
