package io.jofka.api.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;

/** Headers that are parsed on access, because their objects can take 50 times their stored size. Immutable. */
final class LazyHeaders extends AbstractList<RecordHeader> implements RandomAccess {
    /** Up to this many headers are parsed at once. */
    static final int THRESHOLD = 256;

    private static final int INDEX_INTERVAL = 8;

    private final ByteBuffer data;
    private final int[] starts;
    private final int size;

    /** The headers of the cursor's current record. */
    LazyHeaders(RecordCursor record) {
        data = record.data.slice(record.headersStart, record.recordEnd - record.headersStart);
        size = record.headerCount;
        starts = new int[Math.ceilDiv(size, INDEX_INTERVAL)];
        for (int i = 1; i < starts.length; i++) {
            starts[i] = skip(starts[i - 1], INDEX_INTERVAL).position();
        }
    }

    private LazyHeaders(ByteBuffer data, int[] starts, int size) {
        this.data = data;
        this.starts = starts;
        this.size = size;
    }

    LazyHeaders copy() {
        return new LazyHeaders(
                ByteBuffer.allocate(data.limit()).put(data.duplicate()).flip(), starts, size);
    }

    private RecordCursor skip(int from, int headers) {
        RecordCursor cursor = RecordCursor.atHeader(data, from);
        for (int i = 0; i < headers; i++) {
            cursor.skip(cursor.length("header name"));
            cursor.skip(Math.max(0, cursor.length("header value")));
        }
        return cursor;
    }

    @Override
    public RecordHeader get(int index) {
        RecordCursor cursor = skip(starts[Objects.checkIndex(index, size) / INDEX_INTERVAL], index % INDEX_INTERVAL);
        byte[] name = new byte[cursor.length("header name")];
        data.get(cursor.position(), name);
        cursor.skip(name.length);
        int length = cursor.length("header value");
        return new RecordHeader(
                new String(name, StandardCharsets.UTF_8), length < 0 ? null : data.slice(cursor.position(), length));
    }

    @Override
    public int size() {
        return size;
    }
}
