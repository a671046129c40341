package io.jofka.node.registry.avro;

import io.jofka.api.json.Utf8;

/**
 * The fast path for checking fields: skips primitive values that are certainly valid. {@link AvroInput} decides on all others
 * and reports the errors.
 */
final class AvroPrimitives {
    static final int UNDECIDED = -1;

    private static final byte OTHER = 0;
    private static final byte NULL = 1;
    private static final byte BOOLEAN = 2;
    private static final byte INT = 3;
    private static final byte LONG = 4;
    private static final byte FLOAT = 5;
    private static final byte DOUBLE = 6;
    private static final byte STRING = 7;
    private static final byte UNION = 8;

    private AvroPrimitives() {}

    static byte code(AvroType type) {
        if (type.logical != null) {
            return OTHER;
        }
        return switch (type.kind) {
            case NULL -> NULL;
            case BOOLEAN -> BOOLEAN;
            case INT -> INT;
            case LONG -> LONG;
            case FLOAT -> FLOAT;
            case DOUBLE -> DOUBLE;
            case STRING -> STRING;
            case UNION -> UNION;
            default -> OTHER;
        };
    }

    /** Returns where the value ends, or {@link #UNDECIDED}. */
    static int skip(AvroType type, byte[] data, int from, int end) {
        int at = from;
        byte code = type.code;
        if (code == UNION && at < end) {
            int zigzag = data[at++];
            boolean isBranch = (zigzag & 0x81) == 0 && zigzag >> 1 < type.children.length;
            code = isBranch ? type.children[zigzag >> 1].code : OTHER;
        }
        return switch (code) {
            case NULL -> at;
            case BOOLEAN -> at < end && (data[at] & ~1) == 0 ? at + 1 : UNDECIDED;
            // only the fifth or tenth byte can overflow
            case INT, LONG -> varint(data, at, at + Math.min(end - at, code == INT ? 4 : 9));
            case FLOAT -> end - at >= Float.BYTES ? at + Float.BYTES : UNDECIDED;
            case DOUBLE -> end - at >= Double.BYTES ? at + Double.BYTES : UNDECIDED;
            case STRING -> string(data, at, end);
            default -> UNDECIDED;
        };
    }

    private static int varint(byte[] data, int from, int end) {
        for (int at = from; at < end; at++) {
            if (data[at] >= 0) {
                return at + 1;
            }
        }
        return UNDECIDED;
    }

    /** For lengths that take one or two bytes. */
    private static int string(byte[] data, int from, int end) {
        if (end - from < 2) {
            return UNDECIDED;
        }
        int at = from;
        int zigzag = data[at++];
        if (zigzag < 0) {
            zigzag = (zigzag & 0x7f) | (data[at++] << 7);
        }
        int length = zigzag >> 1;
        boolean fits = zigzag >= 0 && (zigzag & 1) == 0 && length <= end - at;
        return fits && Utf8.isValid(data, at, at + length) ? at + length : UNDECIDED;
    }
}
