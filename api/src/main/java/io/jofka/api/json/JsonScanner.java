package io.jofka.api.json;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A pull parser for strict JSON (RFC 8259) in UTF-8 that creates no objects. It reports where strings, numbers and
 * whole values begin and end, so that a value can be stored exactly as it was sent. It validates all input that it
 * reads: syntax, UTF-8, escapes, surrogate pairs and nesting depth. Not thread-safe.
 *
 * <p>Why not a library: values must be preserved byte for byte, UTF-16 and UTF-32 must not be auto-detected, and member
 * names of client data must not fill a shared symbol table. The tests compare the results with Jackson.
 */
public final class JsonScanner {
    private static final int END = -1;
    private static final long[] NO_LEVELS = {};

    private final byte[] bytes;
    private final int origin;
    private final int end;
    private final int maxDepth;
    /** A bit for each open level below 64, set for an object. */
    private long objects;
    /** The same for deeper levels, which few documents have. */
    private long[] deepObjects = NO_LEVELS;

    private int at;
    private int tokenStart;
    private int tokenEnd;
    private boolean escaped;
    private boolean allowsUnpairedSurrogates;

    /** Scans {@code [from, to)}. Nesting deeper than {@code maxDepth} levels is a fault. */
    public JsonScanner(byte[] bytes, int from, int to, int maxDepth) {
        this.bytes = bytes;
        this.origin = from;
        this.at = from;
        this.end = to;
        this.maxDepth = maxDepth;
    }

    /**
     * Scans a document sent by a client. Skips a byte order mark (RFC 8259 8.1). For UTF-16 and UTF-32, which some
     * Windows programs write, the fault names the encoding.
     */
    public static JsonScanner ofBody(byte[] bytes, int from, int to, int maxDepth) {
        JsonScanner json = new JsonScanner(bytes, from, to, maxDepth);
        json.at = Utf8.start(bytes, from, to);
        if (json.at < 0) {
            json.at = from;
            throw json.fault("the text must be UTF-8, not UTF-16 or UTF-32");
        }
        return json;
    }

    /** For texts that stay JSON, become Java strings or are only compared. {@link #text} replaces them with U+FFFD. */
    public void allowUnpairedSurrogates() {
        allowsUnpairedSurrogates = true;
    }

    /** Like {@link #value}, for JSON that is kept as it is written, so that it may have unpaired surrogates. */
    public void verbatimValue() {
        boolean allowed = allowsUnpairedSurrogates;
        allowsUnpairedSurrogates = true;
        value();
        allowsUnpairedSurrogates = allowed;
    }

    /** Array index of the next byte. */
    public int position() {
        return at;
    }

    /** Skips white space and returns the next byte without consuming it, or -1 at the end. */
    public int peek() {
        return at < end && bytes[at] > ' ' ? bytes[at] : peekAfterSpace();
    }

    private int peekAfterSpace() {
        while (at < end) {
            byte b = bytes[at];
            if (b != ' ' && b != '\n' && b != '\r' && b != '\t') {
                return b & 0xff;
            }
            at++;
        }
        return END;
    }

    /** Consumes the byte if it comes next, after optional white space. */
    public boolean take(char wanted) {
        if (peek() == wanted) {
            at++;
            return true;
        }
        return false;
    }

    /** Consumes the byte, which must come next, after optional white space. */
    public void expect(char wanted) {
        if (!take(wanted)) {
            throw fault("expected '" + wanted + "'" + describeNextByte());
        }
    }

    /** Checks that only white space follows. */
    public void expectEnd() {
        if (peek() != END) {
            throw fault("unexpected content after the document" + describeNextByte());
        }
    }

    /** Call after a member or an element: returns true after consuming a comma, false after consuming {@code close}. */
    public boolean more(char close) {
        if (take(',')) {
            return true;
        }
        if (take(close)) {
            return false;
        }
        throw fault("expected ',' or '" + close + "'" + describeNextByte());
    }

    /** Consumes {@code "name" :}; the name becomes the current token. */
    public void name() {
        if (peek() != '"') {
            throw fault("expected a member name in quotes" + describeNextByte());
        }
        string();
        expect(':');
    }

