package io.jofka.node.boot;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.jofka.node.rest.TransportFaults;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.GzipDecoding;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.rest.transport.Transport;
import io.jofka.node.settings.Loopback;
import io.jofka.node.settings.Settings;
import io.jofka.node.tls.ReloadableKeys;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Configures the web server, which its owner starts, and serves the same routes on the {@linkplain Loopback second loopback address}. */
final class RestListener {
    private final Settings settings;
    private final Transport transport;
    private final Optional<ReloadableKeys> keys;
    private WebServerConfig.@Nullable Builder first;
    private volatile @Nullable WebServer second;

    RestListener(
            Settings settings, ConnectionGuard connections, TransportFaults faults, Optional<ReloadableKeys> keys) {
        this.settings = settings;
        this.transport = new Transport(NodeConfigFactory.transport(settings), connections, faults.handlers());
        this.keys = keys;
    }

    /** Applies what the HTTP server needs beyond its configuration. */
    void customise(WebServerConfig.Builder server, DataContext data) {
        transport.harden(server);
        server.contentEncoding(GzipDecoding.context(data.limits()));
        boolean all = AccessSettings.policy(settings).acceptsAllClients();
        keys.ifPresent(own -> Transport.encrypt(server, all ? own.serverWithPlaintext() : own.server()));
        first = server;
    }

    /** Call it once the web server has started on this port. */
    void open(int port) {
        if (port <= 0) {
            // the web server only logs that it cannot listen
            throw new StartFailure(
                    "REST port " + settings.text("server.port") + " is already in use. Set server.port to use another.",
                    null);
        }
        // the features of the first server have added their routes already
        Loopback.second(settings.text("server.address"), port)
                .ifPresent(address -> second = WebServer.builder()
                        .from(Objects.requireNonNull(first))
                        .name(Loopback.SECOND_LISTENER)
                        .bindAddress(address)
                        .sockets(Map.of())
                        .features(List.of())
                        .featuresDiscoverServices(false)
                        .shutdownHook(false)
                        .build()
                        .start());
    }

    void close() {
        WebServer started = second;
        if (started != null) {
            started.stop();
        }
    }
}
