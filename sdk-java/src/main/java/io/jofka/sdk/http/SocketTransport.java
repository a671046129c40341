package io.jofka.sdk.http;

import io.jofka.sdk.runtime.Threads;
import io.jofka.sdk.runtime.Timeouts;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.pool.LaxConnPool;
import org.apache.hc.core5.pool.PoolEntry;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/** Sends requests with Apache HttpCore over blocking sockets, in the calling thread. Reuses connections. */
public final class SocketTransport implements Transport {
    /** Nodes close connections that have been idle for longer. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(30);
    /** A connection that has been idle for longer is tested before use: its node may have been restarted. */
    private static final long FRESH_MS = 1_000;

    private static final int MAX_BODY_BYTES = 512 << 20;

    /** A request that has this header gets no credentials of the client. */
    private static final String AUTHORIZATION = "Authorization";

    /** With these, a gateway has not forwarded the request. */
    private static final Set<Integer> NO_ROUTE = Set.of(403, 404);

    private final Dialer dialer;
    private final SocketTimeouts timeouts;
    private final Logins logins;
    /** Unlike the strict pool, this one also serves a thread that has been interrupted, as when it commits and ends. */
    private final LaxConnPool<URI, Connection> pool = new LaxConnPool<>(Integer.MAX_VALUE);

    private final ScheduledThreadPoolExecutor deadlines;
    private volatile boolean hasReachedNode;

    /** {@code authorization} returns the value of the {@code Authorization} header for each request; empty for none. */
    public SocketTransport(Duration connectTimeout, @Nullable SSLContext tls, Supplier<String> authorization) {
        this(new Dialer(connectTimeout, tls, InetAddress::getAllByName), SocketTimeouts.DEFAULT, authorization);
    }

    SocketTransport(Dialer dialer, SocketTimeouts timeouts, Supplier<String> authorization) {
        this(
                dialer,
                timeouts,
                authorization,
                new ScheduledThreadPoolExecutor(1, task -> Threads.platform("jofka-deadlines", task)));
    }

    /** @param deadlines closes connections whose time is over; shut down with this transport */
    SocketTransport(
            Dialer dialer,
            SocketTimeouts timeouts,
            Supplier<String> authorization,
            ScheduledThreadPoolExecutor deadlines) {
        this.dialer = dialer;
        this.timeouts = timeouts;
        this.logins = new Logins(authorization, System::nanoTime);
        this.deadlines = deadlines;
        deadlines.setRemoveOnCancelPolicy(true);
        long sweepMs = timeouts.idle().toMillis() / 10;
        var _ = deadlines.scheduleWithFixedDelay(pool::closeExpired, sweepMs, sweepMs, TimeUnit.MILLISECONDS);
    }

    /**
     * Limits after which a connection is closed.
     *
     * @param body maximum pause within a response; its total time is not limited
     * @param stream the same for a stream, in which nodes send something every 15 s
     * @param idle how long an unused connection is kept
     */
    record SocketTimeouts(Duration body, Duration stream, Duration idle) {
        static final SocketTimeouts DEFAULT =
                new SocketTimeouts(Duration.ofSeconds(10), Duration.ofSeconds(45), MAX_IDLE);
    }

    @Override
    public HttpResponse exchange(URI node, HttpRequest request) throws IOException, InterruptedException {
        return send(node, request, false).response();
    }

    @Override
    public Streamed open(URI node, HttpRequest request) throws IOException, InterruptedException {
        return send(node, request, true);
    }

    private Streamed send(URI node, HttpRequest request, boolean wantsStream) throws IOException, InterruptedException {
        String caller = caller(request);
        Optional<HttpResponse> rejected = logins.recentRejection(caller);
        if (rejected.isPresent()) {
            return new Streamed(rejected.get(), InputStream.nullInputStream());
        }
        Map<String, String> headers = headers(request, caller);
        Lease lease = new Lease(node);
        boolean isStreaming = false;
        try {
            Connection connection = lease.connection();
            ClassicHttpResponse head = headInTime(connection, request, headers);
            HttpEntity entity = head.getEntity();
            if (wantsStream && head.getCode() / 100 == 2 && entity != null) {
                connection.setSocketTimeout(Timeout.of(timeouts.stream()));
                Streamed streamed = new Streamed(response(head, new byte[0], caller), lease.stream(entity));
                isStreaming = true;
                return streamed;
            }
            connection.setSocketTimeout(Timeout.of(timeouts.body()));
            byte[] body = entity == null ? new byte[0] : body(entity);
            lease.release(connection.isReusable());
            return new Streamed(response(head, body, caller), InputStream.nullInputStream());
        } catch (RejectedExecutionException _) {
            // the client was closed while this connection was opened
            throw closed();
        } catch (IOException | HttpException | RuntimeException e) {
            if (!(e instanceof NotSent) && Thread.currentThread().isInterrupted()) {
                throw new InterruptedException("interrupted while waiting for a response");
            }
            throw e instanceof IOException broken ? broken : new IOException("cannot read the response: " + e, e);
        } finally {
            if (!isStreaming) {
                lease.release(false);
            }
        }
    }

