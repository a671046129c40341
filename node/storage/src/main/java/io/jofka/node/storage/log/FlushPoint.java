package io.jofka.node.storage.log;

/**
 * How far the log is durable, as an offset and a position in a segment.
 *
 * @param maxTimestampMs the largest timestamp in the segment below the position; recovery continues from there
 */
record FlushPoint(long offset, long segmentBase, int position, long maxTimestampMs) {
    /** The whole log is durable; these are the base offset and extent of its last segment. */
    static FlushPoint all(long segmentBase, SegmentExtent extent) {
        return new FlushPoint(extent.endOffset(), segmentBase, extent.sizeBytes(), extent.maxTimestampMs());
    }

    /** The log is durable up to the offset; no position in the segment is known. */
    static FlushPoint before(long offset, long segmentBase) {
        return new FlushPoint(offset, segmentBase, 0, -1);
    }
}
