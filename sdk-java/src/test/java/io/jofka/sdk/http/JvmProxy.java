package io.jofka.sdk.http;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;

/** Makes a server the JVM's proxy for one node, until it is closed. */
final class JvmProxy extends ProxySelector implements AutoCloseable {
    private final ProxySelector usual = ProxySelector.getDefault();
    private final URI node;
    private final Proxy proxy;

    JvmProxy(URI node, ServerSocket server) {
        this.node = node;
        this.proxy = new Proxy(Proxy.Type.HTTP, server.getLocalSocketAddress());
        setDefault(this);
    }

    @Override
    public List<Proxy> select(URI uri) {
        return uri.equals(node) ? List.of(proxy) : usual.select(uri);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {}

    @Override
    public void close() {
        setDefault(usual);
    }
}
