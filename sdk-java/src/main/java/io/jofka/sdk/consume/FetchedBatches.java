package io.jofka.sdk.consume;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.MissingCodec;
import io.jofka.sdk.error.DataException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Batches fetched from a partition, decoded one at a time. Not thread-safe. */
final class FetchedBatches {
    private final int sizeBytes;
    private final long nextOffset;
    private final Iterator<BatchReader> batches;
    private Iterator<LogRecord> records = Collections.emptyIterator();

    /** {@code nextOffset} is the offset to fetch after these batches. */
    FetchedBatches(ByteBuffer bytes, long nextOffset) {
        this.sizeBytes = bytes.remaining();
        this.nextOffset = nextOffset;
        this.batches = BatchSequence.of(bytes, InflationLimits.defaults()).iterator();
    }

    int sizeBytes() {
        return sizeBytes;
    }

    long nextOffset() {
        return nextOffset;
    }

    /** Returns the next record at or after this offset; null if there is none left. */
    @Nullable
    LogRecord next(long from) {
        try {
            while (true) {
                while (records.hasNext()) {
                    LogRecord record = records.next();
                    if (record.offset() >= from) {
                        return record;
                    }
                }
                if (!batches.hasNext()) {
                    return null;
                }
                BatchReader batch = batches.next();
                if (!batch.header().isControl() && batch.header().nextOffset() > from) {
                    records = batch.iterator();
                }
            }
        } catch (MissingCodec missing) {
            throw new DataException(
                    "Cannot read the batch at or after offset " + from + ": " + missing.getMessage(), missing);
        } catch (BadBatch damaged) {
            throw new DataException(
                    "Cannot read the batch at or after offset " + from + ": " + damaged.getMessage()
                            + " Seek past it to continue.",
                    damaged);
        }
    }
}
