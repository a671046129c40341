package io.jofka.node.rest.data;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.common.Invariant;
import io.jofka.node.rest.OpenApiContract;
import io.jofka.node.rest.data.exchange.DataMetrics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The handlers of the data path by the {@code operationId} of the OpenAPI document. Thread-safe. */
public final class RouteTable {
    private final DataMetrics metrics;
    private final Map<String, Route> routes = new ConcurrentHashMap<>();

    /** Answers a request or throws a problem. Runs on a virtual thread, and may block. */
    @FunctionalInterface
    public interface Handler {
        void serve(ServerRequest request, ServerResponse response, DataAddress address);
    }

    record Route(DataMetrics.Requests requests, Handler handler) {}

    public RouteTable(DataMetrics metrics) {
        this.metrics = metrics;
    }

    /** @param operationId of an operation below {@code /api/v1}, or of the REST Proxy's API */
    public RouteTable add(String operationId, Handler handler) {
        Invariant.check(
                OpenApiContract.get().operations().stream()
                        .anyMatch(known -> known.id().equals(operationId)),
                "openapi.yaml has no operation %s",
                operationId);
        Invariant.check(
                routes.putIfAbsent(operationId, new Route(metrics.requests(operationId), handler)) == null,
                "%s is registered twice",
                operationId);
        return this;
    }

    Optional<Route> find(OpenApiContract.Operation operation) {
        return Optional.ofNullable(routes.get(operation.id()));
    }
}
