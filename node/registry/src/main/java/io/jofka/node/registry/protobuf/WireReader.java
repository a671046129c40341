package io.jofka.node.registry.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED32;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED64;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;
import static io.jofka.node.registry.format.ParsedSchema.MAX_DEPTH;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.json.Utf8;
import io.jofka.node.rest.data.schema.InvalidValue;

/** A position in Protobuf's wire format. No method reads at or beyond the {@code end} that it is given. */
final class WireReader {
    final byte[] data;
    int at;

    WireReader(byte[] data, int at) {
        this.data = data;
        this.at = at;
    }

    static void checkDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw new InvalidValue("Messages are nested more than 100 levels deep.");
        }
    }

    long varint(int end) {
        return at < end && data[at] >= 0 ? data[at++] : longVarint(end);
    }

    private long longVarint(int end) {
        long value = 0;
        for (int next = at, shift = 0; next < end; shift += 7) {
            byte b = data[next++];
            if (shift == 63 && (b & 0xfe) != 0) {
                throw new InvalidValue("A varint has more than 64 bits.");
            }
            value |= (b & 0x7fL) << shift;
            if (b >= 0) {
                at = next;
                return value;
            }
        }
        throw truncated();
    }

    int tag(int end) {
        long tag = varint(end);
        if (tag < 8 || tag > 0xffffffffL) {
            throw new InvalidValue("The data has an invalid field number.");
        }
        return (int) tag;
    }

    /** Reads a length, and returns the end of the bytes that follow it. */
    int delimited(int end) {
        return after(varint(end), end);
    }

    private int after(long length, int end) {
        if (length < 0 || length > end - at) {
            throw truncated();
        }
        return at + (int) length;
    }

    /** The bits of a varint or of a fixed-width number. */
    long number(int wireType, int end) {
        if (wireType == WIRETYPE_VARINT) {
            return varint(end);
        }
        int start = at;
        at = after(wireType == WIRETYPE_FIXED32 ? 4 : 8, end);
        long value = 0;
        for (int i = at - 1; i >= start; i--) {
            value = value << 8 | (data[i] & 0xff);
        }
        return value;
    }

    /** Reads the bytes up to the end as text. */
    String string(int end) {
        int start = at;
        skipString(end);
        return new String(data, start, end - start, UTF_8);
    }

    void skipString(int end) {
        if (!Utf8.isValid(data, at, end)) {
            throw invalidString();
        }
        at = end;
    }

    /** Moves past the value of the tag that was just read. */
    void skip(int tag, int end, int depth) {
        switch (tag & 7) {
            case WIRETYPE_VARINT -> varint(end);
            case WIRETYPE_FIXED64 -> at = after(8, end);
            case WIRETYPE_FIXED32 -> at = after(4, end);
            case WIRETYPE_LENGTH_DELIMITED -> at = delimited(end);
            case WIRETYPE_START_GROUP -> skipGroup(tag, end, depth + 1);
            default -> throw new InvalidValue("Field " + (tag >>> 3) + " has the invalid wire type " + (tag & 7) + ".");
        }
    }

    /** Moves to the content of a length-delimited value or a group, and returns its end. */
    int enter(int tag, int end) {
        if ((tag & 7) != WIRETYPE_START_GROUP) {
            return delimited(end);
        }
        int start = at;
        int contentEnd = skipGroup(tag, end, 1);
        at = start;
        return contentEnd;
    }

    /** Returns the position of the end tag. */
    private int skipGroup(int startTag, int end, int depth) {
        checkDepth(depth);
        while (true) {
            int position = at;
            int tag = tag(end);
            if (tag == ((startTag & ~7) | WIRETYPE_END_GROUP)) {
                return position;
            }
            skip(tag, end, depth);
        }
    }

    static InvalidValue invalidString() {
        return new InvalidValue("The string is not valid UTF-8.");
    }

    private static InvalidValue truncated() {
        return new InvalidValue("The data ends in the middle of a field.");
    }
}
