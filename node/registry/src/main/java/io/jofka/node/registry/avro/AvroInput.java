package io.jofka.node.registry.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.json.Utf8;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.schema.InvalidValue;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Reads and checks Avro's binary encoding in place. */
final class AvroInput {
    private static final int BASE_VALUE_LIMIT = 1000;
    private static final int VALUES_PER_BYTE = 16;

    final byte[] data;
    private final int end;
    private int at;

    /** Nulls and records take no bytes, so the length of the data alone does not limit the work. */
    private long valuesLeft;

    /** For readers and for Avro's own JSON encoding, a malformed UUID is an ordinary string. */
    boolean acceptsAnyUuid;

    AvroInput(byte[] data, int from, int to) {
        this.data = data;
        at = from;
        end = to;
        valuesLeft = BASE_VALUE_LIMIT + (long) VALUES_PER_BYTE * (to - from);
    }

    /** The depth inside a record, array or map. */
    static int nextDepth(int depth) {
        if (depth >= ParsedSchema.MAX_DEPTH) {
            throw new InvalidValue("The value is nested deeper than " + ParsedSchema.MAX_DEPTH + " levels.");
        }
        return depth + 1;
    }

    /** Consumes one value, which must be valid. */
    void check(AvroType declared, int depth) {
        AvroType type = declared.kind == Schema.Type.UNION ? declared.children[index(declared)] : declared;
        if (type.logical != null) {
            type.logical.check(type, this);
            return;
        }
        switch (type.kind) {
            case NULL, UNION -> {} // a union cannot contain another
            case BOOLEAN -> readBoolean();
            case INT -> readInt();
            case LONG -> readLong();
            case FLOAT -> take(Float.BYTES);
            case DOUBLE -> take(Double.BYTES);
            case BYTES, FIXED -> bytes(type);
            case STRING -> string();
            case ENUM -> index(type);
            case RECORD -> checkFields(type, nextDepth(depth));
            case ARRAY, MAP -> items(type, nextDepth(depth), null);
        }
    }

    private void checkFields(AvroType record, int depth) {
        AvroType[] fields = record.children;
        count(fields.length);
        for (int i = 0; i < fields.length; i++) {
            int next = AvroPrimitives.skip(fields[i], data, at, end);
            if (next != AvroPrimitives.UNDECIDED) {
                at = next;
                continue;
            }
            try {
                check(fields[i], depth);
            } catch (InvalidValue invalid) {
                throw invalid.within(AvroText.shorten(record.names.get(i)));
            }
        }
    }

    /** Consumes the value of one item. The key of a map entry lies between {@code keyStart} and the position. */
    interface ItemReader {
        void read(long index, int keyStart);
    }

    /** Consumes the blocks of an array or map. Without a reader, the items are only checked. */
    void items(AvroType type, int depth, @Nullable ItemReader reader) {
        boolean map = type.kind == Schema.Type.MAP;
        long index = 0;
        for (long count = readLong(); count != 0; count = readLong()) {
            long size = count < 0 ? readLong() : 0;
            int blockStart = at;
            count(Math.abs(count));
            for (long blockEnd = index + Math.abs(count); index < blockEnd; index++) {
                int keyStart = map ? string() : at;
                int keyLength = at - keyStart;
                try {
                    if (reader == null) {
                        check(type.children[0], depth);
                    } else {
                        reader.read(index, keyStart);
                    }
                } catch (InvalidValue invalid) {
                    throw invalid.within(map ? AvroText.shorten(new String(data, keyStart, keyLength, UTF_8)) : index);
                }
            }
            if (count < 0 && size != at - blockStart) {
                throw new InvalidValue("A block declares " + size + " bytes but has " + (at - blockStart) + ".");
            }
        }
    }

    void count(long values) {
        if (values < 0 || values > valuesLeft) {
            throw new InvalidValue("The data has too many values for its size; the limit is " + BASE_VALUE_LIMIT
                    + " plus " + VALUES_PER_BYTE + " per byte.");
        }
        valuesLeft -= values;
    }

    int position() {
        return at;
    }

    void expectEnd() {
        if (at != end) {
            throw new InvalidValue("The data has trailing bytes after the value: " + (end - at) + ".");
        }
    }

    /** Consumes bytes and returns where they start, as {@link #bytes} and {@link #string} do. */
    int take(long length) {
        if (length < 0 || length > end - at) {
            throw new InvalidValue(
                    length < 0 ? "A length is negative." : "The data ends before the value is complete.");
        }
        int start = at;
        at += (int) length;
        return start;
    }

    int bytes(AvroType type) {
        return take(type.kind == Schema.Type.FIXED ? type.schema.getFixedSize() : readLong());
    }

    int string() {
        int start = take(readLong());
        if (!Utf8.isValid(data, start, at)) {
            throw new InvalidValue("A string must be valid UTF-8.");
        }
        return start;
    }

    /** The position of an enum's symbol or a union's branch. */
    int index(AvroType type) {
        int index = readInt();
        if (index < 0 || index >= type.labels.length) {
            throw new InvalidValue("The index " + index + " is out of range for " + type + ".");
        }
        return index;
    }

    boolean readBoolean() {
        byte value = data[take(1)];
        if (value != 0 && value != 1) {
            throw new InvalidValue("A boolean must be the byte 0 or 1.");
        }
        return value == 1;
    }

    int readInt() {
        int start = at;
        long value = readLong();
        if (value != (int) value || at - start > 5) {
            throw new InvalidValue("An int must fit in 32 bits.");
        }
        return (int) value;
    }

    long readLong() {
        long zigzag = at < end && data[at] >= 0 ? data[at++] : varint();
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = data[take(1)];
            if (shift == 63 && (next & 0xfe) != 0) {
                throw new InvalidValue("A long must fit in 64 bits.");
            }
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    long littleEndian(int length) {
        int start = take(length);
        long value = 0;
        for (int i = 0; i < length; i++) {
            value |= (data[start + i] & 0xffL) << (Byte.SIZE * i);
        }
        return value;
    }
}
