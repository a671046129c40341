package io.jofka.node.rest.transport;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import org.jspecify.annotations.Nullable;

/**
 * Adapts responses to their requests: no body for HEAD, and no chunked encoding or interim responses for HTTP/1.0.
 * After each write, it reports to the guard that the client is reading. Single-threaded.
 */
final class Http1ResponseWriter implements DataWriter {
    /** Longer writes are split, so that progress of a slow client is visible. */
    private static final int PIECE_BYTES = 256 << 10;

    private final DataWriter to;
    private final HttpExchange exchange;
    private final @Nullable WatchedConnection connection;

    /** Null if the connection is encrypted. */
    private final @Nullable SocketOutput socket;

    private final ChunkRemover chunks = new ChunkRemover();
    private boolean inBody;

    Http1ResponseWriter(
            DataWriter to, HttpExchange exchange, @Nullable WatchedConnection connection, boolean isSecure) {
        this.to = to;
        this.exchange = exchange;
        this.connection = connection;
        this.socket = connection == null || isSecure ? null : new SocketOutput(connection);
    }

    /** Call after the headers of each request. */
    void begin() {
        inBody = false;
        chunks.begin();
    }

    @Override
    public void write(BufferData... buffers) {
        write(BufferData.create(buffers));
    }

    @Override
    public void write(BufferData buffer) {
        if (exchange.isHeadOnly() || exchange.isHttp10()) {
            writeInPieces(rewritten(buffer.readBytes()));
        } else {
            writeInPieces(buffer);
        }
    }

    private void writeInPieces(BufferData buffer) {
        if (socket != null && buffer.available() > SocketOutput.MIN_BYTES) {
            buffer.writeTo(socket);
            return;
        }
        while (buffer.available() > PIECE_BYTES) {
            byte[] piece = new byte[PIECE_BYTES];
            buffer.read(piece);
            send(BufferData.create(piece));
        }
        if (buffer.available() > 0) {
            send(buffer);
        }
    }

    private void send(BufferData buffer) {
        to.write(buffer);
        if (connection != null) {
            connection.progress();
        }
    }

    /** The web server writes the response headers in one piece, with or without part of the body. */
    private BufferData rewritten(byte[] bytes) {
        int body = inBody ? 0 : endOfHeaders(bytes);
        inBody = true;
        BufferData out = BufferData.growing(bytes.length + 1);
        out.write(bytes, 0, body);
        if (!exchange.isHeadOnly() && exchange.isChunked()) {
            chunks.remove(bytes, body, out);
        } else if (!exchange.isHeadOnly()) {
            out.write(bytes, body, bytes.length - body);
        }
        return out;
    }

    private static int endOfHeaders(byte[] bytes) {
        for (int at = 3; at < bytes.length; at++) {
            if (bytes[at] == '\n' && bytes[at - 1] == '\r' && bytes[at - 2] == '\n' && bytes[at - 3] == '\r') {
                return at + 1;
            }
        }
        return bytes.length;
    }

    @Override
    public void writeNow(BufferData... buffers) {
        writeNow(BufferData.create(buffers));
    }

    /** The web server uses this method only for interim responses. */
    @Override
    public void writeNow(BufferData buffer) {
        exchange.continued();
        if (!exchange.isHttp10()) {
            to.writeNow(buffer);
        }
    }

    @Override
    public void flush() {
        to.flush();
    }

    @Override
    public void close() {
        to.close();
    }
}
