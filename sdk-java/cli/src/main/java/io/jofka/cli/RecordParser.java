package io.jofka.cli;

import io.jofka.sdk.ProducerRecord;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses lines into records. Keys must be UTF-8. Values are stored byte for byte, with a warning if they are
 * not text. Blank lines are skipped unless a line is just a value.
 */
final class RecordParser {
    private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private final String topic;

    private final byte @Nullable [] separator;

    private final Consumer<String> warnings;
    private boolean hasWarnedOfEncoding;
    private boolean hasQuotes;

    /** {@code separator} is between key and value; null if lines contain only values. */
    RecordParser(String topic, @Nullable String separator, Consumer<String> warnings) {
        this.topic = topic;

        this.separator = separator == null ? null : bytes(separator);

        this.warnings = warnings;
    }

    /** Tab and zero may be written as in a format of {@code consume}. */
    private static byte[] bytes(String separator) {
        if (separator.isEmpty()) {
            throw new IllegalArgumentException("the key separator must not be empty");
        }
        return separator.replace("\\t", "\t").replace("\\0", "\0").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Parses a line; returns null if it has no record.
     *
     * @param location names the line in warnings
     * @throws IllegalArgumentException if the line is invalid
     */
    @Nullable
    ProducerRecord<byte[], byte[]> record(byte[] line, Location location) {
        if (separator == null) {
            return toRecord(null, line, location);
        }
        // joined files have byte order marks in the middle
        byte[] text = Bytes.indexOf(line, BYTE_ORDER_MARK) == 0
                ? Bytes.part(line, BYTE_ORDER_MARK.length, line.length)
                : line;

        int at = Bytes.indexOf(text, separator);
        if (at < 0) {
            if (isBlank(text)) {
                return null;
            }
            throw new IllegalArgumentException(
                    "missing '" + new String(separator, StandardCharsets.UTF_8) + "' between key and value");
        }
        byte[] key = Utf8.text(Bytes.part(text, 0, at)).getBytes(StandardCharsets.UTF_8);
        int value = at + separator.length;
        if (!hasQuotes
                && ((at > 0 && text[0] == '"')
                        || (value < text.length && text[value] == '"' && text[text.length - 1] == '"'))) {
            hasQuotes = true;
            warnings.accept(location.text()
                    + " has quotes, which --key-separator keeps; -f csv with --key-field removes those of cells");
        }
        return toRecord(key, Bytes.part(text, at + separator.length, text.length), location);
    }

    /** Names the place of a line, only when needed. */
    interface Location {
        String text();
    }

    private ProducerRecord<byte[], byte[]> toRecord(byte @Nullable [] key, byte[] value, Location location) {
        if (!hasWarnedOfEncoding && Utf8.indexOfInvalidByte(value) >= 0) {
            hasWarnedOfEncoding = true;
            warnings.accept(location.text() + " is not UTF-8; values are stored unchanged, unless you add --encoding");
        }
        return new ProducerRecord<>(topic, key, value);
    }

    private static boolean isBlank(byte[] line) {
        for (byte b : line) {
            if (b < 0 || b > ' ') {
                return false;
            }
        }
        return true;
    }
}
