package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.jofka.api.json.Utf8;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Arrays;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a text into JSON values: those that follow each other, on one line or several, or the elements of arrays.
 * The parser reads one character for each byte, so its offsets are those of bytes, and a value keeps its bytes.
 */
final class JsonSplitter {
    private final FileText in;
    private final JsonParser parser;
    private final boolean splitsArrays;

    /** What the parser has read, from the offset {@link #heldFrom} on. */
    private final StringBuilder held = new StringBuilder();

    private long heldFrom;
    private long taken;
    private long lines;
    private long line;
    private long wholeLines;
    private boolean isAtEnd;
    private boolean followsArray;
    private boolean hasArray;

    JsonSplitter(FileText in, long firstLine, boolean splitsArrays) throws IOException {
        this.splitsArrays = splitsArrays;
        this.in = in;
        this.lines = firstLine;
        this.parser = RawJson.LENIENT.createParser(new Source());
    }

    /** The number of lines at the start of a text that end between two values, outside an array. Empty if it has an error. */
    static OptionalLong countWholeLines(FileText in, boolean splitsArrays) throws IOException {
        JsonSplitter values = new JsonSplitter(in, 0, splitsArrays);
        try {
            byte[] value;
            do {
                value = values.next();
            } while (value != null && !values.hasArray);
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
        return followsArray;
    }

    /** The next value as it is written, with its comments and trailing commas. Null at the end. */
    byte @Nullable [] next() throws IOException {
        in.endRecord();
        JsonToken first = nextToken();
        while (first == JsonToken.END_ARRAY
                || (splitsArrays
                        && first == JsonToken.START_ARRAY
                        && parser.getParsingContext().getNestingDepth() == 1)) {
            hasArray = true;
            followsArray |= first == JsonToken.END_ARRAY;
            first = nextToken();
        }
        if (first == null) {
            return null;
        }
        try {
            parser.skipChildren().finishToken();
        } catch (JsonProcessingException invalid) {
            InvalidFile.throwIf(isAtEnd, "The value is not closed; the file may be cut off.");
            // the scanner says what is wrong
            throw new InvalidFile("Invalid JSON: " + RawJson.quote(RawJson.value(rest())));
        }
        // the parser reads past a number
        return take(
                first.isNumeric()
                        ? taken + parser.getTextLength()
                        : parser.currentLocation().getCharOffset());
    }

    /** Outside the values. */
    private @Nullable JsonToken nextToken() throws IOException {
        JsonToken token;
        try {
            token = parser.nextToken();
        } catch (JsonProcessingException invalid) {
            skipTo(invalid.getLocation() == null ? taken : invalid.getLocation().getCharOffset());
            throw new InvalidFile(
                    parser.getParsingContext().inRoot()
                            ? "Invalid JSON: expected a value, such as an object in braces or a string in double quotes. Outside an array, values have no commas between them."
                            : isAtEnd
                                    ? "The array is not closed; the file may be cut off."
                                    : "Invalid JSON: expected a value, with one comma between two elements of the array.",
                    parser.getParsingContext().inRoot() ? new String[] {"format=lines"} : new String[0]);
        }
        long linesBefore = lines;
        skipTo(
                token == null
                        ? heldFrom + held.length()
                        : parser.currentTokenLocation().getCharOffset());
        wholeLines = lines > linesBefore && !hasArray ? lines : wholeLines;
        return token;
    }

    private void skipTo(long offset) {
        for (; taken < offset; taken++) {
            lines += held.charAt((int) (taken - heldFrom)) == '\n' ? 1 : 0;
        }
        line = lines;
    }

    private byte[] take(long end) {
        String text = held.substring((int) (taken - heldFrom), (int) (end - heldFrom));
        for (int at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) {
            lines++;
        }
        taken = end;
        return text.getBytes(ISO_8859_1);
    }

    private byte[] rest() {
        byte[] rest = take(heldFrom + held.length());
        return Arrays.copyOf(rest, Utf8.wholeCharacters(rest, 0, rest.length));
    }

    /** Holds what it reads. No string spans lines, so up to the first quote of a line it can replace what the parser does not know. */
    private final class Source extends InputStreamReader {
        private boolean followsQuote;
        private char previous;

        Source() {
            super(in, ISO_8859_1);
        }

        @Override
        public int read(char[] chars, int from, int length) throws IOException {
            int half = from + length - length / 2;
            int count = super.read(chars, half, length / 2);
            int end = from;
            for (int at = half; at < half + count; at++) {
                char c = chars[at];
                if (followsQuote ? c == '\n' : c == '"') {
                    followsQuote = !followsQuote;
                } else if (!followsQuote && c != ' ') {
                    if (c == '/' && Character.isDigit(end > from ? chars[end - 1] : previous)) {
                        // a number at the top needs a space before a comment
                        chars[end++] = ' ';
                    }
                    c = replacement(c);
                }
                chars[end++] = c;
            }
            isAtEnd = count < 0;
            previous = isAtEnd ? previous : chars[end - 1];
            held.delete(0, (int) (taken - heldFrom)).append(chars, from, end - from);
            heldFrom = taken;
            return isAtEnd ? -1 : end - from;
        }

        /** The fence of Markdown becomes a comment. Control characters and the byte order marks of joined files become spaces. */
        private static char replacement(char c) {
            boolean isBlank = c < ' '
                    ? c != '\t' && c != '\n' && c != '\r'
                    : c > '~' && LineRecords.BYTE_ORDER_MARK.indexOf(c) >= 0;
            return c == '`' ? '/' : isBlank ? ' ' : c;
        }
    }
}
