package io.jofka.streams.state;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Bytes that are compared by their content. Do not modify the array. As a key of a row, they
 * belong to one store, which notes the place of the row in them.
 */
public final class Bytes implements Comparable<Bytes> {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] array;
    private final int hash;
    /** Where the row with this key was last; 0 if the store has not found or written it. */
    private long location;

    private Bytes(byte[] array) {
        this.array = array;
        this.hash = hash(array);
    }

    /**
     * Keys often are numbers that follow each other, of which {@link Arrays#hashCode} makes the same few hashes. Indexes on
     * the disk have these hashes.
     */
    private static int hash(byte[] array) {
        long hash = array.length;
        int at = 0;
        for (; at + Long.BYTES <= array.length; at += Long.BYTES) {
            hash = mix(hash ^ (long) LONGS.get(array, at));
        }
        long rest = 0;
        for (; at < array.length; at++) {
            rest = rest << Byte.SIZE | (array[at] & 0xff);
        }
        return (int) mix(hash ^ rest);
    }

    private static long mix(long bits) {
        long mixed = bits * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ mixed >>> 32) * 0xD6E8FEB86659FD93L;
        return mixed ^ mixed >>> 32;
    }

    /** The array is not copied. */
    public static Bytes of(byte[] array) {
        return new Bytes(array);
    }

    /** Returns these bytes followed by others. */
    public Bytes plus(byte[] more) {
        byte[] both = Arrays.copyOf(array, array.length + more.length);
        System.arraycopy(more, 0, both, array.length, more.length);
        return new Bytes(both);
    }

    /** Returns the bytes from this position on. */
    public Bytes from(int position) {
        return new Bytes(Arrays.copyOfRange(array, position, array.length));
    }

    public boolean startsWith(Bytes prefix) {
        int length = prefix.array.length;
        return array.length >= length && Arrays.equals(array, 0, length, prefix.array, 0, length);
    }

    long location() {
        return location;
    }

    void location(long known) {
        location = known;
    }

    public byte[] array() {
        return array;
    }

    public int length() {
        return array.length;
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(array, other.array);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes bytes && hash == bytes.hash && Arrays.equals(array, bytes.array);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
