package io.jofka.api.batch;

import io.jofka.api.fault.Fault;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks batches that come from outside the node. All methods read the bytes between position and limit without moving
 * either, and never throw, whatever the bytes are.
 *
 * <p>{@code structure} and {@code records} check what producers send: offsets must be dense, and a batch needs at least
 * one record. {@code storedStructure} and {@code storedRecords} check batches of a log (replication, recovery), where
 * compaction leaves gaps, batches without records, and delete horizons. docs/internals/format.md lists where Kafka's broker is
 * more lenient.
 */
public final class BatchChecks {
    private BatchChecks() {}

    /**
     * Checks that there are only whole batches, and their magic, sizes, counts, CRC, codec, attributes and producer
     * fields. Reads each byte once (CRC) and allocates only the headers.
     *
     * @param maxBatchBytes maximum size of a batch, including its header ({@code max.message.bytes})
     */
    public static BatchCheck structure(ByteBuffer batches, int maxBatchBytes) {
        return check(batches, (position, header) -> {
            checkSizeAndCrc(batches, position, header, maxBatchBytes);
            checkProducedHeader(header);
        });
    }

    /** Like {@link #structure}, for batches of a log. */
    public static BatchCheck storedStructure(ByteBuffer batches, int maxBatchBytes) {
        return check(batches, (position, header) -> {
            checkSizeAndCrc(batches, position, header, maxBatchBytes);
            checkStoredHeader(header);
        });
    }

    /**
     * Checks that every record can be parsed, that their number is as declared, and that offset deltas are 0, 1, 2 and
     * so on. Inflates the records, but creates no object for each. Call {@link #structure} first; its result is not
     * trusted blindly.
     */
    public static BatchCheck records(ByteBuffer batches, InflationLimits limits) {
        return records(batches, limits, (header, record, timestampMs, parts) -> {});
    }

    /** Like {@link #records(ByteBuffer, InflationLimits)}, and passes each valid record to the visitor. */
    public static BatchCheck records(ByteBuffer batches, InflationLimits limits, RecordVisitor visitor) {
        return check(batches, (position, header) -> checkRecords(batches, position, header, limits, true, visitor));
    }

    /**
     * Receives records without an object for each. It may receive some records before a later one turns out to be
     * invalid.
     */
    @FunctionalInterface
    public interface RecordVisitor {
        /**
         * @param header header of the batch
         * @param record index of the record in its batch, from 0
         * @param timestampMs create time as sent
         * @param parts valid only during the call
         */
        void record(BatchHeader header, int record, long timestampMs, RecordView parts);
    }

    /**
     * Like {@link #records(ByteBuffer, InflationLimits)}, for batches of a log: offset deltas must increase and stay
     * within the batch.
     */
    public static BatchCheck storedRecords(ByteBuffer batches, InflationLimits limits) {
        return storedRecords(batches, limits, (header, record, timestampMs, parts) -> {});
    }

    /** Like {@link #storedRecords(ByteBuffer, InflationLimits)}, and passes each valid record to the visitor. */
    public static BatchCheck storedRecords(ByteBuffer batches, InflationLimits limits, RecordVisitor visitor) {
        return check(batches, (position, header) -> checkRecords(batches, position, header, limits, false, visitor));
    }

    private static BatchCheck check(ByteBuffer batches, OneBatch check) {
        List<BatchHeader> headers = new ArrayList<>(1);
        int position = batches.position();
        try {
            if (!batches.hasRemaining()) {
                throw BadBatch.invalid("There is no batch.");
            }
            while (position < batches.limit()) {
                BatchHeader header = BatchHeader.read(batches, position);
                check.run(position, header);
                headers.add(header);
                position += header.sizeBytes();
            }
            return new BatchCheck.Valid(headers);
        } catch (BadBatch e) {
            return new BatchCheck.Invalid(e.fault(), e.detail(), headers.size());
        }
    }

    private static void checkSizeAndCrc(ByteBuffer batches, int position, BatchHeader header, int maxBatchBytes) {
        if (header.sizeBytes() > maxBatchBytes) {
            throw new BadBatch(
                    Fault.RECORD_TOO_LARGE,
                    "The batch has " + header.sizeBytes() + " bytes; at most " + maxBatchBytes + " are allowed.");
        }
        if (header.sizeBytes() > batches.limit() - position) {
            throw BadBatch.corrupt("The batch declares " + header.sizeBytes() + " bytes; "
                    + (batches.limit() - position) + " are left.");
        }
        if (!BatchFields.crcMatches(batches, position)) {
            throw BadBatch.corrupt("The checksum of the batch is wrong.");
        }
    }

