package io.jofka.node.kafka;

import io.jofka.node.storage.LogSlice;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Encrypts a connection. An idle connection holds one small buffer; buffers for writes come from the pool for
 * responses.
 *
 * <p>The engine's answers to TLS messages after the handshake, such as a new key, go out before the next response, so
 * that only the writer ever writes.
 */
final class TlsLayer implements TransportLayer {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final int SMALLEST_BUFFER = 4 << 10;
    private static final int LARGEST_BUFFER = 64 << 10;
    private static final int SMALL_WRITE = 12 << 10;
    private static final int LARGE_WRITE = 128 << 10;
    private static final int MAX_EMPTY_RECORDS = 64;

    /**
     * Buffers for one TLS record each. They are on the heap, where the JDK encrypts in 40 % of the time that it needs to write
     * outside of it, the copy included.
     */
    private static final Queue<ByteBuffer> RECORDS =
            new ArrayBlockingQueue<>(Runtime.getRuntime().availableProcessors());

    private final ClientSocket socket;
    private final SSLEngine engine;
    private final Semaphore handshakes;
    private final ChunkPool pool;

    /** Encrypted bytes that the client has sent, ready to be read. */
    private ByteBuffer received = ByteBuffer.allocate(SMALLEST_BUFFER).flip();

    /** What is left of a decrypted record that did not fit into the caller's buffer. */
    private ByteBuffer rest = NOTHING;

    /** Whether the last read ended because no whole record was left. */
    private boolean needsBytes;

    /** @param handshakes one permit for each handshake that may compute at a time */
    TlsLayer(ClientSocket socket, SSLEngine engine, Semaphore handshakes, ChunkPool pool) {
        this(socket, engine, handshakes, pool, NOTHING);
    }

    /** @param first bytes of the client that were already read */
    TlsLayer(ClientSocket socket, SSLEngine engine, Semaphore handshakes, ChunkPool pool, ByteBuffer first) {
        this.socket = socket;
        this.engine = engine;
        this.handshakes = handshakes;
        this.pool = pool;
        received.clear().put(first).flip();
    }

    @Override
    public boolean isEncrypted() {
        return true;
    }

