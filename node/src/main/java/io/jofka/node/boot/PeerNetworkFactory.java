package io.jofka.node.boot;

import io.jofka.node.common.NodeContext;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.peer.PeerAddress;
import io.jofka.node.peer.PeerConfig;
import io.jofka.node.peer.PeerNetwork;
import io.jofka.node.settings.Settings;
import io.jofka.node.tls.BadKeys;
import io.jofka.node.tls.PeerTls;
import io.jofka.node.tls.ReloadableKeys;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds the internal network from the settings and the metadata. */
final class PeerNetworkFactory {
    /** Name under which nodes register their internal port. */
    static final String ENDPOINT = "peer";

    static final String TLS = "jofka.peer.tls";

    private PeerNetworkFactory() {}

    /**
     * @param image the newest metadata; empty before it is loaded
     * @param keys those of the node, if it has some
     */
    static PeerNetwork of(
            Settings settings,
            ClusterSettings cluster,
            String clusterId,
            Supplier<Optional<ClusterImage>> image,
            Optional<ReloadableKeys> keys,
            NodeContext context) {
        int port = settings.integer("jofka.peer.port");
        PeerConfig config = PeerConfig.defaults(
                settings.integer("server.node-id"), clusterId, settings.text("server.address"), port, bulkPort(port));
        return new PeerNetwork(
                config,
                node -> address(cluster, image.get(), node),
                tls(settings, clusterId, keys),
                context.clock(),
                context.memory());
    }

    static Optional<PeerTls> tls(Settings settings, String clusterId, Optional<ReloadableKeys> keys) {
        String mode = settings.text(TLS);
        if (mode.equals("false")) {
            return Optional.empty();
        }
        if (!mode.equals("true") && !mode.equals("optional")) {
            throw new StartFailure(TLS + "=" + mode + " must be true, optional or false.", null);
        }
        if (keys.isEmpty()) {
            throw new StartFailure(TLS + "=" + mode + " needs the setting jofka.tls.dir.", null);
        }
        try {
            PeerTls tls = new PeerTls(keys.get(), clusterId, mode.equals("true"));
            // nodes may share a certificate, but then each has been given its id
            if (!settings.isSet("server.node-id") && !tls.nodes().contains(settings.text("server.node-id"))) {
                throw new StartFailure(
                        "The certificate is that of node " + tls.nodes().getFirst()
                                + ", but without server.node-id this is node " + settings.text("server.node-id")
                                + ". Set server.node-id.",
                        null);
            }
            return Optional.of(tls);
        } catch (BadKeys e) {
            throw new StartFailure(
                    TLS + "=" + mode + ", but in "
                            + (settings.isSet("jofka.peer.tls-dir") ? "jofka.peer.tls-dir " : "jofka.tls.dir ")
                            + e.getMessage() + ".",
                    e);
        }
    }

    /**
     * Controllers are in the settings, since their addresses are needed before there is metadata; other nodes are in
     * the metadata.
     */
    static Optional<PeerAddress> address(ClusterSettings cluster, Optional<ClusterImage> image, int node) {
        ClusterSettings.Peer controller = cluster.controllers().get(node);
        if (controller != null) {
            return Optional.of(new PeerAddress(controller.host(), controller.port(), bulkPort(controller.port())));
        }
        return image.flatMap(known -> known.node(node))
                .flatMap(known -> Optional.ofNullable(known.endpoints().get(ENDPOINT)))
                .map(endpoint -> new PeerAddress(endpoint.host(), endpoint.port(), bulkPort(endpoint.port())));
    }

    /** @param host at which other nodes reach this one */
    static Endpoint endpoint(Settings settings, String host) {
        return new Endpoint(host, settings.integer("jofka.peer.port"));
    }

    private static int bulkPort(int port) {
        return port == 0 ? 0 : port + 1;
    }
}
