package io.jofka.node.storage.log;

import java.io.IOException;
import java.util.Optional;

/** Loads the index of a segment from its file, or rebuilds it from the segment. */
final class IndexLoader {
    private static final System.Logger LOG = System.getLogger(IndexLoader.class.getName());

    private IndexLoader() {}

    static SparseIndex load(SegmentReader reader) {
        SparseIndex index = readOrBuild(reader);
        if (reader.segment().sizeBytes() != reader.extent().sizeBytes()) {
            // the segment has grown and was closed since the reader was created
            index.checksums().markIncomplete();
        }
        return index;
    }

    private static SparseIndex readOrBuild(SegmentReader reader) {
        Segment segment = reader.segment();
        int intervalBytes = reader.log().config().indexIntervalBytes();
        SegmentExtent extent = reader.extent();
        boolean hasEntries = extent.sizeBytes() > intervalBytes;
        if (!hasEntries && !reader.log().config().compact() && reader.log().compactedTo() == 0) {
            SparseIndex index = new SparseIndex();
            index.checksums().markIncomplete();
            return index;
        }
        try {
            Optional<SegmentSeal> seal = SegmentSeal.read(segment.paths(), segment.baseOffset(), extent.sizeBytes());
            if (seal.isPresent()) {
                return seal.get().index();
            }
        } catch (IOException failure) {
            LOG.log(System.Logger.Level.WARNING, "cannot read the index of " + segment + ", rebuilding it", failure);
        }
        segment.paths().context().metrics().indexesRebuilt.add(hasEntries ? 1 : 0);
        return build(reader, intervalBytes);
    }

    /** Builds the index from the valid batches of a segment. */
    private static SparseIndex build(SegmentReader reader, int intervalBytes) {
        Segment segment = reader.segment();
        SparseIndex index = new SparseIndex();
        long maxTimestamp = -1;
        try (BatchCursor walk = BatchCursor.withoutIndex(reader).ignoringDamage()) {
            while (walk.next()) {
                long base = walk.baseOffset();
                stopAtDamage(segment, index);
                index.addBatch(
                        base - segment.baseOffset(),
                        walk.nextOffset() - base,
                        walk.position(),
                        walk.end() - walk.position(),
                        maxTimestamp,
                        intervalBytes);
                maxTimestamp = Math.max(maxTimestamp, walk.maxTimestampMs());
            }
        }
        stopAtDamage(segment, index);
        return index;
    }

    /** Stops collecting offset checksums after damage, since skipped batches would be mistaken for a gap. */
    private static void stopAtDamage(Segment segment, SparseIndex index) {
        if (!segment.damage.ranges().isEmpty()) {
            index.checksums().markIncomplete();
        }
    }
}
