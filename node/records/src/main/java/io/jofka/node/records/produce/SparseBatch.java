package io.jofka.node.records.produce;

import io.jofka.api.batch.BatchCheck;
import io.jofka.api.batch.BatchChecks;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.LongAccumulator;

/** Checks a batch that may have offsets without records, with which a restore keeps the offsets of a backup. */
final class SparseBatch {
    /** The five batches that a partition remembers of a producer must not wrap around its sequence numbers. */
    private static final int MAX_OFFSETS = 1 << 28;

    private SparseBatch() {}

    /** Throws a problem unless the log can take the batch without looking at its records again. Corrects its maximum timestamp. */
    static void check(ByteBuffer batch) {
        List<BatchHeader> headers = valid(BatchChecks.storedStructure(batch, Integer.MAX_VALUE));
        BatchHeader header = headers.getFirst();
        if (headers.size() > 1 || header.lastOffsetDelta() >= MAX_OFFSETS) {
            throw new ProblemException(
                    Fault.INVALID_RECORD, "With gaps, send one batch of at most " + MAX_OFFSETS + " offsets.");
        }
        if (header.isControl()
                || header.isTransactional()
                || header.isLogAppendTime()
                || header.hasDeleteHorizon()
                || !header.hasProducerId()
                || header.producerEpoch() < 0
                || header.baseSequence() < 0) {
            throw new ProblemException(
                    Fault.INVALID_RECORD,
                    "With gaps, a batch needs a producer id, epoch and sequence, and no attribute but its codec.");
        }
        LongAccumulator newest = new LongAccumulator(Math::max, -1);
        var _ = valid(BatchChecks.storedRecords(
                batch, InflationLimits.defaults(), (_, _, timestampMs, _) -> newest.accumulate(timestampMs)));
        BatchFields.setMaxTimestamp(batch, batch.position(), newest.get());
    }

    private static List<BatchHeader> valid(BatchCheck check) {
        return switch (check) {
            case BatchCheck.Valid valid -> valid.headers();
            case BatchCheck.Invalid invalid -> throw new ProblemException(invalid.fault(), invalid.detail());
        };
    }
}
