package io.jofka.node.storage.log;

import io.jofka.node.storage.StorageFailure;
import java.io.IOException;

/**
 * Makes segments durable and writes their {@link SegmentSeal}: for rolled segments, and for the active one on close.
 */
final class SegmentSealer {
    private static final System.Logger LOG = System.getLogger(SegmentSealer.class.getName());

    private SegmentSealer() {}

    /** Flushes a closed segment and all before it, and writes its index file, so that recovery need not read it. */
    static void seal(LogInternals log, Segment segment) {
        synchronized (log.forceLock()) {
            if (log.isClosed()
                    || segment.isRetired()
                    || log.context.health().failure().isPresent()) {
                return;
            }
            LogFlusher.flushBelow(log, segment.endOffset());
            write(log, segment);
        }
    }

    /**
     * An index that cannot be written because the disk is full is rebuilt when needed. If it records a gap after the
     * segment, it must be as durable as the records after the gap.
     */
    static void write(LogInternals log, Segment segment) {
        SparseIndex index;
        try (SegmentReader reader = new SegmentReader(log, segment)) {
            index = reader.index();
        }
        SegmentExtent extent = segment.extent();
        SegmentSeal seal = new SegmentSeal(
                segment.baseOffset(),
                extent.endOffset(),
                extent.sizeBytes(),
                extent.maxTimestampMs(),
                log.epochs().between(segment.baseOffset(), extent.endOffset()),
                index);
        boolean needed = segment.endsWithGap;
        try {
            if (needed) {
                seal.writeDurably(log.paths);
                segment.endsWithGap = false;
            } else {
                seal.write(log.paths);
            }
        } catch (IOException failure) {
            StorageFailure outcome =
                    log.paths.writeFailed("write the index of segment " + segment.baseOffset(), failure);
            if (needed || outcome.scope() == StorageFailure.Scope.DIRECTORY) {
                throw outcome;
            }
            LOG.log(System.Logger.Level.WARNING, "cannot write the index of " + segment, failure);
        }
    }
}
