package io.jofka.cli.backup;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Appends records to one partition in large batches, each exactly once. Nothing else may write there. Not thread-safe.
 */
final class BatchAppender {
    /** The most that a node accepts. */
    private static final int MAX_OFFSETS = 1 << 28;

    private final BatchClient client;
    private final String topic;
    private final int partition;
    private final long producer;
    private final int batchBytes;
    private BatchBuilder open = new BatchBuilder(Compression.NONE, -1);
    private Compression codec = Compression.NONE;
    private int sequence;
    private long end;

    /**
     * @param producer a producer id that is new to this partition
     * @param batchBytes size of the batches that are built here, before compression
     * @param end where the partition ends now
     */
    BatchAppender(BatchClient client, String topic, int partition, long producer, int batchBytes, long end) {
        this.client = client;
        this.topic = topic;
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
    void skipTo(long offset) throws IOException {
        while (next() < offset) {
            open.skip((int) Math.min(offset - next(), MAX_OFFSETS - open.offsetCount()));
            if (open.offsetCount() == MAX_OFFSETS) {
                flush();
            }
        }
    }

    /** Appends a record at its offset, at the latest with the next {@link #flush}. */
    void append(LogRecord record, Compression with) throws IOException {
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

    /** Appends a batch without gaps unchanged, except for the producer fields. */
    void append(BatchReader batch) throws IOException {
        skipTo(batch.header().baseOffset());
        flush();
        send(batch.bytes(), batch.header().recordCount(), false);
    }

    void flush() throws IOException {
        int offsets = open.offsetCount();
        if (offsets == 0) {
            return;
        }
        BatchBuilder batch = open;
        if (open.recordCount() == 0) {
            batch = new BatchBuilder(Compression.NONE, -1);
            batch.skip(offsets);
        }
        send(batch.build(0, -1), offsets, offsets > open.recordCount());
        open.reset();
    }

    private void send(ByteBuffer batch, int offsets, boolean hasGaps) throws IOException {
        BatchFields.setProducer(batch, 0, producer, (short) 0, sequence);
        long base = client.append(topic, partition, batch, hasGaps);
        if (base != end) {
            throw new IOException("Another program writes to " + topic + "-" + partition
                    + ". Stop it, delete the topic and repeat the command.");
        }
        end += offsets;
        // sequence numbers continue at 0 after 2^31 - 1
        sequence = (sequence + offsets) & Integer.MAX_VALUE;
    }
}
