package io.jofka.node.links.machine;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import java.nio.ByteBuffer;

/** What identifies a batch in both clusters: its header, apart from the leader epoch, and its CRC. */
public record SourceBatch(BatchHeader header, int crc) {
    public static SourceBatch read(ByteBuffer batches, int position) {
        return new SourceBatch(BatchHeader.read(batches, position), batches.getInt(position + BatchFields.CRC));
    }

    /** Whether compaction has removed records from it. */
    boolean lacksRecords() {
        return header.recordCount() <= header.lastOffsetDelta();
    }

    /** Whether both are the same batch, or were before either cluster compacted it. */
    boolean matches(SourceBatch other) {
        BatchHeader theirs = other.header;
        if (header.baseOffset() != theirs.baseOffset() || header.lastOffset() != theirs.lastOffset()) {
            return false;
        }
        return crc == other.crc
                || ((isRewritten() || other.isRewritten())
                        && header.producerId() == theirs.producerId()
                        && header.producerEpoch() == theirs.producerEpoch()
                        && header.baseSequence() == theirs.baseSequence());
    }

    private boolean isRewritten() {
        return lacksRecords() || header.hasDeleteHorizon();
    }
}
