package io.jofka.node.partition;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import java.util.ArrayList;
import java.util.List;

/** What a leader writes into the batch headers of one append. */
record OffsetAssignment(long firstOffset, int epoch, boolean logAppendTime, long nowMs) {
    /** The headers as they will be in the log. */
    List<BatchHeader> assign(List<BatchHeader> batches) {
        if (batches.size() == 1) {
            return List.of(assignOffset(batches.getFirst(), firstOffset));
        }
        List<BatchHeader> decided = new ArrayList<>(batches.size());
        long offset = firstOffset;
        for (BatchHeader batch : batches) {
            BatchHeader header = assignOffset(batch, offset);
            decided.add(header);
            offset = header.nextOffset();
        }
        return decided;
    }

    private BatchHeader assignOffset(BatchHeader header, long offset) {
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
