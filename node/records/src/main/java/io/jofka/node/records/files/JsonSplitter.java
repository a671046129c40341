package io.jofka.node.records.files;

import io.jofka.node.rest.data.json.JsonOut;
import java.io.IOException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a text into JSON values: those that follow each other, on one line or several, and the elements of arrays among
 * them. It finds only their ends and leaves out comments; the caller parses them.
 */
final class JsonSplitter {
    private static final String NOT_CLOSED = "The array is not closed; the file may be cut off.";

    private final FileText in;
    private final JsonOut text = new JsonOut(256);

    /** A byte that was read but belongs to what follows; 0 for none. */
    private int ahead;

    private long lines;
    private long line;
    private long wholeLines;
    private boolean isInArray;
    private boolean isFirst;
    private boolean isAtEnd;
    private int arrays;

    JsonSplitter(FileText in, long firstLine) {
        this.in = in;
        this.lines = firstLine;
    }

    /** The number of lines at the start of a text that end between two values, outside an array. Empty if it has an error. */
    static OptionalLong countWholeLines(FileText in) throws IOException {
        JsonSplitter values = new JsonSplitter(in, 0);
        try {
            byte[] value;
            do {
                value = values.next();
            } while (value != null && values.arrays == 0);
        } catch (InvalidFile invalid) {
            if (!values.isAtEnd) {
                return OptionalLong.empty();
            }
        }
        return OptionalLong.of(values.wholeLines);
    }

    /** The line at which the last value begins. */
    long line() {
        return line;
    }

    /** Whether the last value follows an array that has ended. */
    boolean followsArray() {
        return arrays > (isInArray ? 1 : 0);
    }

    /** Null at the end. */
    byte @Nullable [] next() throws IOException {
        in.endRecord();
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
            } else if (isFirst || b < 0) {
                isFirst = false;
                return value(b);
            } else {
                InvalidFile.throwIf(b != ',', "A comma is missing between two elements of the array.");
                b = nextVisible();
                if (b != ']') {
                    return value(b);
                }
                isInArray = false;
            }
        }
    }

    private int read() throws IOException {
        int b = ahead == 0 ? in.read() : ahead;
        lines += ahead == 0 && b == '\n' ? 1 : 0;
        isAtEnd = b < 0;
        ahead = 0;
        return b;
    }

    /** Outside strings. Of a comment or of a fence of Markdown, only the line feed is left. */
    private int readData() throws IOException {
        int first = read();
        if (first != '/' && first != '`') {
            return first;
        }
        int b = read();
        InvalidFile.throwIf(
                b != first || (first == '`' && read() != '`'),
                "JSON has no " + (char) first + " outside strings. A comment begins with //.");
        while (b >= 0 && b != '\n') {
            b = read();
        }
        return b;
    }

    /** Skips white space, and the byte order marks of files that were joined. */
    private int nextVisible() throws IOException {
        int b = readData();
        while ((b >= 0 && b <= ' ') || (b == 0xef && read() == 0xbb && read() == 0xbf)) {
            wholeLines = b == '\n' && arrays == 0 ? lines : wholeLines;
            b = readData();
        }
        line = lines;
        return b;
    }

    private byte[] value(int first) throws IOException {
        InvalidFile.throwIf(first < 0, NOT_CLOSED);
        InvalidFile.throwIf(first == ',' || first == ']', "There is a comma without a value after it or before it.");
        text.length(0);
        int depth = 0;
        int last = 0;
        for (int b = first; depth > 0 || (b > ' ' && b != ',' && b != ']'); b = readData()) {
            InvalidFile.throwIf(
                    b < 0 || (b == '{' && depth > 0 && "[,:".indexOf(last) < 0),
                    "The value is not closed, or lacks a comma.");
            text.raw((byte) b);
            depth += b == '{' || b == '[' ? 1 : b == '}' || b == ']' ? -1 : 0;
            last = b > ' ' ? b : last;
            if (b == '"') {
                string();
            }
            if (depth <= 0 && (b == '"' || b == '}' || b == ']')) {
                break;
            }
            if (depth == 0) {
                ahead = readData();
                if (ahead <= ' ' || ahead == ',' || ahead == ']') {
                    break;
                }
            }
        }
        return RawJson.bytes(text);
    }

    private void string() throws IOException {
        boolean isEscaped = false;
        while (true) {
            int b = read();
            InvalidFile.throwIf(b < 0 || b == '\n', "A string is not closed.");
            text.raw((byte) b);
            if (b == '"' && !isEscaped) {
                return;
            }
            isEscaped = b == '\\' && !isEscaped;
        }
    }
}
