package io.jofka.node.broker.replica;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Validates batches from a leader before a follower appends them. */
final class FetchedBatches {
    private FetchedBatches() {}

    /**
     * Returns the headers of all batches.
     *
     * @param empty whether the follower's log is empty; the first batch may then begin before the requested offset
     * @throws BadBatch if the bytes are not whole batches that continue the log
     */
    static List<BatchHeader> headers(ByteBuffer batches, FollowerReplica.Position asked, boolean empty) {
        List<BatchHeader> headers = new ArrayList<>();
        long next = asked.offset();
        int position = batches.position();
        for (BatchReader reader : BatchSequence.of(batches, InflationLimits.defaults())) {
            BatchHeader header = reader.header();
            boolean continues =
                    header.baseOffset() >= next || (empty && headers.isEmpty() && header.lastOffset() >= next);
            boolean good = continues
                    && header.leaderEpoch() <= asked.leaderEpoch()
                    && BatchFields.crcMatches(batches, position);
            if (!good) {
                throw new BadBatch(
                        Fault.CORRUPT_BATCH,
                        "the batch at offset " + header.baseOffset() + " does not continue the log at " + next
                                + ", or is damaged");
            }
            headers.add(header);
            next = header.nextOffset();
            position += header.sizeBytes();
        }
        return headers;
    }
}
