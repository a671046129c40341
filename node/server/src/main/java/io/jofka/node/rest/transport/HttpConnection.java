package io.jofka.node.rest.transport;

import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.spi.ServerConnection;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1 connection that closes gracefully. If the server closes a connection with unread data, TCP resets it, and
 * the client may lose the response. This class therefore first ends the response, then discards what the client still
 * sends (RFC 9112 9.6).
 */
final class HttpConnection implements ServerConnection, InterruptableTask<Void> {
    private static final long MAX_DISCARDED_BYTES = 64 << 20;

    private final ServerConnection connection;
    private final HttpContext context;
    private final @Nullable WatchedConnection watched;

    HttpConnection(ServerConnection connection, HttpContext context, @Nullable WatchedConnection watched) {
        this.connection = connection;
        this.context = context;
        this.watched = watched;
    }

    @Override
    public void handle(Limit limit) throws InterruptedException {
        try {
            connection.handle(limit);
        } finally {
            context.ended();
            if (watched != null && !Thread.currentThread().isInterrupted()) {
                discardRest(watched);
            }
        }
    }

    private void discardRest(WatchedConnection channel) {
        try {
            context.dataWriter().flush();
            if (context.isSecure()) {
                // ending the response below TLS would look like an attack
                channel.enter(WatchedConnection.State.HEAD);
            } else {
                channel.endResponses();
            }
            long left = MAX_DISCARDED_BYTES;
            byte[] more = context.serverSocket().get();
            while (more != null && left > 0) {
                left -= more.length;
                more = context.serverSocket().get();
            }
        } catch (IOException | RuntimeException gone) {
            // The connection ends either way.
        }
    }

    @Override
    public Duration idleTime() {
        return connection.idleTime();
    }

    @Override
    public void close(boolean interrupt) {
        connection.close(interrupt);
    }

    @Override
    public boolean canInterrupt() {
        return connection instanceof InterruptableTask<?> task && task.canInterrupt();
    }
}
