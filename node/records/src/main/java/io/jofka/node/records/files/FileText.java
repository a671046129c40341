package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.TextFiles;
import io.jofka.api.json.Utf8;
import io.jofka.node.rest.data.exchange.StrictGzip;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Map;
import java.util.function.LongConsumer;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;

/** The text of a file: unpacks gzip, converts to UTF-8, and recognizes what is no text. Not thread-safe. */
final class FileText extends InputStream {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final String WHOLE = "store it as one record.";
    private static final String AS_WHOLE = "format=whole";
    private static final String UNPACK = "unpack it first, or " + WHOLE;
    private static final String CONVERT = "convert it to CSV or JSON, or " + WHOLE;
    private static final String SHEET = "save a spreadsheet as CSV, unpack an archive, or " + WHOLE;

    /** How files begin, in ISO 8859-1, and what to do with them. */
    private static final Map<String, String> BINARY = Map.of(
            "PK\3\4", "a zip archive or a spreadsheet: " + SHEET,
            "\u00d0\u00cf\21\u00e0", "an Office document: " + SHEET,
            "(\u00b5/\u00fd", "compressed with zstd: " + UNPACK,
            "BZh91AY", "compressed with bzip2: " + UNPACK,
            "\u00fd7zXZ", "compressed with xz: " + UNPACK,
            "\4\"M\30", "compressed with lz4: " + UNPACK,
            "PAR1\25", "a Parquet file: " + CONVERT,
            "Obj\1", "an Avro file: " + CONVERT,
            "SQLite format 3\0", "a database: " + CONVERT,
            "%PDF-", "a PDF document: " + WHOLE);

    private static final int TAR_MARK = 257;

    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final LongConsumer onGrowth;
    private InputStream in;
    private @Nullable Charset charset;
    private int at;
    private int end;
    private long recordBytes;

    /** @param onGrowth is told how many bytes the current record has so far, and throws if they are too many */
    FileText(InputStream raw, LongConsumer onGrowth) throws IOException {
        this.in = raw;
        this.onGrowth = onGrowth;
        var _ = fill();
    }

    /** The first bytes, in ISO 8859-1. Call it before reading. */
    String sample() {
        return new String(buffer, at, end - at, ISO_8859_1);
    }

    /**
     * From now on, the text is unpacked, and in UTF-8 if it has a byte order mark or this encoding.
     *
     * @param isStart false for a later part of a stream, whose first bytes say nothing
     */
    void decode(@Nullable Charset encoding, boolean isStart) throws IOException {
        if (isStart && sample().startsWith("\37\u008b")) {
            restart(new StrictGzip(rest(), BUFFER_BYTES));
        }
        charset = encoding;
        InputStream text = rest();
        if (isStart) {
            BOMInputStream marked = TextFiles.withoutMark(text);
            // UTF-8 is checked with each record, whose line the error can name
            charset = marked.hasBOM(ByteOrderMark.UTF_8)
                    ? null
                    : marked.hasBOM() ? Charset.forName(marked.getBOMCharsetName()) : encoding;
            text = marked;
        }
        restart(
                charset == null
                        ? text
                        : ReaderInputStream.builder()
                                .setReader(new InputStreamReader(text, charset.newDecoder()))
                                .setCharset(UTF_8)
                                .get());
    }

    private InputStream rest() {
        return new SequenceInputStream(new ByteArrayInputStream(Arrays.copyOfRange(buffer, at, end)), in);
    }

    private void restart(InputStream decoded) throws IOException {
        in = decoded;
        endRecord();
        var _ = fill();
    }

    /** Throws if the content is of a known binary kind or, unless bytes are expected, does not look like text. */
    void requireText(boolean allowsBytes) {
        String start = sample();
        BINARY.forEach((mark, advice) -> InvalidFile.throwIf(start.startsWith(mark), "It is " + advice, AS_WHOLE));
        InvalidFile.throwIf(
                start.startsWith("ustar\0", TAR_MARK) || start.startsWith("ustar  \0", TAR_MARK),
                "It is a tar archive: " + UNPACK,
                AS_WHOLE);
        if (start.matches("(?s)([^\0]\0){2}.*|(\0[^\0]){2}.*")) {
            throw new InvalidFile(
                    "It is UTF-16 without a byte order mark, so its encoding must be named.",
                    start.charAt(0) == 0 ? "encoding=UTF-16BE" : "encoding=UTF-16LE");
        }
        long controls = start.chars()
                .filter(c -> c < ' ' && "\t\n\r\f\33".indexOf(c) < 0)
                .count();
        InvalidFile.throwIf(
                !allowsBytes
                        && controls > 1
                        && controls * 50 > start.length()
                        && !Utf8.isValid(buffer, 0, end < buffer.length ? end : Utf8.wholeCharacters(buffer, 0, end)),
                "It is binary: cut it at line feeds, or " + WHOLE,
                "format=lines",
                AS_WHOLE);
    }

    /** Says that the reader no longer holds what it has read. */
    void endRecord() {
        recordBytes = 0;
    }

    private boolean fill() throws IOException {
        at = 0;
        end = 0;
        try {
            end = in.readNBytes(buffer, 0, buffer.length);
        } catch (CharacterCodingException e) {
            throw new InvalidFile("It is not valid " + charset + ".");
        }
        recordBytes += end;
        onGrowth.accept(recordBytes);
        return end > 0;
    }

    @Override
    public int read() throws IOException {
        return at < end || fill() ? buffer[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (at == end && !fill()) {
            return -1;
        }
        int count = Math.min(length, end - at);
        System.arraycopy(buffer, at, bytes, from, count);
        at += count;
        return count;
    }

    /** The bytes up to the next line feed, including it; none at the end. */
    byte[] readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream(0);
        for (boolean isComplete = false; !isComplete && (at < end || fill()); ) {
            int from = at;
            while (at < end && !isComplete) {
                isComplete = buffer[at++] == '\n';
            }
            line.write(buffer, from, at - from);
        }
        return line.toByteArray();
    }

    /** Throws unless the bytes are UTF-8, which those of an old code page rarely are. */
    static byte[] requireUtf8(byte[] bytes) {
        if (!Utf8.isValid(bytes, 0, bytes.length)) {
            int wrong = Utf8.faultAt(bytes, 0, bytes.length);
            throw new InvalidFile(
                    "Byte %d (0x%02x) is not UTF-8. Name the encoding; spreadsheets often save windows-1252."
                            .formatted(wrong + 1, bytes[wrong]),
                    "encoding=windows-1252");
        }
        return bytes;
    }
}
