package io.jofka.node.rest.resource;

import io.helidon.common.context.Contexts;
import io.helidon.webserver.http.ServerRequest;

/** The HTTP request behind a call of a JAX-RS resource. */
public final class CurrentRequest {
    private CurrentRequest() {}

    public static ServerRequest get() {
        return Contexts.context()
                .flatMap(context -> context.get(ServerRequest.class))
                .orElseThrow(() -> new IllegalStateException("a resource was called without a request"));
    }
}
