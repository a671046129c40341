package io.jofka.node.queues.push;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Timeouts;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Posts to one endpoint over HTTP/1.1. Unlike the JDK's client, it connects to the very address that it has checked. It
 * follows no redirects, and reads only the status, {@code Retry-After} and the text of a failure. Thread-safe; blocks.
 */
final class WebhookClient implements AutoCloseable {
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** Port to the network. */
    interface Dialer {
        Dialer SYSTEM = new Dialer() {
            @Override
            public List<InetAddress> resolve(String host) throws IOException {
                return List.of(InetAddress.getAllByName(host));
            }

            @Override
            public void connect(Socket socket, InetSocketAddress address, int timeoutMs) throws IOException {
                socket.connect(address, timeoutMs);
            }
        };

        List<InetAddress> resolve(String host) throws IOException;

        void connect(Socket socket, InetSocketAddress address, int timeoutMs) throws IOException;

        default SSLSocketFactory tls() {
            return (SSLSocketFactory) SSLSocketFactory.getDefault();
        }
    }

    /** @param wire the socket below TLS, which closes without blocking */
    private record Connection(Socket wire, InputStream in, OutputStream out, long idleSinceNanos) {
        /** Bytes that follow a response must not be taken for the next one. */
        boolean isDrained() {
            try {
                return in.available() == 0 && wire.getInputStream().available() == 0;
            } catch (IOException broken) {
                return false;
            }
        }
    }

    private final Destinations destinations;
    private final Destinations.Endpoint endpoint;
    private final Dialer dialer;
    private final Clock clock;

    /** No more than there were requests at one time. */
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

    WebhookClient(Destinations destinations, Destinations.Endpoint endpoint, Dialer dialer, Clock clock) {
        this.destinations = destinations.of(endpoint);
        this.endpoint = endpoint;
        this.dialer = dialer;
        this.clock = clock;
    }

    /** @param timeoutMs for the whole exchange */
    WebhookResponse post(Map<String, String> headers, ByteBuffer body, int timeoutMs) throws IOException {
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        closeIdle();
        Connection used = idle.pollFirst();
        if (used != null && !used.isDrained()) {
            close(used.wire);
        } else if (used != null) {
            try {
                return exchange(used, headers, body, deadlineNanos);
            } catch (EOFException | SocketException | SSLException closedMeanwhile) {
                // servers close idle connections at any time; the request has the same id if it did arrive
            }
        }
        return exchange(connect(deadlineNanos), headers, body, deadlineNanos);
    }

    private Connection connect(long deadlineNanos) throws IOException {
        List<InetAddress> addresses = dialer.resolve(endpoint.host()).stream()
                .filter(destinations::permits)
                .toList();
        IOException failure = new IOException("the host has no address that " + Destinations.NETWORKS + " allows");
        for (int i = 0; i < addresses.size(); i++) {
            Socket wire = new Socket(Proxy.NO_PROXY);
            try {
                long shareMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - clock.nanos()) / (addresses.size() - i);
                dialer.connect(
                        wire, new InetSocketAddress(addresses.get(i), endpoint.port()), (int) Math.max(1, shareMs));
                wire.setTcpNoDelay(true);
                Socket socket = endpoint.secure() ? encrypted(wire) : wire;
                return new Connection(
                        wire,
                        new BufferedInputStream(socket.getInputStream()),
                        new BufferedOutputStream(socket.getOutputStream()),
                        0);
            } catch (IOException unreachable) {
                close(wire);
                failure = unreachable;
            }
        }
        throw failure;
    }

    /** The handshake follows with the first write, within the time limit. */
    private Socket encrypted(Socket wire) throws IOException {
        String host = endpoint.host().replace("[", "").replace("]", "");
        SSLSocket socket = (SSLSocket) dialer.tls().createSocket(wire, host, endpoint.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private WebhookResponse exchange(
            Connection connection, Map<String, String> headers, ByteBuffer body, long deadlineNanos)
            throws IOException {
        Future<?> timeout = Timeouts.after(deadlineNanos - clock.nanos(), () -> close(connection.wire));
        boolean reusable = false;
        try {
            connection.out.write(head(headers, body.remaining()));
            byte[] bytes = new byte[body.remaining()];
            body.get(body.position(), bytes);
            connection.out.write(bytes);
            connection.out.flush();
            WebhookResponse response =
                    WebhookResponse.read(connection.in, clock.wallMs(), connection.idleSinceNanos != 0);
            reusable = response.keepsConnection() && connection.isDrained();
            return response;
        } catch (IOException failure) {
            throw clock.nanos() - deadlineNanos >= 0 ? new SocketTimeoutException("no response in time") : failure;
        } finally {
            if (timeout.cancel(false) && reusable) {
                idle.addFirst(new Connection(connection.wire, connection.in, connection.out, clock.nanos()));
            } else {
                close(connection.wire);
            }
        }
    }

    private byte[] head(Map<String, String> headers, int length) {
        boolean usualPort = endpoint.port() == (endpoint.secure() ? 443 : 80);
        StringBuilder head = new StringBuilder("POST ")
                .append(endpoint.pathAndQuery())
                .append(" HTTP/1.1\r\nHost: ")
                .append(endpoint.host())
                .append(usualPort ? "" : ":" + endpoint.port())
                .append("\r\nContent-Length: ")
                .append(length)
                .append("\r\n");
        headers.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        return head.append("\r\n").toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Closes the connections that have not been used for some seconds. */
    void closeIdle() {
        for (Connection last = idle.peekLast();
                last != null && clock.nanos() - last.idleSinceNanos > MAX_IDLE_NANOS;
                last = idle.peekLast()) {
            if (idle.removeLastOccurrence(last)) {
                close(last.wire);
            }
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // nothing is left to release
        }
    }

    /** Call after the last request. */
    @Override
    public void close() {
        idle.forEach(connection -> close(connection.wire));
    }
}
