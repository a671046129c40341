package io.jofka.node.rest.transport;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.ProblemException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The body of an HTTP/2 request. The web server waits for its next frame forever, even after the connection has ended, so the guard interrupts
 * the read. One thread reads, and another one calls {@link #abortIfStalled}.
 */
final class Http2Body extends FilterInputStream {
    private final @Nullable WatchedConnection connection;
    private final Clock clock;
    private final Set<Http2Body> waiting;
    private @Nullable Thread reader;
    private long sinceNanos;
    private boolean isAborted;

    /**
     * @param connection null if the guard does not know it
     * @param waiting contains this body during each read
     */
    Http2Body(InputStream in, @Nullable WatchedConnection connection, Clock clock, Set<Http2Body> waiting) {
        super(in);
        this.connection = connection;
        this.clock = clock;
        this.waiting = waiting;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        beginRead();
        try {
            return in.read(target, offset, length);
        } finally {
            endRead();
        }
    }

    private synchronized void beginRead() {
        failIfAborted();
        reader = Thread.currentThread();
        sinceNanos = clock.nanos();
        waiting.add(this);
    }

    private synchronized void endRead() {
        waiting.remove(this);
        reader = null;
        if (isAborted) {
            // a pending interrupt would close the next file that this thread uses
            var _ = Thread.interrupted();
        }
        failIfAborted();
    }

    private void failIfAborted() {
        if (isAborted) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The rest of the body did not arrive.");
        }
    }

    synchronized void abortIfStalled(long nowNanos, long timeoutNanos) {
        boolean isClosed = connection != null && !connection.channel.isOpen();
        if (reader != null && (isClosed || nowNanos - sinceNanos > timeoutNanos)) {
            isAborted = true;
            reader.interrupt();
        }
    }
}