    /** Whether the last string token is exactly this ASCII text, written without escapes. */
    public boolean tokenIs(String ascii) {
        int length = tokenEnd - tokenStart;
        if (length != ascii.length()) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (bytes[tokenStart + i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Index of the token's first byte: after the opening quote of a string, or the start of any other value. */
    public int tokenStart() {
        return tokenStart;
    }

    public int tokenEnd() {
        return tokenEnd;
    }

    /** The text of the last string token in UTF-8: a view of the scanned array, or a copy if it has escapes. */
    public ByteBuffer text() {
        return escaped
                ? JsonText.unescape(bytes, tokenStart, tokenEnd)
                : ByteBuffer.wrap(bytes, tokenStart, tokenEnd - tokenStart);
    }

    /** Whether the last string token has this text, with or without escapes. */
    public boolean textEquals(byte[] utf8) {
        return escaped
                ? text().equals(ByteBuffer.wrap(utf8))
                : tokenLength() == utf8.length && Arrays.equals(bytes, tokenStart, tokenEnd, utf8, 0, utf8.length);
    }

    /** Length of the last token in bytes, as written. */
    public int tokenLength() {
        return tokenEnd - tokenStart;
    }

    /** Consumes a string. {@link #peek} must have returned a quote. */
    public void string() {
        at++;
        tokenStart = at;
        escaped = false;
        while (true) {
            skipPlain();
            if (at >= end) {
                throw fault("unterminated string");
            }
            int b = bytes[at] & 0xff;
            if (b == '"') {
                tokenEnd = at++;
                return;
            }
            if (b == '\\') {
                escaped = true;
                escape();
            } else if (b < ' ') {
                throw fault("unescaped control character in a string");
            } else if (b >= 0x80) {
                int length = Utf8.sequence(bytes, at, end);
                if (length == 0) {
                    throw fault("invalid UTF-8");
                }
                at += length;
            } else {
                at++;
            }
        }
    }

    private void skipPlain() {
        int next = at;
        while (end - next >= Long.BYTES) {
            long marks = Swar.special(Swar.get(bytes, next));
            if (marks != 0) {
                next += Swar.first(marks);
                break;
            }
            next += Long.BYTES;
        }
        at = next;
    }

    private void escape() {
        if (end - at < 2) {
            throw fault("unterminated string");
        }
        switch (bytes[at + 1]) {
            case '"', '\\', '/', 'b', 'f', 'n', 'r', 't' -> at += 2;
            case 'u' -> {
                int unit = hex(at + 2);
                at += 6;
                if (allowsUnpairedSurrogates) {
                    return;
                }
                if (Character.isLowSurrogate((char) unit)) {
                    throw fault("unpaired surrogate in a string");
                }
                if (Character.isHighSurrogate((char) unit)) {
                    boolean pair = end - at >= 6
                            && bytes[at] == '\\'
                            && bytes[at + 1] == 'u'
                            && Character.isLowSurrogate((char) hex(at + 2));
                    if (!pair) {
                        throw fault("unpaired surrogate in a string");
                    }
                    at += 6;
                }
            }
            default -> throw fault("invalid escape in a string");
        }
    }

    private int hex(int from) {
        int value = end - from < 4 ? -1 : JsonText.hex4(bytes, from);
        if (value < 0) {
            throw fault("\\u must be followed by four hexadecimal digits");
        }
        return value;
    }

    /** Consumes one value of any kind. It becomes the current token, including quotes and brackets. */
    public void value() {
        int first = peek();
        int start = at;
        if (first == '{' || first == '[') {
            composite();
        } else {
            scalar(first);
        }
        tokenStart = start;
        tokenEnd = at;
    }

    private void composite() {
        int depth = 0;
        while (true) {
            int first = peek();
            if (first == '{' || first == '[') {
                if (++depth > maxDepth) {
                    throw fault("nested deeper than " + maxDepth + " levels");
                }
                boolean object = first == '{';
                push(depth, object);
                at++;
                if (!take(object ? '}' : ']')) {
                    if (object) {
                        name();
                    }
                    continue;
                }
                depth--;
            } else {
                scalar(first);
            }
            while (depth > 0) {
                boolean object = isObject(depth);
                if (more(object ? '}' : ']')) {
                    if (object) {
                        name();
                    }
                    break;
                }
                depth--;
            }
            if (depth == 0) {
                return;
            }
        }
    }

    private void push(int depth, boolean object) {
        long bit = 1L << (depth & 63);
        long bits = object ? levels(depth) | bit : levels(depth) & ~bit;
        if (depth < Long.SIZE) {
            objects = bits;
        } else {
            deepObjects[depth >> 6] = bits;
        }
    }

    private long levels(int depth) {
        if (depth < Long.SIZE) {
            return objects;
        } else if (deepObjects.length == 0) {
            deepObjects = new long[(maxDepth >> 6) + 1];
        }
        return deepObjects[depth >> 6];
    }

    private boolean isObject(int depth) {
        return (levels(depth) & (1L << (depth & 63))) != 0;
    }

    private void scalar(int first) {
        switch (first) {
            case '"' -> string();
            case 't' -> literal("true");
            case 'f' -> literal("false");
            case 'n' -> literal("null");
            case END -> throw fault("unexpected end of the document");
            default -> number(first);
        }
    }

    private void literal(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (at + i >= end || bytes[at + i] != word.charAt(i)) {
                throw fault("expected a value" + describeNextByte());
            }
        }
        at += word.length();
    }

    private void number(int first) {
        if (first == '-') {
            at++;
        }
        if (at < end && bytes[at] == '0') {
            at++;
        } else if (!skipDigits()) {
            throw fault("expected a value" + describeNextByte());
        }
        if (at < end && bytes[at] == '.') {
            at++;
            digits("a number has no digits after the decimal point");
        }
        if (at < end && (bytes[at] | 0x20) == 'e') {
            at++;
            if (at < end && (bytes[at] == '+' || bytes[at] == '-')) {
                at++;
            }
            digits("a number has no digits in its exponent");
        }
        if (at < end && (Character.isLetterOrDigit(bytes[at]) || bytes[at] == '.')) {
            throw fault("malformed number");
        }
    }

    private void digits(String message) {
        if (!skipDigits()) {
            throw fault(message);
        }
    }

    private boolean skipDigits() {
        int start = at;
        while (at < end && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at > start;
    }

    private String describeNextByte() {
        if (at >= end) {
            return ", found the end of the document";
        }
        int b = bytes[at] & 0xff;
        return b > ' ' && b < 0x7f ? ", found '" + (char) b + "'" : ", found byte 0x" + Integer.toHexString(b);
    }

    JsonFault fault(String message) {
        return new JsonFault(message, at - origin);
    }
}
