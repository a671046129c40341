package io.jofka.node.storage.log;

/**
 * The size and end of a segment, published as one value so that readers see a consistent pair.
 *
 * @param endOffset exclusive; for a closed segment the base offset of the next one, whatever compaction removed
 * @param maxTimestampMs the largest timestamp, or -1 if there is none
 */
record SegmentExtent(int sizeBytes, long endOffset, long maxTimestampMs) {}
