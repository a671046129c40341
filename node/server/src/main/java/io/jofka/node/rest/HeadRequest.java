package io.jofka.node.rest;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.HttpPrologue;
import io.helidon.http.Method;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.helidon.webserver.http.ServerRequest;
import java.io.OutputStream;

/**
 * HEAD is served wherever GET is (RFC 9110 9.1): the request is routed as GET, and the transport omits the body of the
 * response. Endless responses, such as live tails, must check here first.
 */
public final class HeadRequest {
    private static final Header MARK = HeaderValues.createCached(HeaderNames.create("Jofka-Head-Only"), "true");

    private HeadRequest() {}

    /** Whether the client receives no response body. */
    public static boolean is(ServerRequest request) {
        return request.headers().contains(MARK);
    }

    static void routeAsGet(RoutingRequest request, RoutingResponse response) {
        HttpPrologue head = request.prologue();
        if (head.method().equals(Method.HEAD)) {
            request.header(MARK);
            if (head.protocolVersion().startsWith("2")) {
                response.streamFilter(_ -> OutputStream.nullOutputStream());
            }
            request.prologue(HttpPrologue.create(
                    head.rawProtocol(),
                    head.protocol(),
                    head.protocolVersion(),
                    Method.GET,
                    head.uriPath(),
                    head.query(),
                    head.fragment()));
        }
    }
}
