package io.jofka.node.rest;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.node.controller.MetadataImages;

/** Names the cluster and the node in each response, so that a client can tell where an address leads before it sends anything. */
public record NodeIdentityFilter(MetadataImages images, int nodeId) implements Filter {
    private static final HeaderName NODE = HeaderNames.create("Jofka-Node");

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        String cluster = images.current().clusterId();
        if (!cluster.isEmpty()) {
            response.header(NODE, cluster + "/" + nodeId);
        }
        chain.proceed();
    }
}
