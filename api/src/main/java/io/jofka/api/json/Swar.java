package io.jofka.api.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Examines eight bytes of text at a time. In little-endian order, the lowest marked byte is the first in memory. Higher
 * marks may be wrong because borrows propagate upwards.
 */
public final class Swar {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    public static final int BLOCK = 4096;

    private static final long ONES = 0x0101010101010101L;
    private static final long HIGHS = 0x8080808080808080L;
    private static final long QUOTES = ONES * '"';
    private static final long BACKSLASHES = ONES * '\\';
    private static final long SPACES = ONES * ' ';

    private Swar() {}

    public static long get(byte[] bytes, int position) {
        return (long) LONGS.get(bytes, position);
    }

    public static void put(byte[] bytes, int position, long value) {
        LONGS.set(bytes, position, value);
    }

    /**
     * Marks bytes that cannot be copied unchanged into a JSON string: quotes, backslashes, control characters and
     * non-ASCII bytes.
     */
    public static long special(long word) {
        long quote = word ^ QUOTES;
        long backslash = word ^ BACKSLASHES;
        long marks = ((quote - ONES) & ~quote) | ((backslash - ONES) & ~backslash) | ((word - SPACES) & ~word) | word;
        return marks & HIGHS;
    }

    /** The first position of {@code wanted} within a range, or -1. Tests its first, middle and last byte before the rest. */
    public static int indexOf(byte[] bytes, int from, int to, byte[] wanted) {
        if (wanted.length == 0) {
            return from;
        }
        int at = from;
        for (int reach = BLOCK + wanted.length - 1; to - at >= reach; at += BLOCK) {
            int found = mayStartInBlock(bytes, at, wanted) ? find(bytes, at, at + reach, wanted) : -1;
            if (found >= 0) {
                return found;
            }
        }
        return find(bytes, at, to, wanted);
    }

    /** Whether a range has a backslash. The main loop has no branch, so the compiler vectorizes it. */
    public static boolean hasBackslash(byte[] bytes, int from, int to) {
        long marks = 0;
        int at = from;
        for (int end = to - Long.BYTES; at <= end; at += Long.BYTES) {
            long differs = get(bytes, at) ^ BACKSLASHES;
            marks |= (differs - ONES) & ~differs;
        }
        while (at < to && bytes[at] != '\\') {
            at++;
        }
        return at < to || (marks & HIGHS) != 0;
    }

    /** Whether a range has a backslash before this byte. The main loop has no branch, so the compiler vectorizes it. */
    public static boolean hasEscape(byte[] bytes, int from, int to, byte letter) {
        long letters = ONES * (letter & 0xff);
        long marks = 0;
        int at = from;
        for (int end = to - Long.BYTES; at < end; at += Long.BYTES) {
            long differs = (get(bytes, at) ^ BACKSLASHES) | (get(bytes, at + 1) ^ letters);
            marks |= (differs - ONES) & ~differs;
        }
        while (at < to - 1 && (bytes[at] != '\\' || bytes[at + 1] != letter)) {
            at++;
        }
        return at < to - 1 || (marks & HIGHS) != 0;
    }

    /** Compares the first, middle and last byte. The loop has no branch, so the compiler vectorizes it. */
    private static boolean mayStartInBlock(byte[] bytes, int from, byte[] wanted) {
        int half = wanted.length / 2;
        int end = wanted.length - 1;
        long first = ONES * (wanted[0] & 0xff);
        long middle = ONES * (wanted[half] & 0xff);
        long last = ONES * (wanted[end] & 0xff);
        long marks = 0;
        for (int at = from, to = from + BLOCK; at < to; at += Long.BYTES) {
            long differs = (get(bytes, at) ^ first) | (get(bytes, at + half) ^ middle) | (get(bytes, at + end) ^ last);
            marks |= (differs - ONES) & ~differs;
        }
        return (marks & HIGHS) != 0;
    }

    private static int find(byte[] bytes, int from, int to, byte[] wanted) {
        int size = wanted.length;
        int half = size / 2;
        long first = ONES * (wanted[0] & 0xff);
        long middle = ONES * (wanted[half] & 0xff);
        long last = ONES * (wanted[size - 1] & 0xff);
        int at = from;
        for (int end = to - size - Long.BYTES; at <= end; at += Long.BYTES) {
            long differs =
                    (get(bytes, at) ^ first) | (get(bytes, at + half) ^ middle) | (get(bytes, at + size - 1) ^ last);
            long marks = (differs - ONES) & ~differs & HIGHS;
            int found = marks == 0 ? -1 : confirm(bytes, at, marks, wanted);
            if (found >= 0) {
                return found;
            }
        }
        for (; at <= to - size; at++) {
            if (bytes[at] == wanted[0] && Arrays.equals(bytes, at, at + size, wanted, 0, size)) {
                return at;
            }
        }
        return -1;
    }

    private static int confirm(byte[] bytes, int word, long marks, byte[] wanted) {
        for (long left = marks; left != 0; left &= left - 1) {
            int at = word + first(left);
            if (Arrays.equals(bytes, at, at + wanted.length, wanted, 0, wanted.length)) {
                return at;
            }
        }
        return -1;
    }

    /** Marks non-ASCII bytes. */
    public static long nonAscii(long word) {
        return word & HIGHS;
    }

    /** Index, 0 to 7, of the first marked byte. */
    public static int first(long marks) {
        return Long.numberOfTrailingZeros(marks) >>> 3;
    }
}
