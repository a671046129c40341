package io.jofka.node.links.machine;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.links.proto.LinkedTopicRow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The whole and valid batches at the start of a response.
 *
 * @param obstacle why the batch after them cannot be copied; nothing if it is only cut off
 */
record FetchedBatches(List<SourceBatch> valid, CopyStep obstacle) {
    static FetchedBatches parse(ByteBuffer bytes) {
        List<SourceBatch> valid = new ArrayList<>();
        int position = bytes.position();
        while (bytes.limit() - position > BatchFields.MAGIC) {
            long offset = bytes.getLong(position + BatchFields.BASE_OFFSET);
            byte magic = bytes.get(position + BatchFields.MAGIC);
            int size = BatchFields.sizeAt(bytes, position);
            if (magic == 0 || magic == 1) {
                return new FetchedBatches(
                        valid,
                        new CopyStep.Stop(
                                LinkedTopicRow.State.UNSUPPORTED,
                                "offset " + offset + " has the message format of Kafka before 0.11."
                                        + " Delete these records at the source, and reset the topic"));
            } else if (size > bytes.limit() - position) {
                break;
            } else if (magic != BatchFields.CURRENT_MAGIC
                    || !BatchFields.crcMatches(bytes, position)
                    || !hasValidOffsets(BatchHeader.read(bytes, position))) {
                return new FetchedBatches(
                        valid, new CopyStep.Retry("the source's batch at offset " + offset + " is damaged"));
            }
            valid.add(SourceBatch.read(bytes, position));
            position += size;
        }
        return new FetchedBatches(valid, CopyStep.NOTHING);
    }

    /** The CRC does not cover the base offset. */
    private static boolean hasValidOffsets(BatchHeader header) {
        return header.baseOffset() >= 0 && header.nextOffset() > header.baseOffset();
    }
}
