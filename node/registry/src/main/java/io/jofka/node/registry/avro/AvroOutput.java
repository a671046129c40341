package io.jofka.node.registry.avro;

import io.jofka.node.rest.data.schema.InvalidValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.avro.Schema;

/** Writes Avro's binary encoding into a growing array, up to a limit. */
final class AvroOutput {
    private final long limit;
    private byte[] data;
    private int length;
    private long steps;

    /** @param limit for the bytes, and for the steps that the caller counts */
    AvroOutput(int expectedBytes, long limit) {
        this.limit = Math.min(limit, 1 << 30);
        data = new byte[expectedBytes + 16];
    }

    int length() {
        return length;
    }

    /** Counts steps against the limit, since some work produces no output. */
    void countSteps(int more) {
        steps += more;
        if (steps > limit) {
            throw tooLarge();
        }
    }

    private void ensure(int more) {
        long needed = (long) length + more;
        if (needed > data.length) {
            if (needed > limit) {
                throw tooLarge();
            }
            data = Arrays.copyOf(data, (int) Math.clamp(2L * data.length, needed, limit));
        }
    }

    private InvalidValue tooLarge() {
        return new InvalidValue("The value expands to more than " + limit + " bytes or fields.");
    }

    /** Removes and returns all bytes from an earlier length on. */
    byte[] removeTail(int from) {
        byte[] tail = Arrays.copyOfRange(data, from, length);
        length = from;
        return tail;
    }

    void number(long value) {
        ensure(10);
        long rest = (value << 1) ^ (value >> 63);
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            data[length++] = (byte) (rest | 0x80);
        }
        data[length++] = (byte) rest;
    }

    /** Makes an array or map of the items that were written from {@code start} on. */
    void endItems(int start, int count) {
        if (count > 0) {
            int end = length;
            number(count);
            byte[] header = Arrays.copyOfRange(data, end, length);
            System.arraycopy(data, start, data, start + header.length, end - start);
            System.arraycopy(header, 0, data, start, header.length);
        }
        number(0);
    }

    void real(AvroType type, double value) {
        if (type.kind == Schema.Type.FLOAT) {
            littleEndian(Float.floatToIntBits((float) value), Float.BYTES);
        } else {
            littleEndian(Double.doubleToLongBits(value), Double.BYTES);
        }
    }

    void littleEndian(long value, int size) {
        ensure(size);
        for (int i = 0; i < size; i++) {
            data[length++] = (byte) (value >>> (Byte.SIZE * i));
        }
    }

    /** Writes the bytes after their length, unless the type has a fixed size. */
    void bytes(AvroType type, byte[] value) {
        if (type.kind != Schema.Type.FIXED) {
            number(value.length);
        } else if (value.length != type.schema.getFixedSize()) {
            throw new InvalidValue("Expected " + type.schema.getFixedSize() + " bytes, found " + value.length + ".");
        }
        raw(value, 0, value.length);
    }

    void string(ByteBuffer utf8) {
        int size = utf8.remaining();
        number(size);
        ensure(size);
        utf8.get(utf8.position(), data, length, size);
        length += size;
    }

    void raw(byte[] source, int from, int to) {
        ensure(to - from);
        System.arraycopy(source, from, data, length, to - from);
        length += to - from;
    }

    void repeat(int value, int times) {
        ensure(times);
        Arrays.fill(data, length, length + times, (byte) value);
        length += times;
    }
}
