package io.jofka.node.rest;

import io.helidon.common.uri.UriPath;
import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import java.util.Optional;

/**
 * Assigns the request id, returns it with the trace header on every response, routes HEAD
 * as GET, rejects addresses that are not valid UTF-8, and removes a trailing slash so that every operation is found
 * with or without it. A semicolon is part of a name, not the start of a parameter as in JAX-RS. Thread-safe.
 */
public final class RequestFilter implements Filter {
    private static final Header NOSNIFF =
            HeaderValues.createCached(HeaderNames.create("X-Content-Type-Options"), "nosniff");

    private final RequestIds requestIds;
    private final ProblemWriter problems;

    public RequestFilter(RequestIds requestIds, ProblemWriter problems) {
        this.requestIds = requestIds;
        this.problems = problems;
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        response.header(RequestIds.X_REQUEST_ID, requestIds.of(request));
        response.header(NOSNIFF);
        RequestIds.traceparent(request).ifPresent(trace -> response.header(RequestIds.TRACEPARENT, trace));
        HeadRequest.routeAsGet(request, response);
        String path = request.prologue().uriPath().rawPath();
        Optional<Problem> fault =
                AddressValidator.fault(path, request.prologue().query().rawValue());
        if (fault.isPresent()) {
            problems.reject(request, response, fault.get());
            return;
        }
        if (path.indexOf(';') >= 0) {
            path = path.replace(";", "%3B");
            request.prologue(request.prologue().withUriPath(UriPath.create(path)));
        }
        if (path.length() > 1 && path.endsWith("/")) {
            RelativeRoot.markSlashRemoved(request);
            String trimmed = path.substring(0, path.length() - 1);
            request.prologue(request.prologue().withUriPath(UriPath.create(trimmed)));
        }
        String routed = request.prologue().uriPath().rawPath();
        CompatibleApi.of(routed)
                .flatMap(api -> api.root(routed))
                .ifPresent(root ->
                        request.prologue(request.prologue().withUriPath(new CompatibleApi.RootedPath(routed, root))));
        chain.proceed();
    }
}