    /** The deadline closes the connection, since the timeout of a socket does not end a blocked write. */
    private ClassicHttpResponse headInTime(Connection connection, HttpRequest request, Map<String, String> headers)
            throws IOException, HttpException {
        AtomicBoolean isWaiting = new AtomicBoolean(true);
        Duration timeout = request.upload().isPresent() ? Timeouts.FOREVER : request.timeout();
        Future<?> deadline = deadlines.schedule(
                () -> {
                    if (isWaiting.getAndSet(false)) {
                        connection.close();
                    }
                },
                timeout.toNanos(),
                TimeUnit.NANOSECONDS);
        try {
            ClassicHttpResponse head = connection.send(request, headers);
            if (isWaiting.getAndSet(false)) {
                return head;
            }
        } catch (IOException e) {
            if (isWaiting.get()) {
                throw e;
            }
        } finally {
            deadline.cancel(false);
        }
        throw new IOException("no response within " + timeout.toMillis() + " ms");
    }

    private static byte[] body(HttpEntity entity) throws IOException {
        long size = entity.getContentLength();
        if (size < 0) {
            byte[] body = entity.getContent().readAllBytes();
            if (body.length == 0 && !entity.isChunked()) {
                // the library takes the end of the connection for the end of the headers
                throw new EOFException("the connection was closed within the response");
            }
            return body;
        } else if (size > MAX_BODY_BYTES) {
            throw new IOException("invalid response size: " + size + " bytes");
        }
        byte[] body = new byte[(int) size];
        // the library throws if the body ends early
        int _ = entity.getContent().readNBytes(body, 0, body.length);
        return body;
    }

    private static IllegalStateException closed() {
        return new IllegalStateException("The client is closed.");
    }

    private String caller(HttpRequest request) throws NotSent {
        return request.headers().containsKey(AUTHORIZATION) ? "" : logins.caller();
    }

    /** At first, a gateway without a route means a wrong address. Later it is an outage, as when a tunnel is offline. */
    private HttpResponse response(ClassicHttpResponse head, byte[] body, String caller) throws IOException {
        HttpResponse response = new HttpResponse(
                head.getCode(),
                name -> Optional.ofNullable(head.getFirstHeader(name)).map(Header::getValue),
                body);
        boolean isOfGateway = response.isOfGateway();
        if (!hasReachedNode && !isOfGateway && response.isOk()) {
            hasReachedNode = true;
        } else if (hasReachedNode && isOfGateway && (head.getCode() < 400 || NO_ROUTE.contains(head.getCode()))) {
            String why = "a gateway has responded with status " + head.getCode() + " instead of a node";
            throw response.isOk() ? new IOException(why) : new NotSent(why);
        }
        return logins.onResponse(caller, response);
    }

    private static Map<String, String> headers(HttpRequest request, String caller) {
        Map<String, String> headers = new HashMap<>(request.headers());
        headers.putIfAbsent(AUTHORIZATION, caller);
        headers.remove(AUTHORIZATION, "");
        headers.forEach((name, value) -> {
            if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0) {
                throw new IllegalArgumentException("header " + name + " contains a line break");
            }
        });
        return headers;
    }

    /** A place in the pool, which any thread may release. */
    private final class Lease {
        private final PoolEntry<URI, Connection> entry;
        private final AtomicBoolean isHeld = new AtomicBoolean(true);

        Lease(URI node) {
            try {
                // the pool has no limit, so nobody waits
                entry = pool.lease(node, null).resultNow();
            } catch (IllegalStateException _) {
                throw closed();
            }
        }

        Connection connection() throws NotSent {
            Connection used = entry.getConnection();
            if (used != null && (System.currentTimeMillis() - entry.getUpdated() < FRESH_MS || used.isAlive())) {
                return used;
            }
            entry.discardConnection(CloseMode.IMMEDIATE);
            Connection fresh = dialer.connect(entry.getRoute());
            entry.assignConnection(fresh);
            return fresh;
        }

        /** Closing the library's own stream would read it to its end. */
        InputStream stream(HttpEntity entity) throws IOException {
            return new FilterInputStream(entity.getContent()) {
                @Override
                public void close() {
                    release(false);
                }
            };
        }

        void release(boolean isReusable) {
            if (isHeld.getAndSet(false)) {
                if (!isReusable) {
                    // a pool that is closed ignores what it gets back
                    entry.discardConnection(CloseMode.IMMEDIATE);
                }
                entry.updateExpiry(TimeValue.of(timeouts.idle()));
                try {
                    pool.release(entry, isReusable);
                } catch (IllegalStateException _) {
                    // the pool is being closed, with this connection
                }
            }
        }
    }

    @Override
    public void close() {
        deadlines.shutdownNow();
        pool.close();
    }
}
