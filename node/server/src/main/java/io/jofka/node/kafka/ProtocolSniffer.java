package io.jofka.node.kafka;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** Recognises clients that speak another protocol than the listener. */
final class ProtocolSniffer {
    private static final Set<String> HTTP =
            Set.of("GET ", "POST", "PUT ", "HEAD", "DELE", "OPTI", "PATC", "TRAC", "CONN", "PRI ");

    private static final byte HANDSHAKE = 0x16;

    private ProtocolSniffer() {}

    /** Whether the bytes, at least one, can be a TLS handshake. */
    static boolean isTls(ByteBuffer bytes) {
        return bytes.get(bytes.position()) == HANDSHAKE;
    }

    /** What a client sent to a listener that expects TLS. */
    static String describePlain(ByteBuffer bytes) {
        return isHttp(bytes, bytes.position(), bytes.limit())
                ? "received HTTP; the REST API listens on another port"
                : "received plain text; this listener requires TLS (security.protocol=SSL or SASL_SSL)";
    }

    /** What a client sent whose first length field is invalid. */
    static String describe(int length, ByteBuffer bytes, int start, int end) {
        if (isHttp(bytes, start, end)) {
            return "received HTTP; the REST API listens on another port";
        }
        if (end - start >= 2 && bytes.get(start) == HANDSHAKE && bytes.get(start + 1) == 3) {
            return "received a TLS handshake; this listener does not support TLS";
        }
        return "request length " + length + " is out of range";
    }

    private static boolean isHttp(ByteBuffer bytes, int start, int end) {
        byte[] first = new byte[Math.min(4, end - start)];
        bytes.get(start, first);
        return HTTP.contains(new String(first, StandardCharsets.ISO_8859_1));
    }
}
