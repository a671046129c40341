package io.jofka.node.broker.replica;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rewrites batches that Kafka accepts from a sender, but that must not enter a log as they are: those with irregular
 * offset deltas, and those with attributes of another log or without a meaning. See docs/internals/format.md.
 */
final class IrregularBatches {
    private IrregularBatches() {}

    /** The same records in batches as a producer builds them; empty if the batches have any other defect. */
    static Optional<List<ByteBuffer>> rebuilt(ByteBuffer batches, InflationLimits limits) {
        List<ByteBuffer> rebuilt = new ArrayList<>(1);
        long total = 0;
        try {
            for (int position = batches.position(); position < batches.limit(); ) {
                BatchHeader header = BatchHeader.read(batches, position);
                if (!BatchFields.crcMatches(batches, position)
                        || header.isControl()
                        || header.recordCount() < 1
                        || header.lastOffsetDelta() != header.recordCount() - 1
                        || total > limits.maxInflatedBytes()) {
                    return Optional.empty();
                }
                rebuilt.add(rebuilt(batches.slice(position, header.sizeBytes()), header, limits));
                position += header.sizeBytes();
                total += rebuilt.getLast().remaining();
            }
        } catch (BadBatch unreadable) {
            return Optional.empty();
        }
        return Optional.of(rebuilt);
    }

    private static ByteBuffer rebuilt(ByteBuffer batch, BatchHeader header, InflationLimits limits) {
        // without the attribute of append time, the reader returns the create times
        ByteBuffer plain = ByteBuffer.allocate(batch.remaining()).put(batch).flip();
        plain.putShort(BatchFields.ATTRIBUTES, (short) header.compression().id());
        BatchBuilder builder = new BatchBuilder(header.compression(), -1)
                .producer(header.producerId(), header.producerEpoch(), header.baseSequence());
        if (header.isTransactional()) {
            builder.transactional();
        }
        for (LogRecord record : BatchReader.of(plain, 0, limits)) {
            builder.append(record.timestampMs(), record.key(), record.value(), record.headers());
        }
        return builder.build(0, -1);
    }
}