    @Override
    public Optional<X509Certificate> certificate() {
        try {
            return engine.getSession().getPeerCertificates()[0] instanceof X509Certificate presented
                    ? Optional.of(presented)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    @Override
    public void open() throws IOException, InterruptedException {
        requireBytes();
        if (!ProtocolSniffer.isTls(received)) {
            throw new ProtocolViolation(ProtocolSniffer.describePlain(received));
        }
        try {
            engine.beginHandshake();
            runHandshake();
        } catch (SSLException e) {
            sendAlert();
            throw new ProtocolViolation("the TLS handshake failed: " + e.getMessage() + hint(e));
        }
    }

    private void runHandshake() throws IOException, InterruptedException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> runDelegatedTasks();
                case NEED_WRAP -> write(NOTHING.duplicate(), true);
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    if (engine.unwrap(received, NOTHING.duplicate()).getStatus() == Status.BUFFER_UNDERFLOW) {
                        requireBytes();
                    }
                }
                case NOT_HANDSHAKING, FINISHED -> {
                    return;
                }
            }
        }
    }

    private static String hint(SSLException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("unknown_ca") || message.contains("certificate_unknown")
                ? "; the client does not trust this node's certificate"
                : "";
    }

    /** Holds the permit only for CPU work, so that slow clients do not block other handshakes. */
    private void runDelegatedTasks() throws InterruptedException {
        handshakes.acquire();
        try {
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
            }
        } finally {
            handshakes.release();
        }
    }

    /** Tells the client why its handshake failed. */
    private void sendAlert() throws InterruptedException {
        try {
            if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                write(NOTHING.duplicate(), true);
            }
        } catch (IOException clientIsGone) {
            // the failure of the handshake is what counts
        }
    }

    private void requireBytes() throws IOException {
        if (receive() < 0) {
            throw new EOFException("closed during the TLS handshake");
        }
    }

    /** Reads more encrypted bytes; see {@link ClientSocket#read}. */
    private int receive() throws IOException {
        int size = bufferSize();
        received = size == received.capacity()
                ? received.compact()
                : ByteBuffer.allocate(size).put(received);
        try {
            return socket.read(received);
        } finally {
            received.flip();
        }
    }

    /** Follows what the last read found: a full buffer was too small, an almost empty one too large. */
    private int bufferSize() {
        int size = received.capacity();
        if (received.limit() == size) {
            return Math.min(LARGEST_BUFFER, size * 4);
        }
        boolean tooLarge = !received.hasRemaining() && received.limit() < size / 16;
        return tooLarge ? Math.max(SMALLEST_BUFFER, size / 4) : size;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int start = target.position();
        int empty = 0;
        needsBytes = false;
        while (!rest.hasRemaining()) {
            SSLEngineResult result = decrypt(target);
            boolean any = target.position() > start;
            if (result.getStatus() == Status.BUFFER_OVERFLOW && !any) {
                ByteBuffer whole = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
                result = decrypt(whole);
                rest = whole.flip();
            }
            switch (result.getStatus()) {
                case OK -> {
                    empty = result.bytesProduced() > 0 ? 0 : empty + 1;
                    if (empty > MAX_EMPTY_RECORDS || result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                        throw new ProtocolViolation("the client sent TLS messages other than data");
                    }
                }
                case BUFFER_UNDERFLOW -> {
                    int count = any ? 0 : receive();
                    if (count <= 0) {
                        needsBytes = true;
                        return any ? target.position() - start : count;
                    }
                }
                case BUFFER_OVERFLOW -> {
                    return target.position() - start;
                }
                case CLOSED -> {
                    return any ? target.position() - start : -1;
                }
            }
        }
        return takeRest(target);
    }

    @Override
    public boolean hasBufferedInput() {
        return !needsBytes;
    }

    private SSLEngineResult decrypt(ByteBuffer target) throws IOException {
        try {
            return engine.unwrap(received, target);
        } catch (SSLException e) {
            throw new ProtocolViolation("received invalid TLS data: " + e.getMessage());
        }
    }

    private int takeRest(ByteBuffer target) {
        int count = Math.min(target.remaining(), rest.remaining());
        target.put(target.position(), rest, rest.position(), count);
        target.position(target.position() + count);
        rest.position(rest.position() + count);
        if (!rest.hasRemaining()) {
            rest = NOTHING;
        }
        return count;
    }

    /** Also writes pending handshake messages and alerts. */
    @Override
    public void write(ByteBuffer source, boolean mayWait) throws IOException, InterruptedException {
        int size = source.remaining() <= SMALL_WRITE
                ? engine.getSession().getPacketBufferSize() + SMALL_WRITE
                : LARGE_WRITE;
        Chunk chunk = pool.acquire(size, 0);
        Chunk target = chunk != null ? chunk : Chunk.onHeap(size);
        try {
            ByteBuffer sealed = target.bytes();
            SSLEngineResult result = encrypt(source, sealed);
            sealed.flip();
            while (sealed.hasRemaining()) {
                socket.write(sealed, mayWait);
            }
            if (result.getStatus() == Status.CLOSED && source.hasRemaining()) {
                throw new ClosedChannelException();
            }
        } finally {
            target.release();
        }
    }

    /** Fills the target with TLS records. */
    private SSLEngineResult encrypt(ByteBuffer source, ByteBuffer target) throws SSLException {
        int largest = engine.getSession().getPacketBufferSize();
        ByteBuffer free = RECORDS.poll();
        ByteBuffer one = free != null && free.capacity() >= largest ? free : ByteBuffer.allocate(largest);
        try {
            SSLEngineResult result;
            do {
                result = engine.wrap(source, one.clear());
                target.put(one.flip());
            } while (result.getStatus() == Status.OK
                    && target.remaining() >= largest
                    && (source.hasRemaining() || result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP));
            return result;
        } finally {
            boolean _ = RECORDS.offer(one);
        }
    }

    /** Encryption needs the bytes in memory. */
    @Override
    public long send(LogSlice slice, int from, int count) {
        return 0;
    }

    @Override
    public void end() throws IOException, InterruptedException {
        engine.closeOutbound();
        if (!engine.isOutboundDone()) {
            write(NOTHING.duplicate(), true);
        }
    }
}
