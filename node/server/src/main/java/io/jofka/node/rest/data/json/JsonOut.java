package io.jofka.node.rest.data.json;

import io.jofka.api.json.Swar;
import io.jofka.api.json.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/**
 * Writes JSON as UTF-8 into one growing array. The caller writes the punctuation. Designed for responses with many
 * records, where each record may cost only a few copies and no objects. Not thread-safe.
 */
public final class JsonOut {
    private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    private static final int MAX_IDLE_BYTES = 16 << 10;

    private byte[] bytes;
    private int length;

    public JsonOut(int initialBytes) {
        bytes = new byte[Math.max(64, initialBytes)];
    }

    /** The underlying array. Its first {@link #length} bytes are valid until the next write. */
    public byte[] array() {
        return bytes;
    }

    public int length() {
        return length;
    }

    /** Truncates the output to an earlier length; 0 clears it. */
    public void length(int earlier) {
        length = earlier;
    }

    /** Frees the unused part of the array. */
    public void trim() {
        bytes = Arrays.copyOf(bytes, length);
    }

    /** For streams that are about to wait, of which there can be thousands. */
    public void trimIfLarge() {
        if (bytes.length > MAX_IDLE_BYTES) {
            trim();
        }
    }

    private void ensure(int more) {
        if (bytes.length - length < more) {
            int wanted =
                    Math.max(Math.addExact(length, more), (int) Math.min(Integer.MAX_VALUE - 8L, bytes.length * 2L));
            bytes = Arrays.copyOf(bytes, wanted);
        }
    }

    public JsonOut raw(byte b) {
        ensure(1);
        bytes[length++] = b;
        return this;
    }

    public JsonOut raw(char ascii) {
        return raw((byte) ascii);
    }

    /** Copies ASCII text unchanged. */
    @SuppressWarnings("deprecation") // the only method that copies Latin-1 text without an intermediate array
    public JsonOut ascii(String text) {
        int size = text.length();
        ensure(size);
        text.getBytes(0, size, bytes, length);
        length += size;
        return this;
    }

    public JsonOut raw(byte[] source, int from, int to) {
        int size = to - from;
        ensure(size);
        System.arraycopy(source, from, bytes, length, size);
        length += size;
        return this;
    }

    /** Copies validated JSON onto one line. Line breaks can only be white space there and are replaced by spaces. */
    public JsonOut oneLine(byte[] source, int from, int to) {
        int start = length;
        raw(source, from, to);
        for (int i = start; i < length; i++) {
            if (bytes[i] == '\n' || bytes[i] == '\r') {
                bytes[i] = ' ';
            }
        }
        return this;
    }

    public JsonOut number(long value) {
        ensure(20);
        if (value < 0) {
            return ascii(Long.toString(value));
        }
        int digits = digits(value);
        long rest = value;
        for (int at = length + digits - 1; at >= length; at--) {
            long tenth = rest / 10;
            bytes[at] = (byte) ('0' + (rest - tenth * 10));
            rest = tenth;
        }
        length += digits;
        return this;
    }

    private static int digits(long value) {
        int digits = 1;
        long power = 10;
        while (digits < 19 && value >= power) {
            power *= 10;
            digits++;
        }
        return digits;
    }

    /** Writes a string with quotes and escapes. Unpaired surrogates become question marks. */
    public JsonOut string(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        tryString(utf8, 0, utf8.length);
        return this;
    }

    /** Writes the bytes as a JSON string if they are valid UTF-8. Otherwise writes nothing and returns false. */
    public boolean tryString(byte[] source, int from, int to) {
        int start = length;
        ensure(to - from + 16);
        bytes[length++] = '"';
        int at = from;
        while (at < to) {
            if (to - at >= Long.BYTES) {
                ensure(to - at + 16);
                long word = Swar.get(source, at);
                long marks = Swar.special(word);
                // Writes all eight bytes; those from the first special byte on are overwritten.
                Swar.put(bytes, length, word);
                if (marks == 0) {
                    at += Long.BYTES;
                    length += Long.BYTES;
                    continue;
                }
                int plain = Swar.first(marks);
                at += plain;
                length += plain;
            }
            int size = character(source, at, to);
            if (size == 0) {
                length = start;
                return false;
            }
            at += size;
        }
        raw((byte) '"');
        return true;
    }

    private int character(byte[] source, int at, int to) {
        int b = source[at] & 0xff;
        if (b >= 0x80) {
            int size = Utf8.sequence(source, at, to);
            raw(source, at, at + size);
            return size;
        }
        ensure(6);
        switch (b) {
            case '"', '\\' -> escape(b);
            case '\n' -> escape('n');
            case '\r' -> escape('r');
            case '\t' -> escape('t');
            case '\b' -> escape('b');
            case '\f' -> escape('f');
            default -> {
                if (b < ' ') {
                    ascii("\\u00").raw(HEX[b >> 4]).raw(HEX[b & 15]);
                } else {
                    bytes[length++] = (byte) b;
                }
            }
        }
        return 1;
    }

    private void escape(int letter) {
        bytes[length++] = '\\';
        bytes[length++] = (byte) letter;
    }

    /** Writes the bytes as a JSON string in standard base64 with padding. */
    public JsonOut base64(byte[] source, int from, int to) {
        int size = to - from;
        int encoded = (size + 2) / 3 * 4;
        ensure(encoded + 2);
        bytes[length++] = '"';
        byte[] input = from == 0 && to == source.length ? source : Arrays.copyOfRange(source, from, to);
        byte[] text = Base64.getEncoder().encode(input);
        System.arraycopy(text, 0, bytes, length, text.length);
        length += text.length;
        bytes[length++] = '"';
        return this;
    }
}
