package io.jofka.node.backup.restore;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.backup.save.BackupContext;
import java.nio.ByteBuffer;
import java.util.function.ToLongFunction;

/**
 * Appends records to one partition in large batches, each exactly once. Nothing else may write there. Not thread-safe.
 */
final class BatchAppender {
    /** The maximum number of offsets in one batch that a node accepts. */
    private static final int MAX_OFFSETS = 1 << 28;

    /** Smaller batches are combined. */
    private static final int LARGE_BYTES = 64 << 10;

    private final ToLongFunction<ByteBuffer> target;
    private final String partition;
    private final long producer;
    private final int batchBytes;
    private BatchBuilder open = new BatchBuilder(Compression.NONE, -1);
    private Compression codec = Compression.NONE;
    private int sequence;
    private long end;

    /**
     * @param target stores a batch, and returns the offset of its first record
     * @param producer a producer id that is new to this partition
     * @param batchBytes size of the batches that are built here, before compression
     * @param end where the partition ends now
     */
    BatchAppender(ToLongFunction<ByteBuffer> target, String partition, long producer, int batchBytes, long end) {
        this.target = target;
        this.partition = partition;
        this.producer = producer;
        this.batchBytes = batchBytes;
        this.end = end;
    }

    /** The offset that the next record gets. */
    long next() {
        return end + open.offsetCount();
    }

    /** Leaves the offsets before this one without records. */
    void skipTo(long offset) {
        while (next() < offset) {
            open.skip((int) Math.min(offset - next(), MAX_OFFSETS - open.offsetCount()));
            if (open.offsetCount() == MAX_OFFSETS) {
                flush();
            }
        }
    }

    /** Appends a record at its offset, at the latest with the next {@link #flush}. */
    private void append(LogRecord record, Compression with) {
        long bound = BatchBuilder.upperBound(record.key(), record.value(), record.headers());
        if (with != codec
                || open.offsetCount() == MAX_OFFSETS
                || (open.recordCount() > 0 && open.sizeBytes() + bound > batchBytes)) {
            flush();
        }
        if (with != codec) {
            codec = with;
            open = new BatchBuilder(with, -1);
        }
        skipTo(record.offset());
        open.append(record.timestampMs(), record.key(), record.value(), record.headers());
    }

    /** Appends the records of a batch that the partition lacks, at their offsets and outside of any transaction. */
    void append(BatchReader batch) {
        BatchHeader header = batch.header();
        if (header.baseOffset() >= next() && canBeSentAsItIs(header)) {
            skipTo(header.baseOffset());
            flush();
            send(batch.bytes().slice(), header.recordCount());
        } else if (header.nextOffset() > next()) {
            for (LogRecord record : batch) {
                if (record.offset() >= next()) {
                    append(record, header.compression());
                }
            }
        }
    }

    /** Whether a log accepts the batch as it is, and it is worth a request of its own. */
    private static boolean canBeSentAsItIs(BatchHeader header) {
        return header.sizeBytes() >= LARGE_BYTES
                && header.recordCount() == header.lastOffsetDelta() + 1
                && !header.isLogAppendTime()
                && !header.isTransactional()
                && !header.hasDeleteHorizon();
    }

    void flush() {
        int offsets = open.offsetCount();
        if (offsets == 0) {
            return;
        }
        BatchBuilder batch = open;
        if (open.recordCount() == 0) {
            batch = new BatchBuilder(Compression.NONE, -1);
            batch.skip(offsets);
        }
        send(batch.build(0, -1), offsets);
        open.reset();
    }

    private void send(ByteBuffer batch, int offsets) {
        BatchFields.setProducer(batch, 0, producer, (short) 0, sequence);
        long base = target.applyAsLong(batch);
        if (base != end) {
            throw BackupContext.rejection(
                    "Another program writes to " + partition + ". Stop it, delete the topic and repeat the restore.");
        }
        end += offsets;
        // sequence numbers continue at 0 after 2^31 - 1
        sequence = (sequence + offsets) & Integer.MAX_VALUE;
    }
}
