package io.jofka.node.kafka;

import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** Reads and writes the socket directly, with sendfile for slices of the log. */
record PlaintextLayer(SocketChannel channel) implements TransportLayer {
    @Override
    public void open() {}

    @Override
    public boolean isEncrypted() {
        return false;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return channel.read(target);
    }

    @Override
    public void write(ByteBuffer source) throws IOException {
        channel.write(source);
    }

    /** Returns 0 if the socket's buffer is full, because only a regular write waits for space. */
    @Override
    public long send(LogSlice slice, int from, int count) throws IOException {
        return slice.transferTo(from, count, channel);
    }

    @Override
    public void end() {}
}
