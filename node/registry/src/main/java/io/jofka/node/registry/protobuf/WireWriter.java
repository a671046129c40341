package io.jofka.node.registry.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_FIXED32;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.CodedOutputStream;
import java.util.Arrays;
import java.util.List;

/** Writes Protobuf's wire format into one growing array. */
final class WireWriter {
    /** The bytes of one field. */
    record Span(MessageType.Field field, int from, int to) {}

    private byte[] bytes;
    private int length;

    WireWriter(int expectedBytes) {
        bytes = new byte[expectedBytes + 16];
    }

    int length() {
        return length;
    }

    void truncate(int earlier) {
        length = earlier;
    }

    byte[] toArray() {
        return Arrays.copyOf(bytes, length);
    }

    private void ensure(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(length + more, bytes.length * 2));
        }
    }

    void tag(int number, int wireType) {
        varint((long) number << 3 | wireType);
    }

    void varint(long value) {
        ensure(10);
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[length++] = (byte) (rest | 0x80);
        }
        bytes[length++] = (byte) rest;
    }

    void number(int wireType, long bits) {
        if (wireType == WIRETYPE_VARINT) {
            varint(bits);
            return;
        }
        ensure(8);
        for (int shift = 0; shift < (wireType == WIRETYPE_FIXED32 ? 32 : 64); shift += 8) {
            bytes[length++] = (byte) (bits >>> shift);
        }
    }

    void bytes(int number, byte[] value) {
        tag(number, WIRETYPE_LENGTH_DELIMITED);
        varint(value.length);
        ensure(value.length);
        System.arraycopy(value, 0, bytes, length, value.length);
        length += value.length;
    }

    /** Begins a length-delimited field, and returns the position of its content for {@link #close}. */
    int open(int number) {
        tag(number, WIRETYPE_LENGTH_DELIMITED);
        varint(0);
        return length;
    }

    /** Returns the size of the content. */
    int close(int content) {
        int size = length - content;
        int shift = CodedOutputStream.computeUInt32SizeNoTag(size) - 1;
        if (shift > 0) {
            ensure(shift);
            System.arraycopy(bytes, content, bytes, content + shift, size);
        }
        length = content - 1;
        varint(size);
        length += size;
        return size;
    }

    /** Puts the spans, which cover all bytes from {@code start} on, into the order of the list. */
    void rearrange(int start, List<Span> spans) {
        byte[] copy = Arrays.copyOfRange(bytes, start, length);
        int at = start;
        for (Span span : spans) {
            System.arraycopy(copy, span.from() - start, bytes, at, span.to() - span.from());
            at += span.to() - span.from();
        }
    }
}
