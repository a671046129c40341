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

    private final Optional<TlsFolder> clients;
    private final Optional<TlsFolder> peers;

    /** @throws StartFailure if the files cannot be used */
    NodeTls(Settings settings) {
        clients = TlsFolder.of(settings, "jofka.tls.dir");
        peers = TlsFolder.of(settings, "jofka.peer.tls-dir");
    }

    Optional<ReloadableKeys> forClients() {
        return clients.map(TlsFolder::keys);
    }

    Optional<ReloadableKeys> forPeers() {
        return peers.or(() -> clients).map(TlsFolder::keys);
    }

    /** Uses changed files from now on, and reports when the certificates expire. */
    void watch(ScheduledExecutorService ticker, EventSink events, MeterRegistry metrics) {
        List<TlsFolder> folders =
                Stream.concat(clients.stream(), peers.stream()).toList();
        if (folders.isEmpty()) {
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
                        () -> folders.stream()
                                .mapToDouble(TlsFolder::daysLeft)
                                .min()
                                .orElseThrow())
                .description("Days until the certificate of the node expires")
                .register(metrics);
        ScheduledFuture<?> _ = ticker.scheduleWithFixedDelay(
                () -> folders.forEach(folder -> folder.look(events)), 0, TlsFolder.LOOK_SECONDS, TimeUnit.SECONDS);
    }
}
