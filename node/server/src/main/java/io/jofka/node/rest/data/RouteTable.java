package io.jofka.node.rest.data;

import io.helidon.http.Method;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.common.Invariant;
import io.jofka.node.rest.data.exchange.DataMetrics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The operations of the data path by address and method. It matches raw paths itself, because it sees every request of
 * the listener. Thread-safe.
 */
public final class RouteTable {
    private static final String ROOT = "/api/v1/";

    private final DataMetrics metrics;
    private final List<Address> addresses = new CopyOnWriteArrayList<>();

    /** Answers a request or throws a problem. Runs on a virtual thread, and may block. */
    @FunctionalInterface
    public interface Handler {
        void serve(ServerRequest request, ServerResponse response, DataAddress address);
    }

    record Route(DataMetrics.Requests requests, Handler handler) {}

    /** @param byMethod sorted; an empty route is served by a JAX-RS resource */
    record Address(List<String> template, Map<String, Optional<Route>> byMethod) {
        boolean matches(String[] segments) {
            if (segments.length != template.size()) {
                return false;
            }
            for (int i = 0; i < segments.length; i++) {
                String part = template.get(i);
                // without a topic, no such address exists; any other empty parameter is rejected as invalid
                boolean noTopic = part.equals("{topic}") && segments[i].isEmpty();
                if (DataAddress.isParameter(part) ? noTopic : !part.equals(segments[i])) {
                    return false;
                }
            }
            return true;
        }
    }

    record Match(Address address, DataAddress parameters) {}

    public RouteTable(DataMetrics metrics) {
        this.metrics = metrics;
    }

    /**
     * @param template below {@code /api/v1/}, such as {@code topics/{topic}/records}
     * @param operation its id in the OpenAPI document, which also has its rights
     */
    public RouteTable add(Method method, String template, String operation, Handler handler) {
        return add(method, template, Optional.of(new Route(metrics.requests(operation), handler)));
    }

    /** Leaves a method of an address to a JAX-RS resource. */
    public RouteTable passOn(Method method, String template) {
        return add(method, template, Optional.empty());
    }

    private synchronized RouteTable add(Method method, String template, Optional<Route> route) {
        List<String> parts = List.of(template.split("/", -1));
        Address address = addresses.stream()
                .filter(known -> known.template().equals(parts))
                .findFirst()
                .orElse(null);
        if (address == null) {
            address = new Address(parts, new ConcurrentSkipListMap<>());
            addresses.add(address);
        }
        Invariant.check(
                address.byMethod().putIfAbsent(method.text(), route) == null,
                "%s %s is registered twice",
                method,
                template);
        return this;
    }

    /** Empty if the path is not one of the data path. Throws a problem if its parameters are invalid. */
    Optional<Match> find(String rawPath) {
        if (!rawPath.startsWith(ROOT)) {
            return Optional.empty();
        }
        // drops the empty segments of trailing slashes
        String[] segments = rawPath.substring(ROOT.length()).split("/", 0);
        for (Address address : addresses) {
            if (address.matches(segments)) {
                return Optional.of(new Match(address, DataAddress.of(address.template(), segments)));
            }
        }
        return Optional.empty();
    }
}
