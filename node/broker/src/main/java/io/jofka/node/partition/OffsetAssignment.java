package io.jofka.node.partition;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import java.util.ArrayList;
import java.util.List;

/** Gives batches the headers that they will have in the log. */
final class OffsetAssignment {
    private OffsetAssignment() {}

    /** With offsets from {@code firstOffset} on. */
    static List<BatchHeader> assign(
            List<BatchHeader> batches, long firstOffset, int epoch, boolean logAppendTime, long nowMs) {
        if (batches.size() == 1) {
            return List.of(assign(batches.getFirst(), firstOffset, epoch, logAppendTime, nowMs));
        }
        List<BatchHeader> decided = new ArrayList<>(batches.size());
        long offset = firstOffset;
        for (BatchHeader batch : batches) {
            BatchHeader header = assign(batch, offset, epoch, logAppendTime, nowMs);
            decided.add(header);
            offset = header.nextOffset();
        }
        return decided;
    }

    /** Copied batches keep their offsets and times. */
    static List<BatchHeader> keep(List<BatchHeader> batches, int epoch) {
        return batches.stream()
                .map(batch -> assign(batch, batch.baseOffset(), epoch, false, -1))
                .toList();
    }

    private static BatchHeader assign(BatchHeader header, long offset, int epoch, boolean logAppendTime, long nowMs) {
        boolean stamp = logAppendTime && !header.isControl();
        return new BatchHeader(
                offset,
                header.sizeBytes(),
                epoch,
                stamp ? (short) (header.attributes() | BatchFields.LOG_APPEND_TIME_FLAG) : header.attributes(),
                header.lastOffsetDelta(),
                header.baseTimestampMs(),
                stamp ? nowMs : header.maxTimestampMs(),
                header.producerId(),
                header.producerEpoch(),
                header.baseSequence(),
                header.recordCount());
    }
}
