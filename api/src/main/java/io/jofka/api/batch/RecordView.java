package io.jofka.api.batch;

import java.nio.ByteBuffer;

/** Where the parts of the current record are in {@link #data}. A length of -1 means null. Reused for the next record. */
public final class RecordView {
    private final RecordCursor cursor;
    private int headerStart;

    RecordView(RecordCursor cursor) {
        this.cursor = cursor;
    }

    /** Do not modify it, or move its position. */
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

    /** Finds the last header with this name. Returns the length of its value, or -1 if there is none. */
    public int findHeader(byte[] name) {
        int found = -1;
        cursor.rewindToHeaders();
        for (int i = 0; i < cursor.headerCount; i++) {
            int nameLength = cursor.length("header name");
            boolean matches = nameLength == name.length;
            for (int at = 0; matches && at < nameLength; at++) {
                matches = cursor.data.get(cursor.position() + at) == name[at];
            }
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
}
