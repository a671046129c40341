package io.jofka.node.rest.transport;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Writes large parts of responses to the socket of an unencrypted connection. The web server writes pieces of 8 KiB,
 * for which reading records as JSON takes a third more processor time. Used by one thread at a time.
 */
final class SocketOutput extends OutputStream {
    /** Size of the web server's pieces: smaller writes gain nothing here. */
    static final int MIN_BYTES = 8 << 10;

    /** Longer writes are split, so that progress of a slow client is visible. */
    private static final int PIECE_BYTES = 64 << 10;

    private final WatchedConnection connection;

    SocketOutput(WatchedConnection connection) {
        this.connection = connection;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] source, int from, int length) throws IOException {
        int end = from + length;
        ByteBuffer bytes = ByteBuffer.wrap(source, from, length);
        while (bytes.position() < end) {
            bytes.limit(Math.min(end, bytes.position() + PIECE_BYTES));
            connection.channel.write(bytes);
            connection.progress();
        }
    }
}
