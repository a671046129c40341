package io.jofka.node.rest.transport;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.socket.HelidonSocket;
import io.helidon.common.socket.PeerInfo;
import io.helidon.http.Headers;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.ProxyProtocolData;
import io.helidon.webserver.Router;
import io.helidon.webserver.ServerConnectionException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * The connection as seen by the web server's HTTP/1.1 parser, with our own reader and writer in front of the socket.
 */
final class HttpContext implements ConnectionContext {

    private final ConnectionContext context;
    private final HttpExchange exchange = new HttpExchange();
    private final @Nullable WatchedConnection connection;
    private final RequestReader reader;
    private final Http1ResponseWriter writer;

    HttpContext(ConnectionContext context, @Nullable WatchedConnection connection, HeadLimits limits) {
        this.context = context;
        this.connection = connection;
        this.reader = new RequestReader(this::read, exchange, limits);
        this.writer = new Http1ResponseWriter(context.dataWriter(), exchange, connection, context.isSecure());
    }

    HttpExchange exchange() {
        return exchange;
    }

    /** Called after the request headers were read. */
    void onRequestHeaders(Headers request) {
        writer.begin();
        exchange.onRequestHeaders(request);
    }

    /** Called when the connection has ended. */
    void ended() {
        reader.releasePermit();
    }

    /** The next bytes, starting with those already read to detect the protocol; null at the end. */
    private byte @Nullable [] read() {
        int read = context.dataReader().available();
        if (read > 0) {
            return context.dataReader().readBytes(read);
        }
        if (connection != null && connection.isIdle()) {
            yieldBeforeNextRequest();
        }
        try {
            return context.serverSocket().get();
        } catch (UncheckedIOException e) {
            throw new ServerConnectionException("The connection cannot be read", e);
        }
    }

    /** By its next turn, a busy client has sent its next request. That saves a read that finds nothing, and a wake-up by the poller's thread. */
    @SuppressWarnings("ThreadPriorityCheck") // only the cost depends on the scheduler
    private static void yieldBeforeNextRequest() {
        Thread.yield();
    }

    @Override
    public DataReader dataReader() {
        return reader;
    }

    @Override
    public DataWriter dataWriter() {
        return writer;
    }

    @Override
    public ListenerContext listenerContext() {
        return context.listenerContext();
    }

    @Override
    public ExecutorService executor() {
        return context.executor();
    }

    @Override
    public Router router() {
        return context.router();
    }

    @Override
    public Optional<ProxyProtocolData> proxyProtocolData() {
        return context.proxyProtocolData();
    }

    @Override
    public HelidonSocket serverSocket() {
        return context.serverSocket();
    }

    @Override
    public PeerInfo remotePeer() {
        return context.remotePeer();
    }

    @Override
    public PeerInfo localPeer() {
        return context.localPeer();
    }

    @Override
    public boolean isSecure() {
        return context.isSecure();
    }

    @Override
    public String socketId() {
        return context.socketId();
    }

    @Override
    public String childSocketId() {
        return context.childSocketId();
    }
}
