package io.jofka.node.storage.log;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds records by timestamp: the index gives the position, the headers the batch, and only that batch is decoded. */
final class TimeSearch {
    private final LogInternals log;
    private final long startOffset;
    private final long endOffset;

    TimeSearch(LogInternals log, long endOffset) {
        this.log = log;
        this.startOffset = log.startOffset();
        this.endOffset = endOffset;
    }

    /** Returns the first record with a timestamp of at least {@code timestampMs}. */
    Optional<TimestampedOffset> first(long timestampMs) {
        for (Segment segment : log.segments()) {
            SegmentExtent extent = segment.extent();
            if (segment.baseOffset() >= endOffset) {
                break;
            }
            if (extent.sizeBytes() > 0 && extent.maxTimestampMs() >= timestampMs && extent.endOffset() > startOffset) {
                TimestampedOffset found = in(segment, timestampMs);
                if (found != null) {
                    return found.offset() < endOffset ? Optional.of(found) : Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the record with the largest timestamp, the first if several have it. */
    Optional<TimestampedOffset> largest() {
        long largest = -1;
        for (Segment segment : log.segments()) {
            SegmentExtent extent = segment.extent();
            if (segment.baseOffset() < endOffset && extent.endOffset() > startOffset && extent.sizeBytes() > 0) {
                largest = Math.max(largest, largestIn(segment, extent, largest));
            }
        }
        Optional<TimestampedOffset> found = largest < 0 ? Optional.empty() : first(largest);
        return found.isPresent() || largest < 0 ? found : largestOfRecords();
    }

    /**
     * Compaction may have removed the records of the latest batch but kept its timestamp: then all batches are
     * searched.
     */
    private Optional<TimestampedOffset> largestOfRecords() {
        long largest = -1;
        for (Segment segment : log.segments()) {
            SegmentExtent extent = segment.extent();
            if (segment.baseOffset() < endOffset && extent.endOffset() > startOffset && extent.sizeBytes() > 0) {
                try (SegmentReader reader = new SegmentReader(log, segment);
                        BatchCursor walk = BatchCursor.scan(reader, BatchCursor.Start.first(segment))) {
                    while (walk.next() && walk.baseOffset() < endOffset) {
                        boolean counts = walk.lastOffset() >= startOffset
                                && walk.header().recordCount() > 0;
                        largest = counts && walk.maxTimestampMs() > largest ? largestOf(walk, largest) : largest;
                    }
                }
            }
        }
        return largest < 0 ? Optional.empty() : first(largest);
    }

    /**
     * The segment's largest timestamp between the start and end offsets. Its extent has that value only if the whole
     * segment is in range.
     */
    private long largestIn(Segment segment, SegmentExtent extent, long least) {
        if (extent.maxTimestampMs() <= least) {
            return least;
        }
        long largest = -1;
        try (SegmentReader reader = new SegmentReader(log, segment)) {
            SparseIndex index = reader.index(segment == log.active());
            int entry = -1;
            if (segment.baseOffset() >= startOffset) {
                // the last entry below the end covers all batches before it
                entry = index.floorOffset(endOffset - 1 - segment.baseOffset());
                largest = entry < 0 ? -1 : index.maxTimestampBefore(entry);
            }
            try (BatchCursor walk = BatchCursor.of(reader, BatchCursor.Start.at(segment, index, entry), 0)) {
                while (walk.next() && walk.baseOffset() < endOffset) {
                    if (walk.lastOffset() >= startOffset && walk.maxTimestampMs() > largest) {
                        largest = largestOf(walk, largest);
                    }
                }
            }
            return largest;
        }
    }

    private long largestOf(BatchCursor walk, long least) {
        if (walk.baseOffset() >= startOffset && walk.lastOffset() < endOffset) {
            return walk.maxTimestampMs();
        }
        long largest = least;
        for (LogRecord record : BatchReader.of(walk.load(), 0, log.context.inflation())) {
            if (record.offset() >= startOffset && record.offset() < endOffset) {
                largest = Math.max(largest, record.timestampMs());
            }
        }
        return largest;
    }

    private @Nullable TimestampedOffset in(Segment segment, long timestampMs) {
        try (SegmentReader reader = new SegmentReader(log, segment)) {
            SparseIndex index = reader.index(segment == log.active());
            int entry = index.floorTimestamp(timestampMs);
            if (segment.baseOffset() < startOffset) {
                entry = Math.max(entry, index.floorOffset(startOffset - segment.baseOffset()));
            }

            try (BatchCursor walk = BatchCursor.of(reader, BatchCursor.Start.at(segment, index, entry), 0)) {
                while (walk.next() && walk.baseOffset() < endOffset) {
                    if (walk.maxTimestampMs() >= timestampMs && walk.lastOffset() >= startOffset) {
                        TimestampedOffset found = inBatch(segment, walk.load(), walk.leaderEpoch(), timestampMs);
                        if (found != null) {
                            return found;
                        }
                    }
                }
            }
            return null;
        }
    }

    private @Nullable TimestampedOffset inBatch(Segment segment, ByteBuffer batch, int epoch, long timestampMs) {
        try {
            for (LogRecord record : BatchReader.of(batch, 0, log.context.inflation())) {
                if (record.timestampMs() >= timestampMs && record.offset() >= startOffset) {
                    return new TimestampedOffset(record.offset(), record.timestampMs(), epoch);
                }
            }
            return null;
        } catch (BadBatch damage) {
            throw segment.readFailure(
                    DirectoryHealth.damaged("Damaged batch in " + log.paths.partition() + ": " + damage.detail()));
        }
    }
}
