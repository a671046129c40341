package io.jofka.node.rest.data.exchange;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Encodes state that clients hold for the node as text for addresses and headers. The text is validated (format, CRC)
 * but not signed. The first byte is the kind of state, so that one kind is never mistaken for another.
 */
public final class TokenCodec {
    private static final int MAX_TEXT = 64 << 10;
    private static final int CRC_BYTES = 4;

    private TokenCodec() {}

    /** Encodes the content of the buffer, from its start to its position. */
    public static String encode(ByteBuffer written) {
        int length = written.position();
        byte[] bytes = new byte[length + CRC_BYTES];
        written.flip().get(bytes, 0, length);
        ByteBuffer.wrap(bytes).putInt(length, crc(bytes, length));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Whether the text is short enough for {@link #read}. */
    public static boolean fits(String text) {
        return text.length() <= MAX_TEXT;
    }

    /**
     * Decodes a text of this kind. Returns empty if it is of another kind or damaged, or if {@code reader} throws
     * {@link IllegalArgumentException}.
     */
    public static <T> Optional<T> read(String text, byte kind, Function<ByteBuffer, T> reader) {
        if (text.isEmpty() || !fits(text)) {
            return Optional.empty();
        }
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            ByteBuffer in = ByteBuffer.wrap(bytes);
            int end = bytes.length - CRC_BYTES;
            if (end < 1 || in.getInt(end) != crc(bytes, end) || in.get() != kind) {
                return Optional.empty();
            }
            in.limit(end);
            T value = reader.apply(in);
            return in.hasRemaining() ? Optional.empty() : Optional.of(value);
        } catch (IllegalArgumentException | BufferUnderflowException notOurs) {
            return Optional.empty();
        }
    }

    private static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    /** Writes a non-negative number in one to nine bytes. */
    public static void putVarlong(ByteBuffer out, long value) {
        long rest = value;
        while (rest >= 0x80) {
            out.put((byte) ((rest & 0x7f) | 0x80));
            rest >>>= 7;
        }
        out.put((byte) rest);
    }

    public static long readVarlong(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            byte group = in.get();
            value |= (long) (group & 0x7f) << shift;
            if (group >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("not a valid number");
    }

    public static int readVarint(ByteBuffer in) {
        long value = readVarlong(in);
        if (value > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("not a valid count");
        }
        return (int) value;
    }
}
