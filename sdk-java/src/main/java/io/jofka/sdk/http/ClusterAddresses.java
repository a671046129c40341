package io.jofka.sdk.http;

import io.jofka.api.model.Endpoint;
import io.jofka.api.model.Node;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Where a client may send its requests: to the addresses that it was given, and to one that a node advertises only while that
 * node is known to respond there. Behind a tunnel or a load balancer, an advertised address leads nowhere or to another cluster.
 * Thread-safe; never blocks.
 */
final class ClusterAddresses {
    /** Its value is the id of the cluster, a slash and the id of the node. */
    static final String IDENTITY = "Jofka-Node";

    /** Has no credentials, since anything may listen at the address. */
    private static final HttpRequest PROBE =
            HttpRequest.get("/health/live").header("Authorization", "").timeout(Duration.ofSeconds(5));

    /** After so long without a response, another program may have taken the address. */
    private static final long TRUST_NANOS = Duration.ofSeconds(15).toNanos();

    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(100).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Transport transport;
    private final List<URI> given;
    private final Executor probes;
    private final LongSupplier nanos;
    private volatile Cluster cluster = new Cluster("", new AtomicLong(), Map.of());
    private volatile URI preferred;

    /** @param metadataIndex of the latest change by this client */
    private record Cluster(String id, AtomicLong metadataIndex, Map<Integer, Advertised> nodes) {}

    ClusterAddresses(Transport transport, List<URI> given, Executor probes, LongSupplier nanos) {
        this.transport = transport;
        this.given = List.copyOf(given);
        this.probes = probes;
        this.nanos = nanos;
        this.preferred = given.getFirst();
    }

    /** The given addresses come first. */
    List<URI> usable() {
        return Stream.concat(
                        given.stream(),
                        cluster.nodes().values().stream()
                                .filter(Advertised::isTrusted)
                                .map(node -> node.address))
                .distinct()
                .toList();
    }

    /** The same address until it fails. */
    URI any() {
        URI address = preferred;
        return given.contains(address) || usable().contains(address) ? address : given.getFirst();
    }

    /** The address of this node or, while it is not trusted, that of one which forwards to it. */
    URI of(int nodeId) {
        Advertised node = cluster.nodes().get(nodeId);
        if (node != null) {
            node.probeIfDue();
        }
        return node != null && node.isTrusted() ? node.address : any();
    }

    /** Makes {@link #any} return another address, if there is one. */
    void skip(URI address) {
        cluster.nodes().values().forEach(Advertised::probeIfDue);
        if (any().equals(address)) {
            List<URI> all = usable();
            preferred = all.get((all.indexOf(address) + 1) % all.size());
        }
    }

    void onNoResponse(URI address) {
        advertisedAt(address).ifPresent(Advertised::distrust);
        skip(address);
    }

    /** @throws IOException if the response comes from another node than the one that advertises this address */
    void onResponse(URI address, HttpResponse response) throws IOException {
        String identity = response.header(IDENTITY).orElse("");
        boolean isExpected =
                advertisedAt(address).filter(node -> node.confirm(identity)).isPresent();
        if (given.contains(address) && identity.contains("/")) {
            follow(identity.substring(0, identity.lastIndexOf('/')));
        } else if (!given.contains(address) && !isExpected && (response.isOk() || !identity.isEmpty())) {
            throw new IOException(address + " no longer leads to this cluster");
        }
        long index = response.number("Jofka-Metadata-Index");
        if (index > 0) {
            cluster.metadataIndex().accumulateAndGet(index, Math::max);
        }
    }

    /** A developer may delete a cluster and start another one at its address. */
    private void follow(String id) {
        if (!cluster.id().equals(id)) {
            synchronized (this) {
                cluster = cluster.id().equals(id) ? cluster : new Cluster(id, new AtomicLong(), Map.of());
            }
        }
    }

    long metadataIndex() {
        return cluster.metadataIndex().get();
    }

    private Optional<Advertised> advertisedAt(URI address) {
        return cluster.nodes().values().stream()
                .filter(node -> node.address.equals(address))
                .findAny();
    }

    /** A single node needs no second address. */
    synchronized void setNodes(List<Node> nodes) {
        Map<Integer, Advertised> byId = new HashMap<>();
        for (Node node : nodes.size() > 1 && !cluster.id().isEmpty() ? nodes : List.<Node>of()) {
            Advertised known = cluster.nodes().get(node.id());
            node.endpoints().stream()
                    .filter(endpoint -> endpoint.listener().equals("rest") && !node.fenced())
                    .flatMap(endpoint -> address(endpoint).stream())
                    .forEach(address -> byId.put(
                            node.id(),
                            known != null && known.address.equals(address)
                                    ? known
                                    : new Advertised(address, cluster.id() + "/" + node.id())));
        }
        cluster = new Cluster(cluster.id(), cluster.metadataIndex(), Map.copyOf(byId));
    }

    /** Empty if the host is not valid in a URI, for example because of an underscore. It is never less secure than a given address. */
    private Optional<URI> address(Endpoint endpoint) {
        String host = endpoint.host();
        String written = host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
        boolean isSecure = given.stream().anyMatch(address -> "https".equals(address.getScheme()));
        try {
            return Optional.of(new URI((isSecure ? "https://" : "http://") + written + ":" + endpoint.port()))
                    .filter(address -> address.getHost() != null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** The address of a node. Each of its responses renews the trust in it. */
    private final class Advertised {
        private final URI address;
        private final String identity;
        private final AtomicBoolean isProbing = new AtomicBoolean();
        private volatile long trustedUntilNanos = nanos.getAsLong();
        private volatile long nextProbeNanos = nanos.getAsLong();
        private volatile long pauseNanos = MIN_PAUSE_NANOS;

        Advertised(URI address, String identity) {
            this.address = address;
            this.identity = identity;
        }

        boolean isTrusted() {
            return trustedUntilNanos - nanos.getAsLong() > 0;
        }

        void distrust() {
            trustedUntilNanos = nanos.getAsLong();
        }

        boolean confirm(String responder) {
            boolean isSame = identity.equals(responder);
            trustedUntilNanos = nanos.getAsLong() + (isSame ? TRUST_NANOS : 0);
            return isSame;
        }

        void probeIfDue() {
            if (!isTrusted() && nanos.getAsLong() - nextProbeNanos >= 0 && isProbing.compareAndSet(false, true)) {
                probes.execute(this::probe);
            }
        }

        private void probe() {
            try {
                HttpResponse response = transport.exchange(address, PROBE);
                confirm(response.isOk() ? response.header(IDENTITY).orElse("") : "");
            } catch (IOException | IllegalStateException unreachableOrClosed) {
                distrust();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                pauseNanos = isTrusted() ? MIN_PAUSE_NANOS : Math.min(MAX_PAUSE_NANOS, 2 * pauseNanos);
                nextProbeNanos = nanos.getAsLong() + pauseNanos;
                isProbing.set(false);
            }
        }
    }
}
