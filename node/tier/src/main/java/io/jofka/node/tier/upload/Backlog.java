package io.jofka.node.tier.upload;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.SegmentInfo;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Measures the part of a log that is not uploaded. It reads one batch each time the remote end moves. */
final class Backlog {
    private final Log log;

    private @Nullable First first;

    /** The records from this offset on arrived after {@link #seenMs}, whatever their timestamps say. */
    private long seenEnd;

    private long seenMs;
    private long notBeforeMs;

    private record First(long remoteEnd, long offset, int position, long sinceMs) {}

    Backlog(Log log) {
        this.log = log;
    }

    /** Notes that the records up to here are about to be uploaded. */
    void mark(long endOffset, long nowMs) {
        seenEnd = endOffset;
        seenMs = nowMs;
    }

    TierPlan.Pending measure(long remoteEnd, long nowMs) {
        if (log.logEndOffset() <= remoteEnd) {
            mark(remoteEnd, nowMs);
            return TierPlan.Pending.NONE;
        }
        if (remoteEnd >= seenEnd) {
            notBeforeMs = seenMs;
        }
        if (first == null
                || first.remoteEnd() != remoteEnd
                || first.sinceMs() > nowMs
                || first.position() == Integer.MAX_VALUE) {
            first = find(remoteEnd, nowMs);
        }
        return first == null ? TierPlan.Pending.NONE : after(first);
    }

    private @Nullable First find(long remoteEnd, long nowMs) {
        long from = Math.max(remoteEnd, log.logStartOffset());
        try (LogSlice slice = log.load(from, 1, log.logEndOffset(), Integer.MAX_VALUE)) {
            if (slice.isEmpty()) {
                return null;
            }
            ByteBuffer batch = slice.toBuffer();
            long timestampMs = BatchHeader.read(batch, batch.position()).maxTimestampMs();
            long sinceMs = timestampMs < 0 ? nowMs : Math.min(nowMs, Math.max(timestampMs, notBeforeMs));
            return new First(remoteEnd, slice.baseOffset(), slice.filePosition(), sinceMs);
        } catch (DamagedRecords damaged) {
            // retention must go on; the upload reports the damage
            return new First(remoteEnd, from, Integer.MAX_VALUE, first == null ? nowMs : first.sinceMs());
        }
    }

    private TierPlan.Pending after(First batch) {
        List<TierPlan.Piece> pieces = new ArrayList<>();
        for (SegmentInfo segment : log.segments()) {
            long bytes = segment.sizeBytes();
            if (segment.endOffset() <= batch.offset() || bytes == 0) {
                continue;
            }
            if (segment.baseOffset() <= batch.offset()) {
                bytes = Math.max(0, bytes - batch.position());
            }
            long writtenMs = log.writtenMs(segment.baseOffset(), segment.endOffset());
            pieces.add(new TierPlan.Piece(segment.endOffset(), bytes, writtenMs, !segment.active()));
        }
        return new TierPlan.Pending(pieces, batch.offset(), batch.sinceMs());
    }
}
