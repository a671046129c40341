package io.jofka.api.batch;

import java.nio.ByteBuffer;

/** Where the parts of the current record are in {@link #data}. A length of -1 means null. Reused for the next record. */
public sealed class RecordView permits BatchReader.Records {
    private static final int ABSENT = -2;

    final RecordCursor cursor;
    private int headerStart;

    RecordView(RecordCursor cursor) {
        this.cursor = cursor;
    }

    /** The buffer that contains the inflated records. Do not modify it, or move its position. */
    public ByteBuffer data() {
        return cursor.data;
    }

    public int keyStart() {
        return cursor.keyStart;
    }

    public int keyLength() {
        return cursor.keyLength;
    }

    public int valueStart() {
        return cursor.valueStart;
    }

    public int valueLength() {
        return cursor.valueLength;
    }

    public boolean hasHeader(byte[] name) {
        return cursor.headerCount > 0 && lastHeader(name) != ABSENT;
    }

    /** Finds the last header with this name. Returns the length of its value, or -1 if it is absent or null. */
    public int findHeader(byte[] name) {
        return cursor.headerCount == 0 ? -1 : Math.max(-1, lastHeader(name));
    }

    private int lastHeader(byte[] name) {
        int found = ABSENT;
        cursor.rewindToHeaders();
        for (int i = 0; i < cursor.headerCount; i++) {
            int nameLength = cursor.length("header name");
            boolean matches = isEqual(name, cursor.position(), nameLength);
            cursor.skip(nameLength);
            int length = cursor.length("header value");
            if (matches) {
                found = length;
                headerStart = cursor.position();
            }
            cursor.skip(Math.max(0, length));
        }
        return found;
    }

    /** Start of the value that {@link #findHeader} has found. */
    public int headerStart() {
        return headerStart;
    }

    boolean isEqual(byte[] bytes, int from, int length) {
        boolean matches = length == bytes.length;
        for (int i = 0; matches && i < length; i++) {
            matches = bytes[i] == cursor.data.get(from + i);
        }
        return matches;
    }
}
