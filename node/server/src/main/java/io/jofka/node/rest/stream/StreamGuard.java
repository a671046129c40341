package io.jofka.node.rest.stream;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.CallerAccess;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Closes the connections of clients that stop reading a streamed response. A blocking write has no timeout, so a
 * stalled client would occupy its stream forever. One thread checks all writes in progress once a second and interrupts
 * those that take too long; interrupting a virtual thread in a socket write closes the socket. Thread-safe.
 */
public final class StreamGuard implements AutoCloseable {
    private static final long SWEEP_NANOS = Duration.ofSeconds(1).toNanos();

    /** Event source clients reconnect on their own when a stream ends. */
    private static final long HTTP_2_STREAM_NANOS = Duration.ofMinutes(5).toNanos();

    private final Clock clock;
    private final long limitNanos;
    private final Map<GuardedStream, CallerAccess> open = new ConcurrentHashMap<>();
    private final Thread watcher;
    private volatile boolean closed;

    /** Whether the thread waits until a stream is opened. */
    private volatile boolean isIdle;

    /** @param limit how long a single write may block */
    public StreamGuard(Clock clock, Duration limit) {
        this.clock = clock;
        this.limitNanos = limit.toNanos();
        this.watcher = Thread.ofVirtual().name("rest-stream-guard").unstarted(this::watch);
    }

    public void start() {
        watcher.start();
    }

    /** Guards a response without end for the calling thread, which must be virtual. */
    public GuardedStream open(ServerRequest request, ServerResponse response) {
        OutputStream body = response.outputStream();
        boolean http1 = request.prologue().protocolVersion().startsWith("1.");
        return open(http1 ? body : new TimedStream(body, clock, HTTP_2_STREAM_NANOS));
    }

    GuardedStream open(OutputStream stream) {
        return open(stream, Thread.currentThread(), true);
    }

    /** Guards the response to a request that ends by itself for {@code owner}, a virtual thread. */
    public GuardedStream openFinite(OutputStream stream, Thread owner) {
        return open(stream, owner, false);
    }

    private GuardedStream open(OutputStream stream, Thread owner, boolean endless) {
        GuardedStream guarded = new GuardedStream(stream, owner, endless, clock, this::ended);
        open.put(guarded, CallerAccess.current());
        if (isIdle) {
            LockSupport.unpark(watcher);
        }
        return guarded;
    }

    public boolean isClosed() {
        return closed;
    }

    private void watch() {
        while (!closed || !open.isEmpty()) {
            sweep();
            LockSupport.parkNanos(SWEEP_NANOS);
            isIdle = true;
            while (open.isEmpty() && !closed) {
                LockSupport.park(this);
            }
            isIdle = false;
        }
    }

    private void ended(GuardedStream stream) {
        open.remove(stream);
    }

    /** Interrupts writes that have been blocked for too long, and streams of callers whose login has ended. */
    void sweep() {
        long now = clock.nanos();
        open.forEach((stream, access) -> {
            stream.interruptIfStalled(now, limitNanos);
            if (!access.isValid()) {
                stream.interruptOwner();
            }
        });
    }

    /** Ends the streams without end; their clients still get the end of the response. */
    public void endTails() {
        closed = true;
        open.keySet().stream().filter(GuardedStream::isEndless).forEach(GuardedStream::interruptOwner);
    }

    /** Ends all guarded streams by interrupting what their owners wait for. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(watcher);
        open.keySet().forEach(GuardedStream::interruptOwner);
    }
}
