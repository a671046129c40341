package io.jofka.node.records.read;

import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * Writes slices of the log to a response body. The server does not give handlers access to the socket, so this costs
 * one copy. Not thread-safe; the owner of the response closes it.
 */
final class ResponseChannel implements WritableByteChannel {
    private static final int CHUNK_BYTES = 64 << 10;

    private final OutputStream out;
    private byte[] chunk = new byte[0];

    ResponseChannel(OutputStream out) {
        this.out = out;
    }

    void write(LogSlice slice) throws IOException {
        int size = slice.sizeBytes();
        int at = 0;
        while (at < size) {
            long moved = slice.transferTo(at, size - at, this);
            if (moved <= 0) {
                throw new IllegalStateException("a slice of " + size + " bytes ends at " + at);
            }
            at += (int) moved;
        }
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int size = source.remaining();
        if (source.hasArray()) {
            out.write(source.array(), source.arrayOffset() + source.position(), size);
            source.position(source.limit());
            return size;
        }
        if (chunk.length == 0) {
            chunk = new byte[Math.min(size, CHUNK_BYTES)];
        }
        while (source.hasRemaining()) {
            int part = Math.min(source.remaining(), chunk.length);
            source.get(chunk, 0, part);
            out.write(chunk, 0, part);
        }
        return size;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {
        // The owner of the response closes it.
    }
}
