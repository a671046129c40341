package io.jofka.node.proxy.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Rewrites JSON as the serializer of a REST Proxy writes it, so that equal keys have equal bytes however a client formats them. That is
 * without white space, and with escapes only for quotes, backslashes, control characters and characters beyond U+FFFF. Numbers in values stay
 * as they are, since parsing them could lose digits.
 */
final class CompactJson {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final String LETTERS = "\"\\bfnrt";
    private static final String CHARACTERS = "\"\\\b\f\n\r\t";
    private static final Pattern REAL = Pattern.compile("[.eE]");
    private static final int UNICODE_ESCAPE_BYTES = 6;

    private CompactJson() {}

    /** Returns a view of the array if nothing changes. The range must be one valid JSON value. */
    static ByteBuffer of(byte[] bytes, int from, int to) {
        JsonOut out = null;
        boolean inString = false;
        int copied = from;
        int at = from;
        while (at < to) {
            byte next = bytes[at];
            if (inString ? next != '\\' && (next & 0xf8) != 0xf0 : next > ' ') {
                inString ^= next == '"';
                at++;
            } else {
                out = out == null ? new JsonOut(to - from) : out;
                out.raw(bytes, copied, at);
                at = inString ? rewrite(bytes, at, out) : at + 1;
                copied = at;
            }
        }
        if (out == null) {
            return ByteBuffer.wrap(bytes, from, to - from);
        }
        out.raw(bytes, copied, to);
        return ByteBuffer.wrap(out.array(), 0, out.length());
    }

    /** Like {@link #of}. A REST Proxy reads a number with a fraction or an exponent as a double, whose text decides the partition. */
    @SuppressWarnings("ByteBufferBackingArray") // of() wraps whole arrays
    static ByteBuffer ofKey(byte[] bytes, int from, int to) {
        ByteBuffer compact = of(bytes, from, to);
        byte[] json = compact.array();
        JsonOut out = new JsonOut(compact.remaining());
        for (int at = compact.position(); at < compact.limit(); ) {
            if (json[at] != '"' && json[at] != '-' && !Character.isDigit(json[at])) {
                out.raw((char) json[at++]);
                continue;
            }
            JsonScanner tokens = new JsonScanner(json, at, compact.limit(), 0);
            tokens.allowUnpairedSurrogates();
            tokens.value();
            String number = json[at] == '"' ? "" : new String(json, at, tokens.tokenLength(), UTF_8);
            if (REAL.matcher(number).find() && Double.isFinite(Double.parseDouble(number))) {
                out.ascii(Double.toString(Double.parseDouble(number)));
            } else {
                out.raw(json, at, tokens.tokenEnd());
            }
            at = tokens.tokenEnd();
        }
        return ByteBuffer.wrap(out.array(), 0, out.length());
    }

    /** Writes an escape or a character of four bytes. Returns the index after it. */
    private static int rewrite(byte[] bytes, int at, JsonOut out) {
        if (bytes[at] != '\\') {
            new String(bytes, at, 4, UTF_8).chars().forEach(unit -> write((char) unit, out));
            return at + 4;
        }
        byte letter = bytes[at + 1];
        if (letter == 'u') {
            write((char) JsonText.hex4(bytes, at + 2), out);
            return at + UNICODE_ESCAPE_BYTES;
        }
        write(letter == '/' ? '/' : CHARACTERS.charAt(LETTERS.indexOf(letter)), out);
        return at + 2;
    }

    private static void write(char unit, JsonOut out) {
        int index = CHARACTERS.indexOf(unit);
        if (index >= 0) {
            out.raw('\\').raw(LETTERS.charAt(index));
        } else if (unit < ' ' || Character.isSurrogate(unit)) {
            out.raw('\\').raw('u').ascii(HEX.toHexDigits(unit));
        } else {
            byte[] utf8 = String.valueOf(unit).getBytes(UTF_8);
            out.raw(utf8, 0, utf8.length);
        }
    }
}
