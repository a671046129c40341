package io.jofka.node.registry.typed;

import com.google.protobuf.CodedInputStream;
import io.jofka.node.registry.format.SchemaType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Separates a key or value from its schema id. That is byte 0 and a four-byte id, or byte 1 and a 16-byte GUID, followed by
 * the message indexes for Protobuf. It comes before the payload or in a header. Reused for each record; not thread-safe.
 */
public final class WireFormat {
    private static final int ID_BYTES = 5;
    private static final int GUID_BYTES = 17;
    private static final byte[] NO_BYTES = {};

    boolean isGuid;
    /** The halves of the GUID, or 0 and the id. */
    long high;

    long low;
    /** After {@link #load}, the data as a schema takes it is in this range. */
    byte[] array = NO_BYTES;

    int from;
    int to;
    private int idBytes;
    private @Nullable ByteBuffer header;
    private int indexesStart;
    private int indexesLength;
    private byte[] copy = NO_BYTES;

    /** Returns false if the bytes do not begin with an id. */
    boolean readPrefix(ByteBuffer bytes, int start, int length) {
        int magic = length < ID_BYTES ? -1 : bytes.get(start);
        isGuid = magic == 1 && length >= GUID_BYTES;
        if (magic != 0 && !isGuid) {
            return false;
        }
        high = isGuid ? bytes.getLong(start + 1) : 0;
        low = isGuid ? bytes.getLong(start + 1 + Long.BYTES) : bytes.getInt(start + 1);
        idBytes = isGuid ? GUID_BYTES : ID_BYTES;
        header = null;
        return true;
    }

    static boolean startsWithId(ByteBuffer bytes, int start, int length, int id) {
        return length >= ID_BYTES && bytes.get(start) == 0 && bytes.getInt(start + 1) == id;
    }

    boolean readHeader(ByteBuffer bytes, int start, int length) {
        boolean found = readPrefix(bytes, start, length);
        header = bytes;
        indexesStart = start + idBytes;
        indexesLength = length - idBytes;
        return found;
    }

    boolean read(ByteBuffer data, @Nullable ByteBuffer idHeader) {
        return idHeader == null
                ? readPrefix(data, data.position(), data.remaining())
                : readHeader(idHeader, idHeader.position(), idHeader.remaining());
    }

    /** Makes the data of the key or value available whose id was read last. Copies it only if necessary. */
    void load(ByteBuffer bytes, int start, int length, SchemaType type) {
        int skipped = header == null ? idBytes : 0;
        int indexes = header != null && type == SchemaType.PROTOBUF ? Math.max(1, indexesLength) : 0;
        int size = indexes + length - skipped;
        if (indexes == 0 && bytes.hasArray()) {
            array = bytes.array();
            from = bytes.arrayOffset() + start + skipped;
        } else {
            if (copy.length < size) {
                copy = new byte[size + size / 4];
            }
            if (header != null && indexes > 0) {
                copy[0] = 0; // the first message, unless the header names another
                header.get(indexesStart, copy, 0, indexesLength);
            }
            bytes.get(start + skipped, copy, indexes, length - skipped);
            array = copy;
            from = 0;
        }
        to = from + size;
    }

    /** Lets go of the batch, which an idle reader must not keep in memory. */
    void release() {
        array = NO_BYTES;
        header = null;
        copy = copy.length > 16 << 10 ? NO_BYTES : copy;
    }

    String idText() {
        return isGuid ? new UUID(high, low).toString() : Long.toString(low);
    }

    public static ByteBuffer withId(int id, byte[] data, int length) {
        return ByteBuffer.allocate(ID_BYTES + length)
                .put((byte) 0)
                .putInt(id)
                .put(data, 0, length)
                .flip();
    }

    static ByteBuffer withGuid(UUID guid, byte[] data, int length) {
        return ByteBuffer.allocate(GUID_BYTES + length)
                .put((byte) 1)
                .putLong(guid.getMostSignificantBits())
                .putLong(guid.getLeastSignificantBits())
                .put(data, 0, length)
                .flip();
    }

    /** Where the message indexes end in data that a schema has encoded. */
    static int payloadStart(byte[] data, SchemaType type) {
        if (type != SchemaType.PROTOBUF) {
            return 0;
        }
        try {
            CodedInputStream in = CodedInputStream.newInstance(data);
            for (int count = in.readSInt32(); count > 0; count--) {
                int _ = in.readSInt32();
            }
            return in.getTotalBytesRead();
        } catch (IOException bug) {
            throw new IllegalStateException("encoded data has no message indexes", bug);
        }
    }
}
