package io.jofka.node.rest.data.exchange;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.Utf8;
import io.jofka.node.rest.ProblemException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Decodes text in request headers. HTTP defines no character encoding for header values. This node requires UTF-8 and
 * rejects anything else with the position of the invalid byte.
 */
public final class HeaderText {
    private static final int HEX = 16;

    private HeaderText() {}

    /** The value as the bytes that the client sent. */
    public static ByteBuffer utf8(String name, String value) {
        byte[] bytes = bytes(name, value);
        return ByteBuffer.wrap(checked(name, bytes, bytes.length));
    }

    /**
     * The value of a CloudEvents attribute: unquoted if it is a quoted string, then percent-decoded once (HTTP binding
     * 3.1.3.2).
     */
    public static ByteBuffer attribute(String name, String value) {
        byte[] bytes = bytes(name, unquoted(value));
        int length = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '%') {
                int high = i + 2 < bytes.length ? Character.digit(bytes[i + 1], HEX) : -1;
                int low = i + 2 < bytes.length ? Character.digit(bytes[i + 2], HEX) : -1;
                if (high < 0 || low < 0) {
                    throw bad(name, "is not percent-encoded", i);
                }
                bytes[length++] = (byte) (high * HEX + low);
                i += 2;
            } else {
                bytes[length++] = bytes[i];
            }
        }
        return ByteBuffer.wrap(checked(name, bytes, length), 0, length);
    }

    /** The content of a quoted string (RFC 9110 5.6.4); any other value is returned unchanged. */
    public static String unquoted(String value) {
        int last = value.length() - 1;
        if (last < 1 || value.charAt(0) != '"' || value.charAt(last) != '"') {
            return value;
        }
        StringBuilder text = new StringBuilder(last);
        for (int i = 1; i < last; i++) {
            if (value.charAt(i) == '\\' && i + 1 < last) {
                i++;
            }
            text.append(value.charAt(i));
        }
        return text.toString();
    }

    /** The listener returns each byte as one character. Over HTTP/2, non-ASCII bytes are already lost. */
    private static byte[] bytes(String name, String value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) > 0xff) {
                throw bad(name, "is not ASCII, which HTTP/2 requires here", i);
            }
        }
        return value.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] checked(String name, byte[] bytes, int length) {
        int fault = Utf8.faultAt(bytes, 0, length);
        if (fault >= 0) {
            throw bad(name, "is not valid UTF-8", fault);
        }
        return bytes;
    }

    private static ProblemException bad(String name, String what, int at) {
        return new ProblemException(Fault.INVALID_RECORD, "Header " + name + " " + what + " (at byte " + at + ").");
    }
}
