package io.jofka.node.rest;

import io.jofka.api.fault.Fault;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Checks that the request address is valid UTF-8 before it is decoded. Decoders replace unreadable bytes with a
 * replacement character, which would merge two different keys into one.
 */
final class AddressValidator {
    private static final int HEX = 16;

    private AddressValidator() {}

    /** The problem with the address, or empty if it is valid. */
    static Optional<Problem> fault(String rawPath, String rawQuery) {
        int at = faultAt(rawPath);
        if (at >= 0) {
            String detail = "The path is not percent-encoded UTF-8 (at character " + at + ").";
            return Optional.of(Problem.of(Fault.MALFORMED_REQUEST, detail));
        }
        at = faultAt(rawQuery);
        if (at < 0) {
            return Optional.empty();
        }
        int from = rawQuery.lastIndexOf('&', at) + 1;
        int equals = rawQuery.indexOf('=', from);
        String name = Parameters.abbreviate(equals >= from && equals < at ? rawQuery.substring(from, equals) : "");
        String detail = name.isEmpty()
                ? "The query is not percent-encoded UTF-8 (at character " + at + ")."
                : "'" + name + "' is not percent-encoded UTF-8 (at character " + (at - equals - 1) + " of its value).";
        return Optional.of(Problem.of(Fault.INVALID_PARAMETER, detail).at("?" + name));
    }

    /** Index of the first invalid character, or -1. */
    private static int faultAt(String raw) {
        int first = raw.indexOf('%');
        if (first < 0) {
            return -1;
        }
        byte[] bytes = new byte[raw.length() - first];
        int[] positions = new int[bytes.length];
        int length = 0;
        for (int i = first; i < raw.length(); i++) {
            positions[length] = i;
            char next = raw.charAt(i);
            if (next == '%') {
                int high = i + 2 < raw.length() ? Character.digit(raw.charAt(i + 1), HEX) : -1;
                int low = i + 2 < raw.length() ? Character.digit(raw.charAt(i + 2), HEX) : -1;
                if (high < 0 || low < 0) {
                    return i;
                }
                bytes[length] = (byte) (high * HEX + low);
                i += 2;
            } else {
                bytes[length] = (byte) Math.min(next, Byte.MAX_VALUE);
            }
            length++;
        }
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, 0, length);
        boolean bad = decoder.decode(in, CharBuffer.allocate(length), true).isError();
        return bad ? positions[in.position()] : -1;
    }
}
