package io.jofka.sdk.http;

import io.jofka.sdk.runtime.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * HTTP/1.1 over blocking sockets, which are cheap on virtual threads: requests run in the calling thread, and bodies
 * are copied once. Reuses connections.
 */
public final class SocketTransport implements Transport {
    /** Nodes close connections that have been idle for longer. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(30);
    /** A connection that has been idle for longer is tested before use: its node may have been restarted. */
    private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /** A request that has this header gets no credentials of the client. */
    private static final String AUTHORIZATION = "Authorization";

    /** With these, a gateway has not forwarded the request. */
    private static final Set<Integer> NO_ROUTE = Set.of(403, 404);

    private final Dialer dialer;
    private final SocketTimeouts timeouts;
    private final Logins logins;
    private final Map<URI, ConcurrentLinkedDeque<Connection>> idle = new ConcurrentHashMap<>();
    private final Set<Connection> busy = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor deadlines;
    private final AtomicBoolean isSweeping = new AtomicBoolean();
    private volatile boolean hasReachedNode;
    private volatile boolean isClosed;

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
        String caller = caller(request);
        Optional<HttpResponse> rejected = logins.recentRejection(caller);
        if (rejected.isPresent()) {
            return rejected.get();
        }
        byte[] text = head(node, request, caller);
        Connection connection = connection(node);
        ScheduledFuture<?> deadline = deadline(connection, request);
        boolean isDone = false;
        try {
            connection.send(text, request.body());
            if (request.upload().isPresent()) {
                connection.send(request.upload().get());
            }
            Connection.Head head = connection.head();
            // if the deadline has already fired, it closes the connection, which must not be reused then
            boolean isInTime = deadline.cancel(false);
            connection.setReadTimeout((int) timeouts.body().toMillis());
            HttpResponse response = response(head, connection.body(head), caller);
            isDone = isInTime && connection.isReusable();
            return response;
        } catch (IOException | RuntimeException e) {
            throw toIoException(e, deadline, request);
        } finally {
            deadline.cancel(false);
            releaseConnection(node, connection, isDone);
        }
    }

    @Override
    public Streamed open(URI node, HttpRequest request) throws IOException, InterruptedException {
        String caller = caller(request);
        Optional<HttpResponse> rejected = logins.recentRejection(caller);
        if (rejected.isPresent()) {
            return new Streamed(rejected.get(), InputStream.nullInputStream());
        }
        byte[] text = head(node, request, caller);
        Connection connection = connection(node);
        ScheduledFuture<?> deadline = deadline(connection, request);
        boolean isOpen = false;
        try {
            connection.send(text, request.body());
            Connection.Head head = connection.head();
            boolean isStream = head.status() / 100 == 2;
            connection.setReadTimeout((int) (isStream ? timeouts.stream() : timeouts.body()).toMillis());
            byte[] body = isStream ? new byte[0] : connection.body(head);
            InputStream stream = isStream ? connection.stream(head) : InputStream.nullInputStream();
            isOpen = isStream;
            return new Streamed(response(head, body, caller), stream);
        } catch (IOException | RuntimeException e) {
            throw toIoException(e, deadline, request);
        } finally {
            deadline.cancel(false);
            if (!isOpen) {
                releaseConnection(node, connection, false);
            }
        }
    }

    private ScheduledFuture<?> deadline(Connection connection, HttpRequest request) {
        try {
            long nanos = request.upload().isPresent()
                    ? Long.MAX_VALUE
                    : request.timeout().toNanos();
            return deadlines.schedule(connection::close, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // the client was closed while this connection was opened
            connection.close();
            throw closed();
        }
    }

    private static IllegalStateException closed() {
        return new IllegalStateException("The client is closed.");
    }

    /** Describes a failure after the first byte was sent, when the node may have received the request. */
    private static IOException toIoException(Exception e, ScheduledFuture<?> deadline, HttpRequest request)
            throws InterruptedException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedException("interrupted while waiting for a response");
        }
        // the task that closes the connection may still be running
        if (!deadline.isCancelled() && deadline.getDelay(TimeUnit.NANOSECONDS) <= 0) {
            return new IOException("no response within " + request.timeout().toMillis() + " ms", e);
        }
        return e instanceof IOException broken ? broken : new IOException("cannot read the response: " + e, e);
    }

    private String caller(HttpRequest request) throws NotSent {
        return request.headers().containsKey(AUTHORIZATION) ? "" : logins.caller();
    }

    /** At first, a gateway without a route means a wrong address. Later it is an outage, as when a tunnel is offline. */
    private HttpResponse response(Connection.Head head, byte[] body, String caller) throws IOException {
        HttpResponse response = new HttpResponse(head.status(), head::header, body);
        boolean isOfGateway = response.isOfGateway();
        if (!hasReachedNode && !isOfGateway && response.isOk()) {
            hasReachedNode = true;
        } else if (hasReachedNode && isOfGateway && (head.status() < 400 || NO_ROUTE.contains(head.status()))) {
            String why = "a gateway has responded with status " + head.status() + " instead of a node";
            throw response.isOk() ? new IOException(why) : new NotSent(why);
        }
        return logins.onResponse(caller, response);
    }

    private static byte[] head(URI node, HttpRequest request, String caller) {
        StringBuilder head = new StringBuilder(256)
                .append(request.method())
                .append(' ')
                .append(node.getRawPath())
                .append(request.path())
                .append(" HTTP/1.1\r\nHost: ")
                .append(node.getRawAuthority())
                .append("\r\n");
        request.headers().forEach((name, value) -> {
            if (!name.equals(AUTHORIZATION) || !value.isEmpty()) {
                field(head, name, value);
            }
        });
        if (!caller.isEmpty()) {
            field(head, AUTHORIZATION, caller);
        }
        if (request.body().hasRemaining() || !request.method().equals("GET")) {
            field(
                    head,
                    "Content-Length",
                    Long.toString(request.upload().map(HttpRequest.Upload::size).orElse((long)
                            request.body().remaining())));
        }
        return head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void field(StringBuilder head, String name, String value) {
        if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0) {
            throw new IllegalArgumentException("header " + name + " contains a line break");
        }
        head.append(name).append(": ").append(value).append("\r\n");
    }

    private Connection connection(URI node) throws NotSent {
        if (isClosed) {
            throw closed();
        }
        ConcurrentLinkedDeque<Connection> known = idle.computeIfAbsent(node, one -> new ConcurrentLinkedDeque<>());
        Connection connection = known.pollFirst();
        while (connection != null) {
            long rested = connection.idleNanos(System.nanoTime());
            if (rested < FRESH_NANOS || (rested < timeouts.idle().toNanos() && connection.isAlive())) {
                busy.add(connection);
                return connection;
            }
            connection.close();
            connection = known.pollFirst();
        }
        Connection fresh = dialer.connect(node);
        fresh.onClose(() -> busy.remove(fresh));
        busy.add(fresh);
        return fresh;
    }

    private void releaseConnection(URI node, Connection connection, boolean isReusable) {
        ConcurrentLinkedDeque<Connection> known = idle.get(node);
        if (isReusable && !isClosed && known != null) {
            busy.remove(connection);
            connection.markIdle(System.nanoTime());
            known.addFirst(connection);
            sweepLater();
        } else {
            connection.close();
        }
    }

    /**
     * Schedules closing idle connections. The most recently used one is reused first, so that the others can expire.
     */
    private void sweepLater() {
        if (isSweeping.compareAndSet(false, true)) {
            try {
                ScheduledFuture<?> unused =
                        deadlines.schedule(this::sweep, timeouts.idle().toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException closed) {
                // the client and its connections are closed
            }
        }
    }

    private void sweep() {
        isSweeping.set(false);
        boolean isOneLeft = false;
        for (ConcurrentLinkedDeque<Connection> connections : idle.values()) {
            for (Connection connection : connections) {
                if (connection.idleNanos(System.nanoTime()) < timeouts.idle().toNanos()) {
                    isOneLeft = true;
                } else if (connections.remove(connection)) {
                    connection.close();
                }
            }
        }
        if (isOneLeft) {
            sweepLater();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        deadlines.shutdownNow();
        busy.forEach(Connection::close);
        idle.values().forEach(connections -> connections.forEach(Connection::close));
    }
}
