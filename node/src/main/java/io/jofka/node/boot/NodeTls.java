package io.jofka.node.boot;

import io.jofka.node.common.EventSink;
import io.jofka.node.settings.Settings;
import io.jofka.node.tls.ReloadableKeys;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The certificates of a node: one for clients, and optionally another one for other nodes. */
final class NodeTls {
    private static final System.Logger LOGGER = System.getLogger(NodeTls.class.getName());

    private final Optional<TlsDirectory> clients;
    private final Optional<TlsDirectory> peers;

    /** @throws StartFailure if the files cannot be used */
    NodeTls(Settings settings) {
        clients = TlsDirectory.of(settings, "jofka.tls.dir");
        peers = TlsDirectory.of(settings, "jofka.peer.tls-dir");
    }

    Optional<ReloadableKeys> forClients() {
        return clients.map(TlsDirectory::keys);
    }

    Optional<ReloadableKeys> forPeers() {
        return peers.or(() -> clients).map(TlsDirectory::keys);
    }

    /** Uses changed files from now on, and reports when the certificates expire. */
    void watch(ScheduledExecutorService ticker, EventSink events, MeterRegistry metrics) {
        List<TlsDirectory> directories =
                Stream.concat(clients.stream(), peers.stream()).toList();
        if (directories.isEmpty()) {
            return;
        }
        forClients()
                .map(keys -> keys.keys().authorities())
                .filter(authorities -> !authorities.isEmpty())
                .ifPresent(authorities -> LOGGER.log(
                        System.Logger.Level.INFO,
                        "authorities for the certificates of clients: {0}",
                        authorities.stream()
                                .map(X509Certificate::getSubjectX500Principal)
                                .toList()));
        Gauge.builder(
                        "jofka.tls.certificate.days",
                        () -> directories.stream()
                                .mapToDouble(TlsDirectory::daysLeft)
                                .min()
                                .orElseThrow())
                .description("Days until the certificate of the node expires")
                .register(metrics);
        ScheduledFuture<?> _ = ticker.scheduleWithFixedDelay(
                () -> directories.forEach(directory -> directory.reloadIfChanged(events)),
                0,
                TlsDirectory.RELOAD_SECONDS,
                TimeUnit.SECONDS);
    }
}
