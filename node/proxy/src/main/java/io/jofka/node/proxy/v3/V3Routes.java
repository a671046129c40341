package io.jofka.node.proxy.v3;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.proxy.exchange.NodeUrl;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.exchange.ProxyRoutes;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Registers the operations of v3 other than producing, and writes their responses. Thread-safe. */
public record V3Routes(Platform platform, NodeUrl url, ProxyRoutes routes) {
    public void addAll(ConsumerGroups groups) {
        new V3Cluster(platform).addTo(this);
        new V3Topics(platform).addTo(this);
        new V3Configs(platform).addTo(this);
        new V3Groups(platform, new GroupCalls(groups)).addTo(this);
    }

    void get(String operationId, Function<ProxyCall, V3Resource> read) {
        routes.add(operationId, call -> {
            requireCluster(call);
            send(call, read.apply(call));
        });
    }

    /** @param read throws its problems before it returns, since a long list is sent while it is written */
    @SuppressWarnings("StreamToIterable") // it is read once, while it is written
    void list(String operationId, String kind, Function<ProxyCall, Stream<V3Resource>> read) {
        routes.add(operationId, call -> {
            // a missing login is reported before a wrong cluster
            Stream<V3Resource> items = read.apply(call);
            requireCluster(call);
            String cluster = clusterId();
            String clusterUrl = clusterUrl(call);
            call.out().ascii("{\"kind\":").string(kind + "List").ascii(",\"metadata\":{\"self\":");
            call.out()
                    .string(url.of(call.request())
                            + call.request().prologue().uriPath().rawPath());
            call.out().ascii(",\"next\":null},\"data\":");
            call.array(items::iterator, (V3Resource item) -> item.write(call.out(), cluster, clusterUrl))
                    .raw('}');
            call.send();
        });
    }

    void send(ProxyCall call, V3Resource resource) {
        resource.write(call.out(), clusterId(), clusterUrl(call));
        call.send();
    }

    String clusterUrl(ProxyCall call) {
        return url.of(call.request()) + "/v3/clusters/" + NodeUrl.segment(clusterId());
    }

    /** Throws a problem if the request is meant for another cluster. */
    void requireCluster(ProxyCall call) {
        String id = call.address().values().getOrDefault("cluster", clusterId());
        if (!id.equals(clusterId())) {
            throw new ProblemException(
                    Fault.NOT_FOUND,
                    "This is not cluster '" + Parameters.abbreviate(id) + "'. GET /v3/clusters returns its id.");
        }
    }

    private String clusterId() {
        return platform.images().current().clusterId();
    }

    static Supplier<ProblemException> notFound(String what, String name) {
        return () -> new ProblemException(
                Fault.NOT_FOUND, "There is no " + what + " '" + Parameters.abbreviate(name) + "'.");
    }
}
