package io.jofka.api.json;

/** Strict UTF-8 (RFC 3629): no overlong forms, no surrogates, nothing above U+10FFFF. */
public final class Utf8 {
    private Utf8() {}

    /** Index at which the JSON begins, after an optional byte order mark; -1 if it is encoded as UTF-16 or UTF-32. */
    public static int start(byte[] bytes, int from, int to) {
        if (to - from < 2) {
            return from;
        }
        int first = bytes[from] & 0xff;
        int second = bytes[from + 1] & 0xff;
        if ((first == 0xff && second == 0xfe) || (first == 0xfe && second == 0xff) || first == 0 || second == 0) {
            return -1;
        }
        boolean marked = first == 0xef && second == 0xbb && to - from > 2 && (bytes[from + 2] & 0xff) == 0xbf;
        return marked ? from + 3 : from;
    }

    /** Length in bytes, 2 to 4, of the non-ASCII character at {@code at}, or 0 if it is malformed. */
    public static int sequence(byte[] bytes, int at, int end) {
        int first = bytes[at] & 0xff;
        if (first < 0xc2 || first > 0xf4) {
            return 0;
        }
        int length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
        if (end - at < length) {
            return 0;
        }
        int second = bytes[at + 1] & 0xff;
        int low = first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80;
        int high = first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf;
        if (second < low || second > high) {
            return 0;
        }
        for (int i = 2; i < length; i++) {
            if ((bytes[at + i] & 0xc0) != 0x80) {
                return 0;
            }
        }
        return length;
    }

    /** Whether {@code [from, to)} is valid UTF-8. */
    public static boolean isValid(byte[] bytes, int from, int to) {
        return (to - from >= Long.BYTES && isAscii(bytes, from, to)) || faultAt(bytes, from, to) < 0;
    }

    /** Needs at least eight bytes: the last word overlaps the one before it. */
    private static boolean isAscii(byte[] bytes, int from, int to) {
        long all = Swar.get(bytes, to - Long.BYTES);
        for (int at = from; at < to - Long.BYTES; at += Long.BYTES) {
            all |= Swar.get(bytes, at);
        }
        return Swar.nonAscii(all) == 0;
    }

    /** Index of the first invalid byte in {@code [from, to)}, or -1. */
    public static int faultAt(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            if (to - at >= Long.BYTES) {
                long marks = Swar.nonAscii(Swar.get(bytes, at));
                if (marks == 0) {
                    at += Long.BYTES;
                    continue;
                }
                at += Swar.first(marks);
            } else if (bytes[at] >= 0) {
                at++;
                continue;
            }
            int length = sequence(bytes, at, to);
            if (length == 0) {
                return at;
            }
            at += length;
        }
        return -1;
    }

    /** The largest end {@code <= to} that does not split a character of valid text. */
    public static int wholeCharacters(byte[] bytes, int from, int to) {
        int start = to;
        for (int back = 1; back <= 4 && to - back >= from; back++) {
            int value = bytes[to - back] & 0xff;
            if (value < 0x80) {
                return to;
            }
            if (value >= 0xc0) {
                start = to - back;
                int length = value < 0xe0 ? 2 : value < 0xf0 ? 3 : 4;
                return length <= back ? to : start;
            }
        }
        return start;
    }
}
