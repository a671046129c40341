package io.jofka.sdk.produce;

import io.jofka.sdk.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An answer that a gateway gives in the place of a node. */
record GatewayError(int status, String type, String body) {
    private static final String PROBLEM = "application/problem+json";

    /** All forms of the errors that a gateway may give before or after it has forwarded the request. */
    static List<GatewayError> all() {
        List<GatewayError> all = new ArrayList<>();
        for (int status : new int[] {408, 500, 502, 503, 504, 599}) {
            all.add(new GatewayError(status, "", ""));
            all.add(new GatewayError(status, "text/html", "<html><h1>" + status + "</h1></html>"));
            all.add(new GatewayError(status, "application/json", "{\"message\":\"no healthy upstream\"}"));
            all.add(new GatewayError(status, PROBLEM, "{\"type\":\"about:blank\",\"status\":" + status + "}"));
            all.add(new GatewayError(status, PROBLEM, "{\"type\":\"about:blank\",\"code\":\"UPSTREAM_TIMEOUT\"}"));
            all.add(new GatewayError(status, PROBLEM, "<html>"));
        }
        // a success that no node has given
        all.add(new GatewayError(200, "text/html", "<html>Welcome! Please log in.</html>"));
        all.add(new GatewayError(200, "application/json", "{}"));
        return all;
    }

    /** Errors by which a gateway says that it has not forwarded the request. */
    static List<GatewayError> rejections() {
        return List.of(
                new GatewayError(403, "text/html", "<html>"),
                new GatewayError(404, "", ""),
                new GatewayError(413, "text/html", "<html>"),
                new GatewayError(429, PROBLEM, "{}"));
    }

    HttpResponse response() {
        return new HttpResponse(
                status,
                name -> name.equalsIgnoreCase("Content-Type") ? Optional.of(type) : Optional.empty(),
                body.getBytes(StandardCharsets.UTF_8));
    }
}
