package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.json.Utf8;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** One record for each line, without its LF or CR LF. Keys must be UTF-8; values are taken byte for byte. */
final class LineRecords implements FileRecords {
    static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    private final FileText in;
    private final Notes notes;
    private final boolean skipsBlanks;
    private final boolean skipsComments;

    /** In ISO 8859-1; null if lines have only values. */
    private final @Nullable String separator;

    private long line;
    private boolean hasNotedEncoding;
    private boolean hasNotedQuotes;

    /** @param needsJson whether a blank line or a comment cannot be a value */
    LineRecords(FileText in, @Nullable String separator, boolean needsJson, long firstLine, Notes notes) {
        this.in = in;
        this.separator = separator == null ? null : new String(separator.getBytes(UTF_8), ISO_8859_1);
        this.skipsBlanks = needsJson || separator != null;
        this.skipsComments = needsJson && separator == null;
        this.line = firstLine - 1;
        this.notes = notes;
    }

    @Override
    public @Nullable FileRecord next() throws IOException {
        while (true) {
            line++;
            in.endRecord();
            String text = new String(in.readLine(), ISO_8859_1);
            if (text.isEmpty()) {
                return null;
            } else if (text.endsWith("\n")) {
                text = text.substring(0, text.length() - (text.endsWith("\r\n") ? 2 : 1));
            } else if (line == 1 && text.contains("\r")) {
                notes.doubt("It would be one line: it has carriage returns (CR) but no line feeds (LF).");
            }
            // joined files have byte order marks in the middle
            text = skipsBlanks && text.startsWith(BYTE_ORDER_MARK) ? text.substring(BYTE_ORDER_MARK.length()) : text;
            int at = separator == null ? -1 : text.indexOf(separator);
            if (separator != null && at >= 0) {
                return withKey(text.substring(0, at), text.substring(at + separator.length()));
            } else if (!(skipsBlanks && text.chars().allMatch(c -> c <= ' '))
                    && !(skipsComments && FileFormat.NO_DATA.matcher(text).matches())) {
                InvalidFile.throwIf(separator != null, "The separator between key and value is missing.");
                return record(null, text);
            }
        }
    }

    private FileRecord withKey(String key, String value) {
        if (!hasNotedQuotes && (key.startsWith("\"") || (value.startsWith("\"") && value.endsWith("\"")))) {
            hasNotedQuotes = true;
            notes.add(
                    "Line " + line + " has quotes, which are kept. CSV with a key column loses those of its cells.",
                    "format=csv");
        }
        notes.doubtIfRounded(key);
        return record(FileText.requireUtf8(key.getBytes(ISO_8859_1)), value);
    }

    private FileRecord record(byte @Nullable [] key, String text) {
        byte[] value = text.getBytes(ISO_8859_1);
        if (!hasNotedEncoding && !Utf8.isValid(value, 0, value.length)) {
            hasNotedEncoding = true;
            notes.add(
                    "Line " + line + " is not UTF-8; values are stored unchanged, unless the encoding is named.",
                    "encoding");
        }
        return new FileRecord(key, value, FileRecord.Kind.PLAIN);
    }

    @Override
    public long line() {
        return line;
    }
}
