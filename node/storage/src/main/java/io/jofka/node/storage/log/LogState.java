package io.jofka.node.storage.log;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.storage.log.ProducerSnapshots.Stored;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The checkpoint's entry for one log: enough to open it without reading anything else if it was closed cleanly, and to
 * know where to start recovery after a crash.
 *
 * @param clean whether the log was closed after its last change; trusted only together with the directory's
 *     clean-shutdown marker
 * @param damagedAt the first damaged offset, or -1
 */
record LogState(
        TopicPartition partition,
        boolean clean,
        long startOffset,
        long endOffset,
        FlushPoint flushPoint,
        long cleanedTo,
        long damagedAt,
        boolean aborted,
        List<SegmentState> segments,
        EpochTable epochs,
        List<Stored> snapshots,
        IntegrityState.Stored integrity) {
    /** One segment. It ends where the next one starts, the last one at the log end offset. */
    record SegmentState(long baseOffset, int sizeBytes, long maxTimestampMs, WriteTimes written) {}

    private static final int FIXED_BYTES = 16 + 4 + 1 + 1 + 8 + 8 + 8 + 8 + 4 + 8 + 8 + 8 + 4 + 1;
    private static final int SEGMENT_BYTES = 20;

    static LogState of(LogInternals log, boolean clean) {
        synchronized (log) {
            List<SegmentState> segments = new ArrayList<>(log.segments().length);
            for (Segment segment : log.segments()) {
                SegmentExtent extent = segment.extent();
                segments.add(new SegmentState(
                        segment.baseOffset(), extent.sizeBytes(), extent.maxTimestampMs(), segment.written));
            }
            // until the damage is repaired, recovery must find it again and not mistake it for a torn tail
            LogInternals.Damage damage = log.damage();
            FlushPoint durable = log.journal.durablePoint();
            FlushPoint flushPoint = damage != null && damage.flushedOffset() > durable.offset()
                    ? FlushPoint.before(damage.flushedOffset(), durable.segmentBase())
                    : durable;
            return new LogState(
                    log.paths.partition(),
                    clean,
                    log.startOffset(),
                    log.endOffset(),
                    flushPoint,
                    log.compactedTo(),
                    damage == null ? -1 : damage.offset(),
                    log.aborted.isOnDisk(),
                    segments,
                    log.epochs(),
                    log.snapshots.stored(),
                    log.integrity.stored());
        }
    }

    /** Returns the same state, but with recovery required when the log is opened. */
    LogState asUnclean() {
        return clean ? with(false, integrity) : this;
    }

    LogState with(boolean isClean, IntegrityState.Stored stored) {
        return with(isClean, stored, segments);
    }

    /** Returns this state with the next write times of the buffer, one for each segment. */
    LogState withWriteTimes(ByteBuffer in) {
        List<SegmentState> timed = new ArrayList<>(segments.size());
        for (SegmentState segment : segments) {
            timed.add(new SegmentState(
                    segment.baseOffset, segment.sizeBytes, segment.maxTimestampMs, WriteTimes.read(in)));
        }
        return with(clean, integrity, timed);
    }

    private LogState with(boolean isClean, IntegrityState.Stored stored, List<SegmentState> all) {
        return new LogState(
                partition,
                isClean,
                startOffset,
                endOffset,
                flushPoint,
                cleanedTo,
                damagedAt,
                aborted,
                all,
                epochs,
                snapshots,
                stored);
    }

    int sizeBytes() {
        int size = FIXED_BYTES + segments.size() * SEGMENT_BYTES + epochs.sizeBytes();
        for (Stored snapshot : snapshots) {
            byte[] inline = snapshot.inline();
            size += 12 + (inline == null ? 0 : inline.length);
        }
        return size;
    }

    void write(ByteBuffer out) {
        UuidBytes.put(out, partition.topicId()).putInt(partition.partition());
        out.put((byte) (clean ? 1 : 0)).put((byte) (aborted ? 1 : 0));
        out.putLong(startOffset).putLong(endOffset);
        out.putLong(flushPoint.offset())
                .putLong(flushPoint.segmentBase())
                .putInt(flushPoint.position())
                .putLong(flushPoint.maxTimestampMs());
        out.putLong(cleanedTo).putLong(damagedAt);
        out.putInt(segments.size());
        for (SegmentState segment : segments) {
            out.putLong(segment.baseOffset).putInt(segment.sizeBytes).putLong(segment.maxTimestampMs);
        }
        epochs.write(out);
        out.put((byte) snapshots.size());
        for (Stored snapshot : snapshots) {
            byte[] inline = snapshot.inline();
            out.putLong(snapshot.offset()).putInt(inline == null ? -1 : inline.length);
            if (inline != null) {
                out.put(inline);
            }
        }
    }

    static LogState read(ByteBuffer in) {
        TopicPartition partition = new TopicPartition(UuidBytes.get(in), in.getInt());
        boolean clean = in.get() != 0;
        boolean aborted = in.get() != 0;
        long start = in.getLong();
        long end = in.getLong();
        FlushPoint flushPoint = new FlushPoint(in.getLong(), in.getLong(), in.getInt(), in.getLong());
        long cleanedTo = in.getLong();
        long damagedAt = in.getLong();
        int count = in.getInt();
        List<SegmentState> segments = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            segments.add(new SegmentState(in.getLong(), in.getInt(), in.getLong(), WriteTimes.UNKNOWN));
        }
        EpochTable epochs = EpochTable.read(in);
        int snapshotCount = in.get();
        List<Stored> snapshots = new ArrayList<>(snapshotCount);
        for (int i = 0; i < snapshotCount; i++) {
            long offset = in.getLong();
            int length = in.getInt();
            byte[] inline = length < 0 ? null : new byte[length];
            if (inline != null) {
                in.get(inline);
            }
            snapshots.add(new Stored(offset, inline));
        }
        return new LogState(
                partition,
                clean,
                start,
                end,
                flushPoint,
                cleanedTo,
                damagedAt,
                aborted,
                segments,
                epochs,
                snapshots,
                IntegrityState.Stored.UNKNOWN);
    }
}
