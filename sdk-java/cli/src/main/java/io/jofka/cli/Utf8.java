package io.jofka.cli;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/** Decodes UTF-8 strictly. */
final class Utf8 {
    private Utf8() {}

    /** Returns the position of the first invalid byte; -1 if there is none. */
    static int indexOfInvalidByte(byte[] bytes) {
        if (isAscii(bytes)) {
            return -1;
        }
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(Math.min(8192, bytes.length + 1));
        while (true) {
            var result = decoder.decode(in, out, true);
            if (result.isError()) {
                return in.position();
            }
            if (result.isUnderflow()) {
                return -1;
            }
            out.clear();
        }
    }

    private static boolean isAscii(byte[] bytes) {
        int all = 0;
        for (byte b : bytes) {
            all |= b;
        }
        return all >= 0;
    }

    /** @throws IllegalArgumentException if the bytes are not UTF-8, for example because they use an old code page */
    static String text(byte[] bytes) {
        int wrong = indexOfInvalidByte(bytes);
        if (wrong >= 0) {
            throw new IllegalArgumentException(String.format(
                    "byte %,d (0x%02x) is not UTF-8. Name the encoding, for example with --encoding windows-1252",
                    wrong + 1, bytes[wrong]));
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
