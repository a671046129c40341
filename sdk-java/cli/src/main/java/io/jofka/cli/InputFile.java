package io.jofka.cli;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A file or standard input of {@code produce}: unpacks gzip, converts text to UTF-8, and recognizes what is not text. */
final class InputFile implements Closeable {
    private static final int SAMPLE = 1 << 16;
    private static final String WHOLE = "store it as one record with --format whole";
    private static final String UNPACK = "unpack it first, or " + WHOLE;
    private static final String SHEET = "save a spreadsheet as CSV, unpack an archive, or " + WHOLE;
    /** How files begin, in ISO 8859-1, and what to do with them. */
    private static final Map<String, String> BINARY = Map.of(
            "PK\3\4", "is a zip archive or a spreadsheet: " + SHEET,
            "\u00d0\u00cf\21\u00e0", "is an Office document: " + SHEET,
            "(\u00b5/\u00fd", "is compressed with zstd: " + UNPACK,
            "BZh91AY", "is compressed with bzip2: " + UNPACK,
            "\u00fd7zXZ", "is compressed with xz: " + UNPACK,
            "\4\"M\30", "is compressed with lz4: " + UNPACK,
            "PAR1\25", "is a Parquet file: convert it to CSV or JSON",
            "Obj\1", "is an Avro file: convert it to CSV or JSON",
            "SQLite format 3\0", "is a database: export it as CSV or JSON",
            "%PDF-", "is a PDF document: " + WHOLE);

    private static final int TAR_MARK = 257;

    private final String name;
    private InputStream in;
    private long consumed;

    InputFile(String name, InputStream raw) {
        this.name = name;
        this.in = new BufferedInputStream(
                new FilterInputStream(raw) {
                    @Override
                    public int read(byte[] bytes, int from, int length) throws IOException {
                        int count = super.read(bytes, from, length);
                        consumed += Math.max(0, count);
                        return count;
                    }
                },
                SAMPLE);
    }

    String name() {
        return name;
    }

    InputStream stream() {
        return in;
    }

    /** Bytes of the file that have been read. */
    long consumed() {
        return consumed;
    }

    /** The next bytes, in ISO 8859-1. Waits for no more than have arrived, since a user may be typing. */
    String sample() throws IOException {
        in.mark(SAMPLE);
        byte[] bytes = new byte[SAMPLE];
        int count = Math.max(0, in.read(bytes));
        in.reset();
        return new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
    }

    /** From now on, the stream is unpacked, and in UTF-8 if it has a byte order mark or this encoding. */
    void decode(@Nullable Charset encoding) throws IOException {
        if (sample().startsWith("\37\u008b")) {
            in = new BufferedInputStream(new StrictGzip(in, SAMPLE), SAMPLE);
        }
        String start = sample();
        Charset charset = start.startsWith("\u00ff\u00fe") || start.startsWith("\u00fe\u00ff")
                ? StandardCharsets.UTF_16
                : encoding;
        if (start.startsWith("\u00ef\u00bb\u00bf")) {
            in.skipNBytes(3);
        } else if (charset != null) {
            in = new BufferedInputStream(
                    new Transcoded(new InputStreamReader(in, charset.newDecoder()), charset), SAMPLE);
        }
    }

    /** Throws if the content is of a known binary kind or, unless bytes are expected, does not look like text. */
    void requireText(boolean allowsBytes) throws IOException {
        String start = sample();
        for (Map.Entry<String, String> kind : BINARY.entrySet()) {
            if (start.startsWith(kind.getKey())) {
                throw new IOException("it " + kind.getValue());
            }
        }
        if (start.startsWith("ustar", TAR_MARK)) {
            throw new IOException("it is a tar archive: " + UNPACK);
        }
        if (start.matches("(?s)([^\0]\0){2}.*|(\0[^\0]){2}.*")) {
            throw new IOException("it is UTF-16 without a byte order mark: add --encoding "
                    + (start.charAt(0) == 0 ? "UTF-16BE" : "UTF-16LE"));
        }
        long controls = start.chars()
                .filter(c -> c < ' ' && "\t\n\r\f\33".indexOf(c) < 0)
                .count();
        if (!allowsBytes
                && controls > 1
                && controls * 50 > start.length()
                && Utf8.indexOfInvalidByte(start.getBytes(StandardCharsets.ISO_8859_1)) >= 0) {
            throw new IOException("it is binary: " + WHOLE + ", or cut it at line feeds with --format lines");
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** Text as UTF-8. */
    private static final class Transcoded extends InputStream {
        private final Reader text;
        private final Charset charset;
        private final char[] chars = new char[8_192];
        private ByteBuffer pending = ByteBuffer.allocate(0);

        Transcoded(Reader text, Charset charset) {
            this.text = text;
            this.charset = charset;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            if (!pending.hasRemaining() && !fill()) {
                return -1;
            }
            int count = Math.min(length, pending.remaining());
            pending.get(bytes, from, count);
            return count;
        }

        private boolean fill() throws IOException {
            try {
                int count = text.read(chars, 0, chars.length - 1);
                if (count > 0 && Character.isHighSurrogate(chars[count - 1])) {
                    chars[count++] = (char) text.read();
                }
                pending = StandardCharsets.UTF_8.encode(CharBuffer.wrap(chars, 0, Math.max(0, count)));
                return count > 0;
            } catch (CharacterCodingException e) {
                throw new IOException("it is not valid " + charset, e);
            }
        }

        @Override
        public void close() throws IOException {
            text.close();
        }
    }
}
