package io.jofka.sdk.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A connection to a node, with one HTTP/1.1 exchange at a time. Not thread-safe, except for {@code close}. */
final class Connection implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 << 10;
    /** How a server with TLS begins its answer to a request in plain text. */
    private static final String TLS_ALERT = "\u0015\u0003";

    private static final int MAX_HEAD_BYTES = 64 << 10;
    private static final int MAX_BODY_BYTES = 512 << 20;

    private final Socket socket;
    private final Socket rawSocket;
    private final InputStream in;
    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int from;
    private int to;
    private long idleSince;
    private boolean isReusable = true;
    private boolean isRejected;
    private volatile Runnable onClose = () -> {};

    /** {@code wire} is the socket underneath TLS, or {@code socket} itself. */
    Connection(Socket socket, Socket wire) throws IOException {
        this.socket = socket;
        this.rawSocket = wire;
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
    }

    /** Status and headers of a response. */
    record Head(int status, Map<String, String> headers) {
        Optional<String> header(String name) {
            return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
        }

        boolean isChunked() {
            return header("transfer-encoding").orElse("").equalsIgnoreCase("chunked");
        }
    }

    /** Sends head and body, in one packet if they are small. */
    void send(byte[] head, ByteBuffer body) throws IOException {
        int size = body.remaining();
        if (head.length + size <= BUFFER_BYTES) {
            byte[] all = new byte[head.length + size];
            System.arraycopy(head, 0, all, 0, head.length);
            body.get(body.position(), all, head.length, size);
            out.write(all);
        } else {
            out.write(head);
            out.write(body.array(), body.arrayOffset() + body.position(), size);
        }
        out.flush();
    }

    /** Sends a large body after its head. A node that rejects it closes the connection, and its response says why. */
    void send(HttpRequest.Upload body) throws IOException {
        socket.setKeepAlive(true);
        try {
            body.writeTo(out);
            out.flush();
        } catch (SocketException closedByNode) {
            isRejected = true;
        }
    }

    /** Reads status and headers. Skips interim responses. Waits until they arrive or the connection is closed. */
    Head head() throws IOException {
        socket.setSoTimeout(0);
        while (true) {
            String first = line(MAX_HEAD_BYTES);
            if (first.startsWith(TLS_ALERT)) {
                throw new NotSent("the node uses TLS; use an address with https://");
            }
            String[] status = first.split(" ", 3);
            if (status.length < 2 || !status[0].startsWith("HTTP/1.") || !status[1].matches("[1-5][0-9][0-9]")) {
                throw new IOException("not an HTTP/1.1 response");
            }
            Map<String, String> headers = headers();
            if (!status[1].startsWith("1")) {
                isReusable = status[0].equals("HTTP/1.1")
                        && !headers.getOrDefault("connection", "").equalsIgnoreCase("close");
                return new Head(Integer.parseInt(status[1]), headers);
            }
        }
    }

    private Map<String, String> headers() throws IOException {
        Map<String, String> headers = new HashMap<>();
        int left = MAX_HEAD_BYTES;
        String line = line(left);
        while (!line.isEmpty()) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.putIfAbsent(
                        line.substring(0, colon).toLowerCase(Locale.ROOT),
                        line.substring(colon + 1).strip());
            }
            left -= line.length();
            line = line(left);
        }
        return headers;
    }

    /** Reads the whole body. */
    byte[] body(Head head) throws IOException {
        if (head.status() == 204 || head.status() == 304) {
            return new byte[0];
        }
        if (head.isChunked()) {
            return new ChunkedBody(this).readAllBytes();
        }
        Optional<String> length = head.header("content-length");
        if (length.isEmpty()) {
            isReusable = false;
            return new PlainBody(this, Long.MAX_VALUE).readAllBytes();
        }
        long size = Long.parseLong(length.get());
        if (size < 0 || size > MAX_BODY_BYTES) {
            throw new IOException("invalid response size: " + size + " bytes");
        }
        byte[] body = new byte[(int) size];
        int at = 0;
        while (at < body.length) {
            int read = read(body, at, body.length - at);
            if (read < 0) {
                throw new EOFException("the response ended after " + at + " of " + size + " bytes");
            }
            at += read;
        }
        return body;
    }

    /** Returns the body as a stream. */
    InputStream stream(Head head) {
        isReusable = false;
        return head.isChunked()
                ? new ChunkedBody(this)
                : new PlainBody(
                        this, head.header("content-length").map(Long::parseLong).orElse(Long.MAX_VALUE));
    }

    /** Reads a line, without its line break. */
    String line(int longest) throws IOException {
        StringBuilder more = null;
        while (true) {
            for (int i = from; i < to; i++) {
                if (buffer[i] == '\n') {
                    String part = new String(buffer, from, i - from, StandardCharsets.ISO_8859_1);
                    from = i + 1;
                    String line = more == null ? part : more.append(part).toString();
                    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
                }
            }
            more = more == null ? new StringBuilder() : more;
            more.append(new String(buffer, from, to - from, StandardCharsets.ISO_8859_1));
            if (more.length() > longest) {
                throw new IOException("the response headers exceed " + MAX_HEAD_BYTES + " bytes");
            }
            if (!fill()) {
                throw new EOFException("the connection was closed before the response");
            }
        }
    }

    int read(byte[] bytes, int offset, int count) throws IOException {
        if (from == to) {
            if (count >= BUFFER_BYTES) {
                return in.read(bytes, offset, count);
            }
            if (!fill()) {
                return -1;
            }
        }
        int part = Math.min(count, to - from);
        System.arraycopy(buffer, from, bytes, offset, part);
        from += part;
        return part;
    }

    private boolean fill() throws IOException {
        int read = in.read(buffer, 0, buffer.length);
        from = 0;
        to = Math.max(0, read);
        return read > 0;
    }

    /** Whether the connection can be used for another exchange. */
    boolean isReusable() {
        return isReusable && !isRejected && from == to;
    }

    /** Sets the socket read timeout for the body of the current response. */
    void setReadTimeout(int millis) throws IOException {
        socket.setSoTimeout(millis);
    }

    void markIdle(long nowNanos) {
        idleSince = nowNanos;
    }

    long idleNanos(long nowNanos) {
        return nowNanos - idleSince;
    }

    /** Whether the connection still seems to be open. Takes a millisecond. */
    boolean isAlive() {
        try {
            socket.setSoTimeout(1);
            // the end of the stream, or bytes that belong to no response
            in.read();
            return false;
        } catch (SocketTimeoutException silent) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Sets an action that runs when the connection is closed, by any thread. */
    void onClose(Runnable action) {
        onClose = action;
    }

    /**
     * Closes the socket underneath TLS, which aborts reads and writes. Closing the TLS socket would first send a
     * closing message, and wait for that behind a write to a node that no longer reads.
     */
    @Override
    public void close() {
        try {
            rawSocket.close();
        } catch (IOException e) {
            // already closed
        }
        onClose.run();
    }
}