    private static void checkProducedHeader(BatchHeader header) {
        checkAttributes(header);
        if (header.hasDeleteHorizon()) {
            throw BadBatch.invalid("A batch that is sent has no delete horizon.");
        }
        if (header.recordCount() < 1) {
            throw BadBatch.invalid("The batch declares " + header.recordCount() + " records.");
        }
        if (header.lastOffsetDelta() != header.recordCount() - 1) {
            throw BadBatch.invalid("The batch declares " + header.recordCount()
                    + " records, but its last offset delta is " + header.lastOffsetDelta() + ".");
        }
        if (header.compression() == Compression.NONE) {
            checkRecordsFit(header);
        }
        if (header.isControl()) {
            return;
        }
        if (header.hasProducerId() && (header.producerEpoch() < 0 || header.baseSequence() < 0)) {
            throw BadBatch.invalid("The batch has a producer id, but epoch " + header.producerEpoch()
                    + " and base sequence " + header.baseSequence() + ".");
        }
        if (!header.hasProducerId() && header.isTransactional()) {
            throw BadBatch.invalid("The batch is transactional, but has no producer id.");
        }
    }

    private static void checkStoredHeader(BatchHeader header) {
        checkAttributes(header);
        if (header.baseOffset() < 0
                || header.baseOffset() > Long.MAX_VALUE - 1 - Math.max(0, header.lastOffsetDelta())) {
            throw BadBatch.corrupt("The batch has the base offset " + header.baseOffset() + ".");
        }
        if (header.recordCount() < 0
                || header.lastOffsetDelta() < 0
                || header.recordCount() - 1 > header.lastOffsetDelta()) {
            throw BadBatch.invalid("The batch declares " + header.recordCount() + " records and the last offset delta "
                    + header.lastOffsetDelta() + ".");
        }
        if (header.compression() == Compression.NONE) {
            checkRecordsFit(header);
        }
    }

    private static void checkAttributes(BatchHeader header) {
        Compression codec = header.compression();
        if ((header.attributes() & ~BatchFields.KNOWN_ATTRIBUTES) != 0) {
            throw BadBatch.invalid("The batch has unknown attributes (codec " + codec.configName() + ", attributes "
                    + Integer.toHexString(header.attributes() & 0xffff) + ").");
        }
    }

    private static void checkRecordsFit(BatchHeader header) {
        int bytes = header.sizeBytes() - BatchFields.HEADER_SIZE;
        if (header.recordCount() > bytes / RecordCursor.MIN_RECORD) {
            throw BadBatch.invalid("The batch declares " + header.recordCount() + " records in " + bytes + " bytes.");
        }
    }

    private static void checkRecords(
            ByteBuffer batches,
            int position,
            BatchHeader header,
            InflationLimits limits,
            boolean dense,
            RecordVisitor visitor) {
        RecordCursor cursor = RecordCursor.open(batches, position, header, limits);
        RecordView parts = new RecordView(cursor);
        int last = -1;
        for (int i = 0; i < header.recordCount(); i++) {
            cursor.next();
            if (dense ? cursor.offsetDelta != i : cursor.offsetDelta <= last) {
                throw BadBatch.invalid(
                        "Record " + i + " of the batch has the offset delta " + cursor.offsetDelta + ".");
            }
            last = cursor.offsetDelta;
            visitor.record(header, i, header.baseTimestampMs() + cursor.timestampDelta, parts);
        }
        if (!cursor.atEnd()) {
            throw BadBatch.invalid(cursor.remaining() + " bytes follow the last record of the batch.");
        }
        if (dense ? last != header.lastOffsetDelta() : last > header.lastOffsetDelta()) {
            throw BadBatch.invalid("The last record has the offset delta " + last + ", the batch declares "
                    + header.lastOffsetDelta() + ".");
        }
    }

    static BadBatch wrongMagic(byte magic) {
        return magic == 0 || magic == 1
                ? new BadBatch(
                        Fault.UNSUPPORTED_FORMAT,
                        "The message format " + magic + " is not supported; send record batches of format 2.")
                : BadBatch.corrupt("The batch has the magic " + magic + "; only 2 is known.");
    }

    static BadBatch unknownCodec(int id) {
        return new BadBatch(Fault.UNSUPPORTED_COMPRESSION, "No codec has the id " + id + ".");
    }

    /** Checks one batch; throws {@link BadBatch}. */
    @FunctionalInterface
    private interface OneBatch {
        void run(int position, BatchHeader header);
    }
}
