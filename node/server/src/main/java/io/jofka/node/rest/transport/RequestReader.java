package io.jofka.node.rest.transport;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.LazyString;
import io.helidon.http.DirectHandler.EventType;
import io.helidon.http.RequestException;
import io.helidon.http.Status;
import io.helidon.webserver.http.DirectTransportRequest;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Handles input that the web server's HTTP/1.1 parser does not support: HTTP/1.0, empty lines before a request, chunk
 * extensions and trailers, and non-ASCII text. It also ends the connection when no further request may be read. It
 * relies on the parser's order of calls: {@link #findNewLine} and {@link #readBytes} for the request line, {@link
 * #startsWithNewLine} before each header and after the last one, and {@link #readLine} for the lines between chunks.
 * Used by one thread at a time.
 */
@SuppressWarnings("removal") // the only way to extend the web server's reader
final class RequestReader extends DataReader {
    private static final byte[] HTTP_1_0 = " HTTP/1.0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HEAD = "HEAD ".getBytes(StandardCharsets.US_ASCII);
    private static final int HEX = 16;
    private static final int MAX_SIZE_DIGITS = 8;
    private static final int MAX_EMPTY_LINES = 8;
    private static final int MAX_CHUNK_LINE_BYTES = 4 << 10;

    private final HttpExchange exchange;
    private final HeadLimits limits;
    private int headerBytes;
    private boolean atCursor;
    private boolean holdsPermit;
    private boolean inHead;
    private boolean atRequestLine;
    private boolean atTrailers;
    private boolean isBroken;

    RequestReader(Supplier<byte[]> source, HttpExchange exchange, HeadLimits limits) {
        super(source);
        this.exchange = exchange;
        this.limits = limits;
    }

    @Override
    public int findNewLine(int max) {
        if (!inHead) {
            if (isBroken || exchange.isLast()) {
                throw new InsufficientDataAvailableException();
            }
            for (int i = 0; i < MAX_EMPTY_LINES && super.startsWithNewLine(); i++) {
                skip(2);
            }
            inHead = true;
            atRequestLine = true;
            headerBytes = limits.headerBytes();
            return requestLine(max);
        }
        int room = Math.min(max, headerBytes);
        int length = room > 0 ? super.findNewLine(room) : room;
        boolean cursor = atCursor;
        atCursor = false;
        if (length < room) {
            headerBytes -= length + 2;
            return length;
        }
        return cursor && acquirePermit() ? super.findNewLine(max) : max;
    }

    private int requestLine(int max) {
        int room = Math.min(max, limits.lineBytes());
        int length = super.findNewLine(room);
        if (length < room) {
            return length;
        }
        length = acquirePermit() ? super.findNewLine(max) : max;
        boolean cursor = length < max
                && getBuffer(length)
                        .readString(length, StandardCharsets.ISO_8859_1)
                        .contains("cursor=");
        if (!cursor) {
            throw addressTooLong(room);
        }
        return length;
    }

    /** Has the start of the address, which selects the format of the error. */
    private RequestException addressTooLong(int bufferedBytes) {
        byte[] start = new byte[bufferedBytes];
        getBuffer(bufferedBytes).read(start);
        String line = new String(ascii(start), StandardCharsets.US_ASCII);
        return RequestException.builder()
                .type(EventType.BAD_REQUEST)
                .status(Status.REQUEST_URI_TOO_LONG_414)
                .request(DirectTransportRequest.create("", "", line.substring(line.indexOf(' ') + 1)))
                .message("The request line is too long.")
                .build();
    }

    private boolean acquirePermit() {
        holdsPermit = holdsPermit || limits.cursors().tryAcquire();
        return holdsPermit;
    }

    /** Releases the permit for a long cursor, if held. Called again at the end of the connection. */
    void releasePermit() {
        if (holdsPermit) {
            holdsPermit = false;
            limits.cursors().release();
        }
    }

    /** Finds the end of a header name. */
    @Override
    public int findOrNewLine(byte end, int max) {
        int room = Math.min(max, Math.max(0, headerBytes));
        int length = super.findOrNewLine(end, room);
        return length == room ? max : length;
    }

