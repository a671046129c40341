package io.jofka.api.batch;

import java.nio.ByteBuffer;

/**
 * Reads the records of a batch without creating an object for each. After {@link #next}, the fields give the positions
 * of the record's parts in {@link #data}. All bounds have been checked, including those of the headers. Not
 * thread-safe.
 */
final class RecordCursor {
    /**
     * Size of the smallest record: length, attributes, two deltas, two null lengths and the header count, one byte
     * each.
     */
    static final int MIN_RECORD = 7;

    final ByteBuffer data;
    private final int end;
    private int position;

    int recordStart;
    /**
     * The first byte after the timestamp delta. From here on, a record does not depend on the base timestamp of its
     * batch.
     */
    int offsetDeltaStart;

    int recordEnd;
    long timestampDelta;
    int offsetDelta;
    int keyStart;
    /** -1 for null, like {@code valueLength}. */
    int keyLength;

    int valueStart;
    int valueLength;
    int headersStart;
    int headerCount;

    private RecordCursor(ByteBuffer data, int from, int end) {
        this.data = data;
        this.position = from;
        this.end = end;
    }

    /** Starts at the first record of a whole batch. Inflates the records if necessary. */
    static RecordCursor open(ByteBuffer buffer, int batchPosition, BatchHeader header, InflationLimits limits) {
        int from = batchPosition + BatchFields.HEADER_SIZE;
        int size = header.sizeBytes() - BatchFields.HEADER_SIZE;
        if (size > buffer.limit() - from) {
            throw BadBatch.corrupt("The batch declares " + header.sizeBytes() + " bytes; "
                    + (buffer.limit() - batchPosition) + " are left.");
        }
        Compression compression = header.compression();
        if (compression == Compression.NONE || (header.recordCount() == 0 && size == 0)) {
            if (size > limits.maxInflatedBytes()) {
                throw new InflationBuffer((int) limits.maxInflatedBytes()).tooLarge();
            }
            return new RecordCursor(buffer, from, from + size);
        }
        byte[] deflated;
        int deflatedFrom;
        if (buffer.hasArray()) {
            deflated = buffer.array();
            deflatedFrom = buffer.arrayOffset() + from;
        } else {
            deflated = new byte[size];
            buffer.get(from, deflated);
            deflatedFrom = 0;
        }
        InflationBuffer inflated = new InflationBuffer(limits.allowedFor(size));
        Codec.of(compression).inflate(deflated, deflatedFrom, size, inflated);
        return new RecordCursor(ByteBuffer.wrap(inflated.bytes()), 0, inflated.size());
    }

    /** For reading headers with {@link #length}. The buffer must end where their record does. */
    static RecordCursor atHeader(ByteBuffer headers, int position) {
        RecordCursor cursor = new RecordCursor(headers, position, headers.limit());
        cursor.recordEnd = headers.limit();
        return cursor;
    }

    boolean atEnd() {
        return position == end;
    }

    int remaining() {
        return end - position;
    }

    /** Start of the first record, then the end of the record read last. */
    int position() {
        return position;
    }

    /** Reads the next record. */
    void next() {
        recordStart = position;
        int length = varint(end);
        if (length < MIN_RECORD - 1 || length > end - position) {
            throw BadBatch.invalid("A record declares " + length + " bytes; " + (end - position) + " are left.");
        }
        recordEnd = position + length;
        position++; // record attributes: no bit has a meaning
        timestampDelta = varlong(recordEnd);
        offsetDeltaStart = position;
        offsetDelta = varint(recordEnd);
        keyLength = length("key");
        keyStart = position;
        position += Math.max(0, keyLength);
        valueLength = length("value");
        valueStart = position;
        position += Math.max(0, valueLength);
        headerCount = varint(recordEnd);
        // a header takes at least two bytes, one for each length
        if (headerCount < 0 || headerCount > (recordEnd - position) / 2) {
            throw BadBatch.invalid(
                    "A record declares " + headerCount + " headers in " + (recordEnd - position) + " bytes.");
        }
        headersStart = position;
        for (int i = 0; i < headerCount; i++) {
            int name = length("header name");
            if (name < 0) {
                throw BadBatch.invalid("A record has a header without a name.");
            }
            position += name;
            int value = length("header value");
            position += Math.max(0, value);
        }
        if (position != recordEnd) {
            throw BadBatch.invalid("A record has " + (recordEnd - position) + " bytes more than its parts need.");
        }
    }

    /** Moves to the headers of the current record, to read them again with {@link #length}. */
    void rewindToHeaders() {
        position = headersStart;
    }

    void skip(int bytes) {
        position += bytes;
    }

    /** Reads a length that fits into the current record; -1 for null. */
    int length(String what) {
        int length = varint(recordEnd);
        if (length < -1 || length > recordEnd - position) {
            throw BadBatch.invalid("The " + what + " of a record declares " + length + " bytes; "
                    + (recordEnd - position) + " are left.");
        }
        return length;
    }

    private int varint(int limit) {
        if (position < limit) {
            int first = data.get(position);
            if (first >= 0) {
                position++;
                return (first >>> 1) ^ -(first & 1);
            }
        }
        long raw = unsigned(limit, 32);
        int bits = (int) raw;
        return (bits >>> 1) ^ -(bits & 1);
    }

    private long varlong(int limit) {
        long raw = unsigned(limit, 64);
        return (raw >>> 1) ^ -(raw & 1);
    }

    /** Reads groups of seven bits, lowest first. Rejects values of more than {@code width} bits. */
    private long unsigned(int limit, int width) {
        long value = 0;
        for (int shift = 0; shift < width; shift += 7) {
            if (position >= limit) {
                throw BadBatch.invalid("A record ends within a number.");
            }
            byte group = data.get(position++);
            int bits = group & 0x7f;
            if (width - shift < 7 && bits >>> (width - shift) != 0) {
                break;
            }
            value |= (long) bits << shift;
            if (group >= 0) {
                return value;
            }
        }
        throw BadBatch.invalid("A record holds a number of more than " + width + " bits.");
    }
}
