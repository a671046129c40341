package io.jofka.node.storage.log;

import io.jofka.node.storage.Log.BatchVisitor;

/** Visits every batch from an offset on, segment by segment, exactly once. Not thread-safe. */
final class HeaderScan {
    private final LogInternals log;
    private final BatchVisitor visitor;
    private long nextOffset;

    HeaderScan(LogInternals log, long fromOffset, BatchVisitor visitor) {
        this.log = log;
        this.visitor = visitor;
        this.nextOffset = fromOffset;
    }

    /**
     * Visits the batches of one segment; false at the end of the log, or when the visitor stops the scan.
     *
     * @throws RetiredSegment if the segment was retired; calling again continues after the last visited batch
     */
    boolean next() {
        Segment[] all = log.segments();
        int at = LogInternals.floor(all, nextOffset);
        Segment segment = all[at];
        SegmentExtent extent = segment.extent();
        if (nextOffset < extent.endOffset()) {
            if (extent.sizeBytes() > 0 && !visit(segment)) {
                return false;
            }
            nextOffset = Math.max(nextOffset, extent.endOffset());
        }
        return nextOffset < log.endOffset();
    }

    private boolean visit(Segment segment) {
        try (SegmentReader reader = new SegmentReader(log, segment)) {
            try (BatchCursor walk =
                    BatchCursor.scan(reader, reader.before(nextOffset)).ignoringDamageBelow(nextOffset)) {
                while (walk.next()) {
                    if (walk.lastOffset() >= nextOffset) {
                        long next = walk.lastOffset() + 1;
                        if (!visitor.visit(walk.header())) {
                            return false;
                        }
                        nextOffset = next;
                    }
                }
            }
            return true;
        }
    }
}