    @Override
    public String readAsciiString(int length) {
        String text = super.readAsciiString(length);
        if (inHead) {
            headerBytes -= length + 2;
            atCursor = text.equalsIgnoreCase("Last-Event-ID");
        }
        return text;
    }

    @Override
    public boolean startsWithNewLine() {
        boolean end = super.startsWithNewLine();
        if (end) {
            inHead = false;
            releasePermit();
        }
        return end;
    }

    @Override
    public byte[] readBytes(int length) {
        byte[] bytes = super.readBytes(length);
        if (!atRequestLine) {
            return bytes;
        }
        atRequestLine = false;
        boolean old = endsWith(bytes, HTTP_1_0);
        if (old) {
            bytes[bytes.length - 1] = '1';
        }
        exchange.begin(old, Arrays.equals(bytes, 0, Math.min(HEAD.length, bytes.length), HEAD, 0, HEAD.length));
        return ascii(bytes);
    }

    private static boolean endsWith(byte[] bytes, byte[] end) {
        int from = bytes.length - end.length;
        return from >= 0 && Arrays.equals(bytes, from, bytes.length, end, 0, end.length);
    }

    /** Percent-encodes non-ASCII bytes, so that addresses typed without encoding are accepted. */
    private static byte[] ascii(byte[] bytes) {
        int others = 0;
        for (byte one : bytes) {
            others += one < 0 ? 1 : 0;
        }
        if (others == 0) {
            return bytes;
        }
        byte[] encoded = new byte[bytes.length + 2 * others];
        int at = 0;
        for (byte one : bytes) {
            if (one < 0) {
                encoded[at++] = '%';
                encoded[at++] = (byte) Character.toUpperCase(Character.forDigit((one >> 4) & 0xf, HEX));
                encoded[at++] = (byte) Character.toUpperCase(Character.forDigit(one & 0xf, HEX));
            } else {
                encoded[at++] = one;
            }
        }
        return encoded;
    }

    /** Header values keep their bytes, one per character; code that needs text decodes them. */
    @Override
    public LazyString readLazyString(Charset charset, int length) {
        return super.readLazyString(StandardCharsets.ISO_8859_1, length);
    }

    /** The size of a chunk without extensions, or the end of the last chunk without trailers. */
    @Override
    public String readLine() {
        if (atTrailers) {
            atTrailers = false;
            int left = limits.headerBytes();
            while (left > 0) {
                String trailer = line(left);
                if (trailer.isEmpty()) {
                    return trailer;
                }
                left -= trailer.length() + 2;
            }
            throw broken("The trailers of the body are longer than " + limits.headerBytes() + " bytes.");
        }
        String line = line(MAX_CHUNK_LINE_BYTES);
        int extension = line.indexOf(';');
        String size = extension < 0 ? line : line.substring(0, extension).stripTrailing();
        atTrailers = isZero(size);
        return size;
    }

    private boolean isZero(String size) {
        boolean zero = true;
        boolean number = !size.isEmpty() && size.length() <= MAX_SIZE_DIGITS;
        for (int i = 0; i < size.length() && number; i++) {
            number = Character.digit(size.charAt(i), HEX) >= 0;
            zero &= size.charAt(i) == '0';
        }
        if (!number) {
            throw broken("The size of a chunk is not a hexadecimal number of 32 bits.");
        }
        return zero;
    }

    private String line(int max) {
        if (isBroken) {
            throw broken("The rest of the body cannot be read.");
        }
        try {
            int length = super.findNewLine(max);
            if (length == max) {
                throw broken("A line between the chunks of the body is longer than " + max + " bytes.");
            }
            String line = length == 0 ? "" : readAsciiString(length);
            skip(2);
            return line;
        } catch (IncorrectNewLineException e) {
            throw broken("A line between the chunks of the body does not end with CR LF.");
        }
    }

    /** The end of the body can no longer be found, so nothing more is read from the connection. */
    private RequestException broken(String message) {
        isBroken = true;
        return RequestException.builder()
                .type(EventType.BAD_REQUEST)
                .status(Status.BAD_REQUEST_400)
                .setKeepAlive(false)
                .message(message)
                .build();
    }
}
