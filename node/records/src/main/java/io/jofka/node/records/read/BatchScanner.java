package io.jofka.node.records.read;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Iterates over fetched batches from a position on. Control batches and, for read-committed readers, aborted batches
 * are skipped, but the position still advances. Used for one page; not thread-safe.
 */
final class BatchScanner {
    private final ReadOptions options;
    private final InflationLimits inflation;
    private final AdmissionLimit memory;
    private final RecordSink sink;
    private final long maxDecodedBytes;
    private int records;

    BatchScanner(ReadOptions options, InflationLimits inflation, AdmissionLimit memory, RecordSink sink) {
        this.options = options;
        this.inflation = inflation;
        this.memory = memory;
        this.sink = sink;
        this.maxDecodedBytes = sink.decodedBytes() + options.maxBytes();
    }

    /** Number of records returned so far. */
    int records() {
        return records;
    }

    boolean isFull() {
        return records >= options.maxRecords() || sink.decodedBytes() >= maxDecodedBytes;
    }

    /** @param nextOffset the position after all bytes have been scanned */
    void scan(Position position, ByteBuffer bytes, List<AbortedTransaction> aborted, long nextOffset) {
        AbortedFilter transactions = new AbortedFilter(aborted);
        try {
            for (BatchReader batch : BatchSequence.of(bytes, inflation)) {
                if (isFull()) {
                    return;
                }
                BatchHeader header = batch.header();
                if (!isHidden(batch, transactions) && header.nextOffset() > position.next()) {
                    batch(position, batch);
                    if (isFull()) {
                        return;
                    }
                }
                position.moveTo(Math.max(position.next(), header.nextOffset()));
            }
        } catch (BadBatch damaged) {
            if (nextOffset > position.next()) {
                sink.unreadable(position, position.next(), nextOffset - 1, String.valueOf(damaged.getMessage()));
            }
        }
        position.moveTo(Math.max(position.next(), nextOffset));
    }

    private boolean isHidden(BatchReader batch, AbortedFilter transactions) {
        BatchHeader header = batch.header();
        if (options.isolation() == Isolation.READ_UNCOMMITTED) {
            return header.isControl();
        }
        return transactions.excludes(batch) || header.isControl();
    }

    /** Leaves the position after the last record returned, or at the end of the batch. */
    private void batch(Position position, BatchReader batch) {
        BatchHeader header = batch.header();
        int inflatedBytes = 0;
        try {
            BatchReader.Records all = batch.iterator();
            if (header.compression() != Compression.NONE) {
                memory.acquire(all.data().capacity());
                inflatedBytes = all.data().capacity();
            }
            while (all.hasNext()) {
                LogRecord record = all.next();
                if (record.offset() < position.next()) {
                    continue;
                }
                sink.record(position, record);
                records++;
                position.moveTo(record.offset() + 1);
                if (isFull()) {
                    return;
                }
            }
        } catch (BadBatch damaged) {
            sink.unreadable(position, position.next(), header.lastOffset(), String.valueOf(damaged.getMessage()));
            records++;
            position.moveTo(header.nextOffset());
        } finally {
            if (inflatedBytes > 0) {
                memory.release(inflatedBytes);
            }
        }
    }
}
