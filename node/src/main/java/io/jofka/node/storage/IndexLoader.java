package io.jofka.node.storage;

import java.io.IOException;
import java.util.Optional;

/** Loads the index of a segment from its file, or rebuilds it from the segment. */
final class IndexLoader {
    private static final System.Logger LOG = System.getLogger(IndexLoader.class.getName());

    private IndexLoader() {}

    static SparseIndex load(SegmentReader reader) {
        Segment segment = reader.segment();
        int intervalBytes = reader.log().config().indexIntervalBytes();
        SegmentExtent extent = reader.extent();
        if (extent.sizeBytes() <= intervalBytes) {
            return new SparseIndex();
        }
        try {
            Optional<SegmentSeal> seal = SegmentSeal.read(segment.paths(), segment.baseOffset(), extent.sizeBytes());
            if (seal.isPresent()) {
                return seal.get().index();
            }
        } catch (IOException failure) {
            LOG.log(System.Logger.Level.WARNING, "cannot read the index of " + segment + ", rebuilding it", failure);
        }
        segment.paths().context().metrics().indexesRebuilt.increment();
        return build(reader, intervalBytes);
    }

    /** Builds the index from the valid batches of a segment. */
    private static SparseIndex build(SegmentReader reader, int intervalBytes) {
        Segment segment = reader.segment();
        SparseIndex index = new SparseIndex();
        long maxTimestamp = -1;
        try (BatchWalk walk =
                BatchWalk.scan(reader, BatchWalk.Start.first(segment)).ignoringDamage()) {
            while (walk.next()) {
                if (walk.position() - index.lastPosition() >= intervalBytes) {
                    index.add((int) (walk.baseOffset() - segment.baseOffset()), walk.position(), maxTimestamp);
                }
                maxTimestamp = Math.max(maxTimestamp, walk.maxTimestampMs());
            }
        }
        return index;
    }
}
