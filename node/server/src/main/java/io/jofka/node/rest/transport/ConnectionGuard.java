package io.jofka.node.rest.transport;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.rest.transport.WatchedConnection.State;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Closes the connections of clients that are too slow: they send their headers slowly or not at all, stop in the middle
 * of a body, or do not read the response. The web server does not limit any of these (its read timeout does not apply
 * to the channels it reads from), and each would occupy a thread and a connection forever.
 *
 * <p>It registers a connection when its socket is configured. {@link HttpSelector} reports request lines, headers and
 * writes, and the filter sees the start and end of each request. Thread-safe; call {@link #sweep} about once a second.
 */
public final class ConnectionGuard implements Filter {
    private static final System.Logger LOG = System.getLogger(ConnectionGuard.class.getName());

    /** The buffers and the stack of a connection. */
    private static final int CONNECTION_BYTES = 36 << 10;
    /** Finding the oldest ones sorts all connections, so several are closed at once. */
    private static final int EVICTED_AT_ONCE = 32;

    private static final long ACCEPT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final MemoryBudget.Account memory;
    private final Clock clock;
    private final long headNanos;
    private final long readNanos;
    private final long quietNanos;
    private final int minBodyRate;
    private final Map<SocketAddress, WatchedConnection> connections = new ConcurrentHashMap<>();
    private final Set<Http2Body> waitingBodies = ConcurrentHashMap.newKeySet();

    public ConnectionGuard(TransportConfig config, Clock clock, MemoryBudget budget) {
        this.memory = budget.account(MemoryBudget.Part.REST_CONNECTIONS);
        this.clock = clock;
        this.headNanos = TimeUnit.MILLISECONDS.toNanos(config.headMs());
        this.readNanos = TimeUnit.MILLISECONDS.toNanos(config.bodyReadMs());
        this.quietNanos = TimeUnit.MILLISECONDS.toNanos(config.quietMs());
        this.minBodyRate = config.minBodyRate();
    }

    /** Starts watching a new connection. */
    void accepted(SocketChannel channel) {
        try {
            SocketAddress remote = channel.getRemoteAddress();
            if (remote != null) {
                makeRoom();
                if (connections.put(remote, new WatchedConnection(channel, clock)) == null) {
                    memory.add(CONNECTION_BYTES);
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A connection closed before its limits applied", e);
        }
    }

    /** Without memory, closes the connections that have been idle for longest. If there are none, new ones wait in the backlog. */
    private void makeRoom() {
        if (memory.available() >= CONNECTION_BYTES) {
            return;
        }
        sweep();
        if (memory.available() >= CONNECTION_BYTES) {
            return;
        }
        List<WatchedConnection> idle = connections.values().stream()
                .filter(WatchedConnection::isIdle)
                .map(connection -> Map.entry(connection.sinceNanos(), connection))
                .sorted(Map.Entry.comparingByKey())
                .limit(EVICTED_AT_ONCE)
                .map(Map.Entry::getValue)
                .toList();
        idle.stream().filter(WatchedConnection::isIdle).forEach(connection -> close(connection.channel));
        if (idle.isEmpty()) {
            LockSupport.parkNanos(ACCEPT_PAUSE_NANOS);
        }
        sweep();
    }

    private void forget(SocketAddress remote, WatchedConnection connection) {
        if (connections.remove(remote, connection)) {
            memory.release(CONNECTION_BYTES);
        }
    }

    /** Null if the connection was closed in the meantime. */
    @Nullable
    WatchedConnection of(SocketAddress remote) {
        return connections.get(remote);
    }

    /** Called after the request line was read. */
    void prologue(ConnectionContext context) {
        enter(context.remotePeer().address(), State.HEAD);
    }

    /** Called after the request headers were read. */
    void headers(ConnectionContext context) {
        enter(context.remotePeer().address(), State.BUSY);
    }

    private void enter(SocketAddress remote, State state) {
        WatchedConnection connection = of(remote);
        if (connection != null) {
            connection.enter(state);
        }
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        WatchedConnection connection = of(request.remotePeer().address());
        if (!request.prologue().protocolVersion().equals("1.1")) {
            if (connection != null) {
                connection.enter(State.OTHER);
            }
            request.streamFilter(body -> new Http2Body(body, connection, clock, waitingBodies));
            chain.proceed();
            return;
        }
        if (connection == null) {
            chain.proceed();
            return;
        }
        // Do not access the content here: that would create it before the filter is set, and the filter would never be
        // used.
        request.context().register(connection);
        String path = request.prologue().uriPath().rawPath();
        // the streams of the REST Proxy's API have no media type of their own
        boolean lines = isStream(request.headers().first(HeaderNames.CONTENT_TYPE))
                || (path.startsWith("/v3/") && path.endsWith("/records"));
        request.streamFilter(body -> connection.watch(body, lines ? 0 : minBodyRate));
        chain.proceed();
        // The web server discards the rest of the body, which must arrive as quickly as headers.
        connection.enter(request.content().consumed() ? State.IDLE : State.HEAD);
    }

    /** Whether the client of an HTTP/1.1 request has closed its connection. Call after the body was read. */
    public static boolean hasClientLeft(ServerRequest request) {
        return request.context()
                .get(WatchedConnection.class)
                .filter(connection -> connection.isClosedByClient(request.isSecure()))
                .isPresent();
    }

    /** Keeps the connection open during work that may take hours, and that neither reads the body nor writes the response. */
    public static <T> T withoutTimeLimit(ServerRequest request, Supplier<T> work) {
        Optional<WatchedConnection> connection = request.context().get(WatchedConnection.class);
        connection.ifPresent(one -> one.setWorking(true));
        try {
            return work.get();
        } finally {
            connection.ifPresent(one -> one.setWorking(false));
        }
    }

    private static boolean isStream(Optional<String> mediaTypes) {
        return mediaTypes.isPresent()
                && (mediaTypes.get().contains("event-stream")
                        || mediaTypes.get().contains("ndjson"));
    }

    /** Closes overdue connections, forgets closed ones, and ends the HTTP/2 requests whose bodies have stopped. */
    public void sweep() {
        long now = clock.nanos();
        waitingBodies.forEach(body -> body.abortIfStalled(now, readNanos));
        connections.forEach((remote, connection) -> {
            if (!connection.channel.isOpen()) {
                forget(remote, connection);
            } else if (connection.isOverdue(now, headNanos, readNanos, quietNanos)) {
                forget(remote, connection);
                close(connection.channel);
            }
        });
    }

    /** Number of watched connections. */
    public int watched() {
        return connections.size();
    }

    private static void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "An overdue connection was already closed", e);
        }
    }
}
