package io.jofka.api.json;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Helpers to read JSON tokens that the scanner has validated. */
public final class JsonText {
    private static final byte[] REPLACEMENT_DIGITS = {'F', 'F', 'F', 'D'};

    private JsonText() {}

    /** The value of the four hexadecimal digits at {@code from}, or -1 if they are invalid. */
    public static int hex4(byte[] bytes, int from) {
        int value = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(bytes[from + i], 16);
            if (digit < 0) {
                return -1;
            }
            value = (value << 4) | digit;
        }
        return value;
    }

    /** The text of a validated string token with escapes, in UTF-8. An unpaired surrogate becomes U+FFFD. */
    public static ByteBuffer unescape(byte[] bytes, int from, int to) {
        byte[] out = new byte[to - from];
        int length = 0;
        int at = from;
        while (at < to) {
            byte b = bytes[at++];
            if (b != '\\') {
                out[length++] = b;
                continue;
            }
            byte kind = bytes[at++];
            switch (kind) {
                case 'b' -> out[length++] = '\b';
                case 'f' -> out[length++] = '\f';
                case 'n' -> out[length++] = '\n';
                case 'r' -> out[length++] = '\r';
                case 't' -> out[length++] = '\t';
                case 'u' -> {
                    int code = hex4(bytes, at);
                    at += 4;
                    if (at < to && Character.isSurrogatePair((char) code, escapedUnit(bytes, at))) {
                        code = Character.toCodePoint((char) code, escapedUnit(bytes, at));
                        at += 6;
                    } else if (Character.isSurrogate((char) code)) {
                        code = 0xfffd;
                    }
                    length = encode(code, out, length);
                }
                default -> out[length++] = kind;
            }
        }
        return ByteBuffer.wrap(out, 0, length);
    }

    /** A copy of the range in which each escape of an unpaired surrogate is that of U+FFFD. The range may be invalid JSON. */
    public static byte[] replaceUnpairedSurrogates(byte[] bytes, int from, int to) {
        byte[] copy = Arrays.copyOfRange(bytes, from, to);
        int at = 0;
        while (at < copy.length) {
            char unit = escapedUnit(copy, at);
            if (Character.isSurrogatePair(unit, escapedUnit(copy, at + 6))) {
                at += 6;
            } else if (Character.isSurrogate(unit)) {
                System.arraycopy(REPLACEMENT_DIGITS, 0, copy, at + 2, REPLACEMENT_DIGITS.length);
            }
            at += copy[at] == '\\' ? 2 : 1;
        }
        return copy;
    }

    /** 0 if no Unicode escape begins here. */
    private static char escapedUnit(byte[] bytes, int at) {
        boolean isEscape = bytes.length - at >= 6 && bytes[at] == '\\' && bytes[at + 1] == 'u';
        return isEscape ? (char) Math.max(0, hex4(bytes, at + 2)) : 0;
    }

    private static int encode(int code, byte[] out, int at) {
        int length = at;
        if (code < 0x80) {
            out[length++] = (byte) code;
        } else if (code < 0x800) {
            out[length++] = (byte) (0xc0 | (code >> 6));
            out[length++] = (byte) (0x80 | (code & 0x3f));
        } else if (code < 0x10000) {
            out[length++] = (byte) (0xe0 | (code >> 12));
            out[length++] = (byte) (0x80 | ((code >> 6) & 0x3f));
            out[length++] = (byte) (0x80 | (code & 0x3f));
        } else {
            out[length++] = (byte) (0xf0 | (code >> 18));
            out[length++] = (byte) (0x80 | ((code >> 12) & 0x3f));
            out[length++] = (byte) (0x80 | ((code >> 6) & 0x3f));
            out[length++] = (byte) (0x80 | (code & 0x3f));
        }
        return length;
    }

    /** Whether {@code [from, to)} is an integer of at most 18 digits, without fraction or exponent. */
    public static boolean isWholeNumber(byte[] bytes, int from, int to) {
        int at = from;
        if (at < to && bytes[at] == '-') {
            at++;
        }
        if (at == to || to - at > 18) {
            return false;
        }
        for (; at < to; at++) {
            if (bytes[at] < '0' || bytes[at] > '9') {
                return false;
            }
        }
        return true;
    }

    /** The value of a token that satisfies {@link #isWholeNumber}. */
    public static long wholeNumber(byte[] bytes, int from, int to) {
        boolean negative = bytes[from] == '-';
        long value = 0;
        for (int at = negative ? from + 1 : from; at < to; at++) {
            value = value * 10 + (bytes[at] - '0');
        }
        return negative ? -value : value;
    }

    /** The double that is nearest to a valid JSON number. */
    public static double realNumber(byte[] bytes, int from, int to) {
        boolean negative = bytes[from] == '-';
        long digits = 0;
        long divisor = 0;
        for (int at = negative ? from + 1 : from; at < to; at++) {
            if (to - from > 15 || bytes[at] > '9') {
                return Double.parseDouble(new String(bytes, from, to - from, StandardCharsets.ISO_8859_1));
            } else if (bytes[at] == '.') {
                divisor = 1;
            } else {
                digits = digits * 10 + (bytes[at] - '0');
                divisor *= 10;
            }
        }
        // up to 15 digits are exact as a double, so only the division rounds
        double value = (double) digits / Math.max(1, divisor);
        return negative ? -value : value;
    }

    /** Copies the bytes to a Java string. */
    public static String string(ByteBuffer utf8) {
        return StandardCharsets.UTF_8.decode(utf8.duplicate()).toString();
    }

    /** Whether the bytes are exactly one JSON object or array, with optional white space around it. See {@link JsonScanner#verbatimValue}. */
    public static boolean isObjectOrArray(byte[] bytes, int from, int to, int maxDepth) {
        int at = from;
        while (at < to && (bytes[at] == ' ' || bytes[at] == '\n' || bytes[at] == '\r' || bytes[at] == '\t')) {
            at++;
        }
        if (at == to || (bytes[at] != '{' && bytes[at] != '[')) {
            return false;
        }
        return isVerbatimJson(bytes, at, to, maxDepth);
    }

    /** Whether the bytes are exactly one JSON value. */
    public static boolean isJson(byte[] bytes, int from, int to, int maxDepth) {
        return isOneValue(new JsonScanner(bytes, from, to, maxDepth));
    }

    /** Like {@link #isJson}, but allows unpaired surrogates. */
    public static boolean isVerbatimJson(byte[] bytes, int from, int to, int maxDepth) {
        JsonScanner scanner = new JsonScanner(bytes, from, to, maxDepth);
        scanner.allowUnpairedSurrogates();
        return isOneValue(scanner);
    }

    private static boolean isOneValue(JsonScanner scanner) {
        try {
            scanner.value();
            scanner.expectEnd();
            return true;
        } catch (JsonFault notJson) {
            return false;
        }
    }
}
