package io.jofka.cli.backup;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.CutReader;
import io.jofka.api.batch.LogRecord;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The batches of one partition in a backup, in order. Not thread-safe. */
final class SavedLog implements AutoCloseable {
    /** Bytes that contain the size of a batch. */
    private static final int HEAD = BatchFields.LENGTH + Integer.BYTES;

    private final InputStream in;
    private Iterator<LogRecord> records = Collections.emptyIterator();

    SavedLog(InputStream in) {
        this.in = in;
    }

    /** Returns the next batch in a buffer of its own; null after the last one. */
    @Nullable
    BatchReader next() throws IOException {
        byte[] head = in.readNBytes(HEAD);
        if (head.length == 0) {
            return null;
        }
        int size = BatchFields.sizeAt(ByteBuffer.wrap(head), 0);
        if (size < 0) {
            throw new EOFException("A file of the backup does not consist of record batches.");
        }
        byte[] batch = Arrays.copyOf(head, size);
        if (in.readNBytes(batch, HEAD, size - HEAD) < size - HEAD) {
            throw new EOFException("A file of the backup ends within a record batch.");
        }
        return BatchReader.of(ByteBuffer.wrap(batch), 0, CutReader.ANY_SIZE);
    }

    /** Returns the next record that has at least this offset; null after the last one. Do not mix with {@link #next}. */
    @Nullable
    LogRecord nextRecord(long from) throws IOException {
        while (true) {
            while (records.hasNext()) {
                LogRecord record = records.next();
                if (record.offset() >= from) {
                    return record;
                }
            }
            BatchReader batch = next();
            if (batch == null) {
                return null;
            }
            records = batch.header().isControl() ? records : batch.iterator();
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
