package io.jofka.node.kafka;

import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads and writes the socket directly, with sendfile for slices of the log. */
record PlaintextLayer(ClientSocket socket) implements TransportLayer {
    @Override
    public void open() {}

    @Override
    public boolean isEncrypted() {
        return false;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return socket.read(target);
    }

    @Override
    public void write(ByteBuffer source, boolean mayWait) throws IOException {
        socket.write(source, mayWait);
    }

    /** Returns 0 if the socket's buffer is full, because only a regular write waits for space. */
    @Override
    public long send(LogSlice slice, int from, int count) throws IOException {
        return slice.transferTo(from, count, socket.channel());
    }

    @Override
    public void end() {}
}
