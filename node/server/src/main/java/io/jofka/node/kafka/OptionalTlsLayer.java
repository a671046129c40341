package io.jofka.node.kafka;

import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Function;

/** Serves clients with and without TLS, which it recognises by their first byte. */
final class OptionalTlsLayer implements TransportLayer {
    private final ClientSocket socket;
    private final Function<ByteBuffer, TransportLayer> encrypted;

    /** Bytes that were read to recognise the client and belong to its first request. */
    private final ByteBuffer first = ByteBuffer.allocate(1);

    private TransportLayer transport;

    /** @param encrypted creates the transport of a client with TLS; receives the bytes that were already read */
    OptionalTlsLayer(ClientSocket socket, Function<ByteBuffer, TransportLayer> encrypted) {
        this.socket = socket;
        this.encrypted = encrypted;
        this.transport = new PlaintextLayer(socket);
    }

    @Override
    public void open() throws IOException, InterruptedException {
        if (socket.read(first) < 0) {
            throw new ClosedChannelException();
        }
        first.flip();
        if (ProtocolSniffer.isTls(first)) {
            transport = encrypted.apply(first);
            transport.open();
        }
    }

    @Override
    public boolean isEncrypted() {
        return transport.isEncrypted();
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return transport.certificate();
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (!transport.isEncrypted() && first.hasRemaining()) {
            target.put(first);
            return 1;
        }
        return transport.read(target);
    }

    @Override
    public boolean hasBufferedInput() {
        return transport.hasBufferedInput();
    }

    @Override
    public void write(ByteBuffer source, boolean mayWait) throws IOException, InterruptedException {
        transport.write(source, mayWait);
    }

    @Override
    public long send(LogSlice slice, int from, int count) throws IOException {
        return transport.send(slice, from, count);
    }

    @Override
    public void end() throws IOException, InterruptedException {
        transport.end();
    }
}
