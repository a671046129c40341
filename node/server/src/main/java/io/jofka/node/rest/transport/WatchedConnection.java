package io.jofka.node.rest.transport;

import io.jofka.node.common.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * The state of one connection for the guard. Written by the connection's own thread and read by the sweep. All fields
 * are volatile; a sweep between two writes merely closes the connection a second late.
 */
final class WatchedConnection {
    enum State {
        /** Waiting for request headers, with a short time limit. */
        HEAD,
        /** Processing a request. */
        BUSY,
        /** Waiting for the next request; the web server closes the connection after its idle timeout. */
        IDLE,
        /** Not HTTP/1.1; the web server's own limits apply. */
        OTHER
    }

    final SocketChannel channel;

    private final Clock clock;
    private volatile State state = State.HEAD;
    private volatile long sinceNanos;
    private volatile long readingSinceNanos;
    private volatile boolean reading;
    private volatile boolean isWorking;
    private volatile int minBodyRate;
    private volatile long waitedNanos;
    private volatile long bodyBytes;

    WatchedConnection(SocketChannel channel, Clock clock) {
        this.channel = channel;
        this.clock = clock;
        this.sinceNanos = clock.nanos();
    }

    void enter(State next) {
        if (state != State.OTHER) {
            sinceNanos = clock.nanos();
            state = next;
        }
    }

    boolean isIdle() {
        return state == State.IDLE;
    }

    /** When it entered its state, or last made progress. */
    long sinceNanos() {
        return sinceNanos;
    }

    /** Records that the client has sent or received data. */
    void progress() {
        sinceNanos = clock.nanos();
    }

    /** Suspends the inactivity timeout while the node works on the request. */
    void setWorking(boolean isNow) {
        progress();
        isWorking = isNow;
    }

    /** Signals the end of the responses. What the client still sends must end as quickly as headers. */
    void endResponses() throws IOException {
        channel.shutdownOutput();
        enter(State.HEAD);
    }

    /**
     * Polls the socket without reading, and restarts the inactivity timeout. Call on the connection's own thread.
     *
     * @param encrypted with TLS, the client announces the end with a message
     */
    boolean isClosedByClient(boolean encrypted) {
        progress();
        try {
            boolean readable;
            channel.configureBlocking(false);
            try (Selector selector = Selector.open()) {
                channel.register(selector, SelectionKey.OP_READ);
                readable = selector.selectNow() > 0;
            } finally {
                channel.configureBlocking(true);
            }
            return readable && (encrypted || channel.socket().getInputStream().available() == 0);
        } catch (IOException failure) {
            return !channel.isOpen();
        }
    }

    /** Whether the client has exceeded a time limit. */
    boolean isOverdue(long nowNanos, long headNanos, long readNanos, long quietNanos) {
        return switch (state) {
            case HEAD -> nowNanos - sinceNanos > headNanos;
            case BUSY ->
                (!isWorking && nowNanos - sinceNanos > quietNanos) || (reading && tooSlow(nowNanos, readNanos));
            case IDLE, OTHER -> false;
        };
    }

    private boolean tooSlow(long nowNanos, long readNanos) {
        long silent = nowNanos - readingSinceNanos;
        long waited = waitedNanos + silent;
        return silent > readNanos
                || (waited > readNanos && bodyBytes < minBodyRate * (waited / TimeUnit.SECONDS.toNanos(1)));
    }

    /** @param minRate minimum rate in bytes per second; 0 for none */
    InputStream watch(InputStream in, int minRate) {
        minBodyRate = minRate;
        waitedNanos = 0;
        bodyBytes = 0;
        return new WatchedBody(in, this);
    }

    void beginRead() {
        readingSinceNanos = clock.nanos();
        reading = true;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    void endRead(int bytes) {
        reading = false;
        waitedNanos += clock.nanos() - readingSinceNanos;
        bodyBytes += Math.max(0, bytes);
        progress();
    }
}
