package io.jofka.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a stream into JSON values: those that follow each other, on one line or several, and the elements of arrays
 * among them. It finds only their ends; the caller parses them.
 */
final class JsonSplitter {
    private static final byte[] KCAT_VALUE = "\"payload\":".getBytes(StandardCharsets.UTF_8);

    private final InputStream in;
    private final boolean allowsBytes;
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    /** A byte that was read but belongs to what follows; 0 for none. */
    private int ahead;

    private long lines = 1;
    private long line;
    private boolean isInArray;
    private boolean isFirst;
    private boolean isBytewise;
    private int arrays;

    /** @param allowsBytes whether records of kcat may be other than UTF-8: it writes binary data as it is */
    JsonSplitter(InputStream in, boolean allowsBytes) {
        this.allowsBytes = allowsBytes;
        this.in = in;
    }

    /** The line at which the last value begins. */
    long line() {
        return line;
    }

    /** Whether the last value follows an array that has ended. */
    boolean followsArray() {
        return arrays > (isInArray ? 1 : 0);
    }

    /** Returns the next value; null at the end. */
    @Nullable
    String next() throws IOException {
        while (true) {
            int b = nextVisible();
            if (isInArray && b == ']') {
                isInArray = false;
            } else if (!isInArray && b == '[') {
                isInArray = true;
                isFirst = true;
                arrays++;
            } else if (!isInArray) {
                return b < 0 ? null : value(b);
            } else if (b < 0) {
                throw new IllegalArgumentException("the array is not closed; the file may be cut off");
            } else if (isFirst) {
                isFirst = false;
                return value(b);
            } else if (b == ',') {
                return value(nextVisible());
            } else {
                throw new IllegalArgumentException("a comma is missing between two elements of the array");
            }
        }
    }

    private int read() throws IOException {
        int b = ahead == 0 ? in.read() : ahead;
        lines += ahead == 0 && b == '\n' ? 1 : 0;
        ahead = 0;
        return b;
    }

    /** Skips white space, and the byte order marks of files that were joined. */
    private int nextVisible() throws IOException {
        int b = read();
        while ((b >= 0 && b <= ' ') || (b == 0xef && read() == 0xbb && read() == 0xbf)) {
            b = read();
        }
        line = lines;
        return b;
    }

    private String value(int first) throws IOException {
        if (first < 0 || first == ',' || first == ']') {
            throw new IllegalArgumentException(
                    first < 0
                            ? "the array is not closed; the file may be cut off"
                            : "there is a comma without a value after it or before it");
        }
        text.reset();
        int depth = 0;
        int last = 0;
        for (int b = first; depth > 0 || (b > ' ' && b != ',' && b != ']'); b = read()) {
            if (b < 0 || (b == '{' && depth > 0 && "[,:".indexOf(last) < 0)) {
                throw new IllegalArgumentException("the value is not closed, or lacks a comma");
            }
            add(b);
            depth += b == '{' || b == '[' ? 1 : b == '}' || b == ']' ? -1 : 0;
            last = b > ' ' ? b : last;
            if (b == '"') {
                string();
            }
            if (depth <= 0 && (b == '"' || b == '}' || b == ']')) {
                break;
            }
            if (depth == 0) {
                ahead = read();
                if (ahead <= ' ' || ahead == ',' || ahead == ']') {
                    break;
                }
            }
        }
        byte[] bytes = text.toByteArray();
        isBytewise = Utf8.indexOfInvalidByte(bytes) >= 0 && Bytes.indexOf(bytes, KCAT_VALUE) >= 0 && allowsBytes;
        return isBytewise ? new String(bytes, StandardCharsets.ISO_8859_1) : Utf8.text(bytes);
    }

    /** Whether the last value has one character for each byte. */
    boolean isBytewise() {
        return isBytewise;
    }

    private void string() throws IOException {
        boolean isEscaped = false;
        while (true) {
            int b = read();
            if (b < 0 || b == '\n') {
                throw new IllegalArgumentException("a string is not closed");
            }
            add(b);
            if (b == '"' && !isEscaped) {
                return;
            }
            isEscaped = b == '\\' && !isEscaped;
        }
    }

    private void add(int b) {
        text.write(b);
        if (text.size() > LineInput.MAX_LINE_BYTES) {
            throw new IllegalArgumentException(
                    "the value is longer than " + NumberFormat.bytes(LineInput.MAX_LINE_BYTES));
        }
    }

    /** Valid JSON on one line: unchanged if it is, and otherwise without its white space. */
    static String oneLine(String json) {
        if (json.indexOf('\n') < 0) {
            return json;
        }
        StringBuilder compact = new StringBuilder();
        boolean isString = false;
        boolean isEscaped = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (isString || c > ' ') {
                compact.append(c);
            }
            isString ^= c == '"' && !isEscaped;
            isEscaped = c == '\\' && !isEscaped;
        }
        return compact.toString();
    }
}
