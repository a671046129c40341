package io.jofka.node.admin.rest;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.resilience.ClusterResilience;

/** Tells a supervisor whether it may restart this node now, in the format of the other health checks. */
public record StoppableService(ClusterResilience resilience) implements HttpService {
    public static final String PATH = "/health/stoppable";

    @Override
    public void routing(HttpRules rules) {
        rules.get("/", this::respond);
    }

    private void respond(ServerRequest request, ServerResponse response) {
        boolean isStoppable = resilience.isStoppable();
        response.status(isStoppable ? Status.OK_200 : Status.SERVICE_UNAVAILABLE_503)
                .header(HeaderNames.CONTENT_TYPE, "application/json")
                .header(HeaderNames.CACHE_CONTROL, "no-store")
                .send("""
{"status":"%1$s","checks":[{"name":"stoppable","status":"%1$s"}]}""".formatted(isStoppable ? "UP" : "DOWN"));
    }
}
