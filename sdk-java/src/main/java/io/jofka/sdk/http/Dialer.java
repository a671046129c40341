package io.jofka.sdk.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections. A host name may resolve to several addresses, like that of a headless service in Kubernetes: all
 * are tried, the one that worked last first. Thread-safe.
 */
final class Dialer {
    private final int connectMs;
    private final @Nullable SSLContext tls;
    private final HostResolver names;
    private final Map<String, InetAddress> lastGoodAddresses = new ConcurrentHashMap<>();

    /** {@code tls} is null for the JVM's default. */
    Dialer(Duration connectTimeout, @Nullable SSLContext tls, HostResolver names) {
        this.connectMs = (int) Math.min(Integer.MAX_VALUE, connectTimeout.toMillis());
        this.tls = tls;
        this.names = names;
    }

    /** Resolves host names. */
    interface HostResolver {
        InetAddress[] of(String host) throws UnknownHostException;
    }

    Connection connect(URI node) throws NotSent {
        boolean isSecure = node.getScheme().equals("https");
        int port = NodeAddress.port(node) > 0 ? NodeAddress.port(node) : isSecure ? 443 : 80;
        String host = NodeAddress.host(node);
        IOException failure = new UnknownHostException(host);
        try {
            for (InetAddress address : addresses(host)) {
                try {
                    Connection connection = connect(new InetSocketAddress(address, port), host, isSecure);
                    lastGoodAddresses.put(host, address);
                    return connection;
                } catch (IOException e) {
                    failure = e;
                }
            }
        } catch (UnknownHostException e) {
            failure = e;
        }
        throw new NotSent(node + " cannot be reached (" + failure.getMessage() + ")", failure);
    }

    private List<InetAddress> addresses(String host) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>(Arrays.asList(names.of(host)));
        InetAddress last = lastGoodAddresses.get(host);
        if (last != null && addresses.remove(last)) {
            addresses.add(0, last);
        }
        return addresses;
    }

    private Connection connect(InetSocketAddress address, String host, boolean isSecure) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(address, connectMs);
            return new Connection(isSecure ? startTls(socket, host, address.getPort()) : socket, socket);
        } catch (IOException e) {
            try {
                socket.close();
            } catch (IOException gone) {
                e.addSuppressed(gone);
            }
            throw e;
        }
    }

    private Socket startTls(Socket socket, String host, int port) throws IOException {
        SSLContext context = tls;
        try {
            SSLSocket secure = (SSLSocket) (context == null ? SSLContext.getDefault() : context)
                    .getSocketFactory()
                    .createSocket(socket, host, port, true);
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secure.setSSLParameters(parameters);
            socket.setSoTimeout(connectMs);
            secure.startHandshake();
            socket.setSoTimeout(0);
            return secure;
        } catch (SSLException e) {
            throw new SSLException(reason(e), e);
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("this JVM does not support TLS", e);
        }
    }

    private static String reason(SSLException failure) {
        String message = String.valueOf(failure.getMessage());
        if (message.contains("PKIX") || message.contains("trustAnchors")) {
            return "the certificate of the node is not trusted; name the file of its certificate authority";
        }
        return message.contains("unrecognized SSL message") ? "the node does not use TLS; use http://" : message;
    }
}
