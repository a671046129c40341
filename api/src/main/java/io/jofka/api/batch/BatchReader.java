package io.jofka.api.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a batch. The header is read immediately; creating an iterator inflates the records, which are parsed one by
 * one. The CRC is not checked: use {@link BatchChecks#structure} or {@link BatchFields#crcMatches} for bytes from
 * outside.
 *
 * <p>Not thread-safe. {@code of}, {@link #iterator} and the iterator throw {@link BadBatch}, and nothing else, if the
 * bytes violate the format. An iterator holds the inflated records of one batch in memory, at most as many bytes as
 * {@link InflationLimits} allows. Without compression, records are views of the batch.
 */
public final class BatchReader implements Iterable<LogRecord> {
    private final ByteBuffer buffer;
    private final int position;
    private final BatchHeader header;
    private final InflationLimits limits;

    private BatchReader(ByteBuffer buffer, int position, BatchHeader header, InflationLimits limits) {
        this.buffer = buffer;
        this.position = position;
        this.header = header;
        this.limits = limits;
    }

    /** Reads the batch at {@code position}, which may differ from the position of the buffer. */
    public static BatchReader of(ByteBuffer buffer, int position, InflationLimits limits) {
        BatchHeader header = BatchHeader.read(buffer, position);
        if (header.sizeBytes() > buffer.limit() - position) {
            throw BadBatch.corrupt("The batch declares " + header.sizeBytes() + " bytes; " + (buffer.limit() - position)
                    + " are left.");
        }
        return new BatchReader(buffer, position, header, limits);
    }

    public BatchHeader header() {
        return header;
    }

    /** Returns a view of the whole batch, including its header. */
    public ByteBuffer bytes() {
        return buffer.slice(position, header.sizeBytes());
    }

    public List<LogRecord> toList() {
        Records records = iterator();
        List<LogRecord> list = new ArrayList<>(records.left);
        while (records.hasNext()) {
            list.add(records.next());
        }
        return list;
    }

    @Override
    public Records iterator() {
        return new Records(header, RecordCursor.open(buffer, position, header, limits));
    }

    /** The records in order, including control records. */
    public static final class Records extends RecordView implements Iterator<LogRecord> {
        private final BatchHeader header;
        private int left;
        /** The records of a batch often have the same header, whose name needs only one object then. */
        private String lastName = "";

        private byte[] lastNameBytes = {};

        private Records(BatchHeader header, RecordCursor cursor) {
            super(cursor);
            this.header = header;
            this.left = header.recordCount();
            if (left < 0 || left > cursor.remaining() / RecordCursor.MIN_RECORD) {
                throw BadBatch.invalid("The batch declares " + left + " records in " + cursor.remaining() + " bytes.");
            }
            expectEnd();
        }

        @Override
        public boolean hasNext() {
            return left > 0;
        }

        @Override
        public LogRecord next() {
            advance();
            return record();
        }

        /** Moves to the next record without creating an object. The other methods describe that record. */
        public void advance() {
            if (left <= 0) {
                throw new NoSuchElementException();
            }
            cursor.next();
            left--;
            expectEnd();
        }

        public LogRecord record() {
            return new LogRecord(
                    offset(),
                    timestampMs(),
                    view(cursor.keyStart, cursor.keyLength),
                    view(cursor.valueStart, cursor.valueLength),
                    headers());
        }

        public long offset() {
            return header.baseOffset() + cursor.offsetDelta;
        }

        public long timestampMs() {
            return header.isLogAppendTime()
                    ? header.maxTimestampMs()
                    : header.baseTimestampMs() + cursor.timestampDelta;
        }

        /** Where the next record starts in {@link #data}. */
        public int position() {
            return cursor.position();
        }

        /** Where the last record of the batch ends in {@link #data}. */
        public int end() {
            return cursor.position() + cursor.remaining();
        }

        private void expectEnd() {
            if (left == 0 && !cursor.atEnd()) {
                throw BadBatch.invalid(cursor.remaining() + " bytes follow the last record of the batch.");
            }
        }

        private List<RecordHeader> headers() {
            int count = cursor.headerCount;
            if (count == 0) {
                return List.of();
            } else if (count > LazyHeaders.THRESHOLD) {
                return new LazyHeaders(cursor);
            }
            RecordHeader[] headers = new RecordHeader[count];
            cursor.rewindToHeaders();
            for (int i = 0; i < count; i++) {
                int nameLength = cursor.length("header name");
                String name = text(cursor.position(), nameLength);
                cursor.skip(nameLength);
                int valueLength = cursor.length("header value");
                headers[i] = new RecordHeader(name, view(cursor.position(), valueLength));
                cursor.skip(Math.max(0, valueLength));
            }
            return List.of(headers);
        }

        private String text(int from, int length) {
            if (!isEqual(lastNameBytes, from, length)) {
                byte[] bytes = new byte[length];
                cursor.data.get(from, bytes);
                lastName = new String(bytes, StandardCharsets.UTF_8);
                lastNameBytes = bytes;
            }
            return lastName;
        }

        private @Nullable ByteBuffer view(int from, int length) {
            return length < 0 ? null : cursor.data.slice(from, length);
        }
    }
}
