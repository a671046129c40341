package io.jofka.sdk.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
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
import org.apache.hc.core5.io.Closer;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections, through the JVM's proxy if it has one for the node. A host name may resolve to several addresses,
 * like that of a headless service in Kubernetes: all are tried, the one that worked last first. Thread-safe.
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
        int port = NodeAddress.port(node) > 0 ? NodeAddress.port(node) : isSecure(node) ? 443 : 80;
        String host = NodeAddress.host(node);
        ProxySelector proxies = ProxySelector.getDefault();
        Proxy proxy = proxies == null ? Proxy.NO_PROXY : proxies.select(node).getFirst();
        try {
            if (proxy.type() != Proxy.Type.DIRECT) {
                return connect(node, proxy, InetSocketAddress.createUnresolved(host, port));
            }
            IOException failure = new UnknownHostException(host);
            for (InetAddress address : addresses(host)) {
                try {
                    Connection connection = connect(node, proxy, new InetSocketAddress(address, port));
                    lastGoodAddresses.put(host, address);
                    return connection;
                } catch (IOException e) {
                    failure = e;
                }
            }
            throw failure;
        } catch (IOException e) {
            String via = proxy.address() instanceof InetSocketAddress at
                    ? " through the proxy " + at.getHostString() + ":" + at.getPort()
                    : "";
            throw new NotSent(node + " cannot be reached" + via + " (" + e.getMessage() + ")", e);
        }
    }

    private static boolean isSecure(URI node) {
        return node.getScheme().equals("https");
    }

    private List<InetAddress> addresses(String host) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>(Arrays.asList(names.of(host)));
        InetAddress last = lastGoodAddresses.get(host);
        if (last != null && addresses.remove(last)) {
            addresses.addFirst(last);
        }
        return addresses;
    }

    /** The JDK's socket opens a tunnel through a proxy. HTTP proxies allow that only for TLS, and forward other requests. */
    private Connection connect(URI node, Proxy proxy, InetSocketAddress address) throws IOException {
        boolean isForwarded = proxy.type() == Proxy.Type.HTTP && !isSecure(node);
        Socket wire = new Socket(isForwarded ? Proxy.NO_PROXY : proxy);
        try {
            wire.setTcpNoDelay(true);
            wire.connect(
                    isForwarded && proxy.address() instanceof InetSocketAddress at
                            ? new InetSocketAddress(names.of(at.getHostString())[0], at.getPort())
                            : address,
                    connectMs);
            Socket socket = isSecure(node) ? startTls(wire, NodeAddress.host(node), address.getPort()) : wire;
            return new Connection(socket, wire, node, isForwarded);
        } catch (IOException e) {
            Closer.closeQuietly(wire);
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
