package io.jofka.node.rest.transport;

import io.helidon.common.socket.SocketOptions;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http2.Http2Config;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** Applies all limits of the HTTP listener to a web server's configuration, overriding its values. */
public final class Transport {
    private final TransportConfig config;
    private final ConnectionGuard guard;
    private final DirectHandlers faults;

    /** @param faults answers requests that are rejected outside routing */
    public Transport(TransportConfig config, ConnectionGuard guard, DirectHandlers faults) {
        this.config = config;
        this.guard = guard;
        this.faults = faults;
    }

    /**
     * Serves https instead of http. Call after {@link #harden}.
     *
     * <p>Without NIO, because the web server would ask DNS for the name of each client. Without HTTP/2, which clients
     * would prefer to HTTP/1.1; {@link HttpSelector} says why they should not.
     */
    public static void encrypt(WebServerConfig.BuilderBase<?, ?> server, SSLContext context) {
        server.useNio(false).clearProtocols().tls(tls -> tls.sslContext(context));
    }

    public void harden(WebServerConfig.BuilderBase<?, ?> server) {
        server.maxPayloadSize(config.maxBodyBytes())
                .maxTcpConnections(config.maxConnections())
                .maxConcurrentRequests(config.maxConcurrentRequests())
                .idleConnectionTimeout(Duration.ofMillis(config.idleMs()))
                .idleConnectionPeriod(Duration.ofMillis(Math.max(1_000, config.idleMs() / 8)))
                .backlog(config.backlog())
                .shutdownGracePeriod(Duration.ofMillis(config.graceMs()))
                // The handlers need the server's message to distinguish errors with status 400; they do not show it.
                .errorHandling(handling -> handling.includeEntity(true))
                .directHandlers(faults)
                .connectionOptions(new GuardedOptions(
                        SocketOptions.builder().tcpNoDelay(true).build(), guard))
                .protocolsDiscoverServices(false)
                .clearProtocols()
                .addConnectionSelector(new HttpSelector(config, guard))
                .addProtocol(Http2Config.builder()
                        .maxConcurrentStreams(config.maxStreams())
                        .maxHeaderListSize(config.maxHeaderBytes())
                        .build());
    }
}
